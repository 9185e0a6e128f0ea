package dev.trimtab.core.observe;

import dev.trimtab.core.name.CdnId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What an agent's own resolver answers for each steered name, and so what users of its network get. Shows how far a
 * DNS change has spread; it is no vote on health. Immutable.
 */
public final class ResolverView {
    /** No query was made, or the answer cannot be assigned to a target. */
    public static final int UNSEEN = 0;

    /** NXDOMAIN, NODATA or SERVFAIL. */
    public static final int NOTHING = 1;

    /** An answer that belongs to no target of the name. */
    public static final int OTHER = 2;

    /** This code and the following ones are the positions of the CDNs in {@link AnswerLayout#cdns}, in order. */
    static final int FIRST_CDN = 3;

    /** Limit of the format; names have far fewer targets. */
    static final int CDNS_MAX = 250;

    /** The view of an agent that queries no resolver. */
    public static final ResolverView NONE = new ResolverView(List.of(), new byte[0]);

    private final List<CheckId> checks;
    private final byte[] answers;

    /**
     * @param checks all checks of the assignment
     * @param answers one code for each name, in the order of {@link AnswerLayout}
     */
    public ResolverView(List<CheckId> checks, byte[] answers) {
        this.checks = checks;
        this.answers = answers.clone();
    }

    /** The code for the CDN at this index of a name's CDNs. */
    public static int of(int place) {
        return place < CDNS_MAX ? FIRST_CDN + place : UNSEEN;
    }

    /** The checks that define the order of the names. */
    public List<CheckId> checks() {
        return checks;
    }

    public int size() {
        return answers.length;
    }

    /** The answer for the name at this index: one of the constants above, or the code of a CDN. */
    public int answer(int place) {
        return place < 0 || place >= answers.length ? UNSEEN : answers[place] & 0xFF;
    }

    /** The CDN that an answer code stands for; empty when it stands for none. */
    public static Optional<CdnId> cdn(int answer, List<CdnId> cdns) {
        return answer >= FIRST_CDN && answer - FIRST_CDN < cdns.size()
                ? Optional.of(cdns.get(answer - FIRST_CDN))
                : Optional.empty();
    }

    public byte[] bytes() {
        return answers.clone();
    }

    /** Returns the same view with the list of checks of an earlier one, if that is equal, to save memory. */
    ResolverView sharingChecks(ResolverView before) {
        return checks.equals(before.checks) ? new ResolverView(before.checks, answers) : this;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ResolverView view && Arrays.equals(answers, view.answers) && checks.equals(view.checks);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(answers);
    }

    @Override
    public String toString() {
        return answers.length + " names at its resolver";
    }
}

package dev.trimtab.controller.signin;

import dev.trimtab.controller.signin.Session.Via;
import dev.trimtab.controller.signin.SignInMarks.Mark;
import dev.trimtab.result.Result;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Supplier;

/** The last steps of every way to sign in: using up its secret, and the entry in the audit log. */
record Admission(SignInMarks marks, SignInAudit audit, Runnable exchange, InstantSource clock) {
    /** Limits the marks that one token or person can cause. Sign-ins count until their sessions would end. */
    static final int SIGN_INS_PER_NAME_MAX = 200;

    /**
     * Uses up a secret. Each controller publishes its mark before it reads those of the others, so of two that try at once, at
     * least one sees the other. Controllers that cannot reach each other decide alone: people need to sign in most during an
     * outage.
     */
    Result<Session> claim(Session session, String secret, String usedAlready) {
        Supplier<Boolean> taken = () -> marks.of(SignInMarks.USED)
                .anyMatch(mark -> mark.id().equals(secret) && !mark.note().equals(session.id()));
        synchronized (marks) {
            if (taken.get()) {
                return refused(session.via(), usedAlready);
            }
            if (marks.of(SignInMarks.USED)
                            .filter(mark -> mark.name().equals(session.name()))
                            .count()
                    >= SIGN_INS_PER_NAME_MAX) {
                return refused(
                        session.via(),
                        session.name() + " has signed in " + SIGN_INS_PER_NAME_MAX
                                + " times within the life of a session; wait, or sign in with another name");
            }
            long until = session.until().plus(SignIn.SECRET_LIFE).getEpochSecond();
            marks.add(List.of(new Mark(SignInMarks.USED, secret, session.name(), until, session.id())));
        }
        exchange.run();
        return taken.get() ? refused(session.via(), usedAlready) : Result.of(session);
    }

    Session signedIn(Session session, String action, String how) {
        audit.add(session.name(), action, "session " + session.id(), "signed in " + how + " until " + session.until());
        return session;
    }

    Result<Session> refused(Via via, String why) {
        audit.refusedUnknown(via, why);
        return Result.noKey(why);
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }
}

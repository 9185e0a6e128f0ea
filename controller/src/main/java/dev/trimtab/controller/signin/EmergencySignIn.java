package dev.trimtab.controller.signin;

import dev.trimtab.controller.signin.Session.Via;
import dev.trimtab.controller.signin.SignInMarks.Mark;
import dev.trimtab.core.event.Event;
import dev.trimtab.operations.drill.DrillCommands;
import dev.trimtab.operations.status.EmergencySignIns;
import dev.trimtab.result.Result;
import dev.trimtab.secret.EmergencyAccount;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Signing in with an emergency account, and the uses of such accounts, each of which raises an alarm. */
public final class EmergencySignIn {
    private final Optional<EmergencyAccounts> accounts;
    private final Admission admission;
    private final SignInMarks marks;

    /** Emergency sessions that began at this process. */
    private final Set<String> beganHere = ConcurrentHashMap.newKeySet();

    EmergencySignIn(Optional<EmergencyAccounts> accounts, Admission admission) {
        this.accounts = accounts;
        this.admission = admission;
        this.marks = admission.marks();
    }

    public boolean available() {
        return accounts.filter(file -> !file.all().isEmpty()).isPresent();
    }

    /** @param oneTimeCode empty if the person gave none */
    public Result<Session> signIn(String name, String password, String oneTimeCode, String reason) {
        Optional<EmergencyAccount> found = accounts.flatMap(file -> file.find(name, password));
        if (found.isEmpty()) {
            return admission.refused(Via.EMERGENCY, "the account or the password is wrong");
        }
        EmergencyAccount account = found.get();
        if (account.codeKey().isPresent() && !accounts.orElseThrow().mayTry(account, admission.now())) {
            return admission.refused(
                    Via.EMERGENCY,
                    "this account allows " + EmergencyAccounts.ATTEMPTS_PER_MINUTE_MAX
                            + " attempts a minute; wait a minute");
        }
        Session session = Session.begin(
                Via.EMERGENCY,
                DrillCommands.EMERGENCY + account.name(),
                account.fingerprint(),
                List.of(),
                admission.now().plus(EmergencySignIns.SESSION));
        Optional<Long> step = account.stepOf(oneTimeCode, admission.now());
        if (account.codeKey().isPresent() && step.isEmpty()) {
            String why = "this account needs the present one-time code of its authenticator app";
            admission.audit().add(session.name(), "sign-in.refused", Via.EMERGENCY.word(), why);
            return Result.noKey(why);
        }
        String secret = step.map(number -> account.fingerprint() + " " + number).orElse(session.id());
        return admission
                .claim(session, secret, "this one-time code was used already; wait for the next one")
                .map(done -> {
                    synchronized (marks) {
                        beganHere.retainAll(
                                marks.of(SignInMarks.EMERGENCY).map(Mark::id).toList());
                        marks.add(List.of(new Mark(
                                SignInMarks.EMERGENCY, session.id(), session.name(), session.untilSeconds(), reason)));
                        beganHere.add(session.id());
                    }
                    admission.exchange().run();
                    return admission.signedIn(
                            session, SignInAudit.EMERGENCY, "with an emergency account (" + reason + ")");
                });
    }

    /** The uses of emergency accounts in the last hour, at any controller, the oldest first. Signing out hides none. */
    public List<Event> uses() {
        return events(marks.of(SignInMarks.EMERGENCY));
    }

    /** Those at this controller. */
    public List<Event> usesHere() {
        return events(marks.of(SignInMarks.EMERGENCY).filter(mark -> beganHere.contains(mark.id())));
    }

    private static List<Event> events(Stream<Mark> uses) {
        return uses.sorted(Comparator.comparingLong(Mark::untilSeconds).thenComparing(Mark::id))
                .map(EmergencySignIn::event)
                .toList();
    }

    static Event event(Mark use) {
        return EmergencySignIns.event(use.id(), use.name(), use.note(), Instant.ofEpochSecond(use.untilSeconds()));
    }
}

package dev.trimtab.cli.preflight;

import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.records.Capabilities;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.TestRecord;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.core.sync.SteeredTest;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.core.verify.VerificationSchedule;
import dev.trimtab.dns.query.DnsjavaResolver;
import dev.trimtab.provider.ProviderTypes;
import dev.trimtab.provider.adapter.Deadline;
import dev.trimtab.provider.check.PreflightFinding;
import dev.trimtab.provider.check.PreflightFinding.Check;
import dev.trimtab.provider.check.PreflightFinding.Grade;
import dev.trimtab.provider.check.ProviderSetting;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Writes the records of steered names at a test name, waits until the zone's servers answer them, and removes them.
 *
 * @param servers those that answered the text record before; empty when some did not
 */
record SteeredWrite(
        Spec spec, ProviderSpec provider, DnsProvider api, List<InetSocketAddress> servers, InstantSource clock) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration QUERY_EVERY = Duration.ofSeconds(1);

    List<PreflightFinding> of(List<NameSpec> names) {
        List<NameSpec> samples =
                SteeredTest.samples(names.stream().filter(NameSpec::steered).toList());
        if (samples.isEmpty()) {
            return List.of();
        }
        if (api.capabilities().steeredTest() != Capabilities.SteeredTest.FREE) {
            return List.of(finding(
                    Grade.WARNING,
                    "only a text record was written: the records that steer users may cost money at " + provider.id(),
                    "--rehearse tests them: it creates them once, and removes them"));
        }
        return samples.stream().flatMap(name -> tried(name).stream()).toList();
    }

    private List<PreflightFinding> tried(NameSpec name) {
        String at = TestRecord.steered(provider.zone()).withoutDot();
        List<PreflightFinding> findings = new ArrayList<>();
        SteeredTest.Outcome outcome = new SteeredTest(api, TestRecord.steered(provider.zone()), TIMEOUT)
                .run(
                        SteeredTest.records(name, ProviderTypes.commonRegions(name, spec), clock.instant()),
                        created -> unanswered(created).ifPresent(findings::add));
        String what = "the records of " + name.name().withoutDot() + ", tried at " + at;
        findings.addFirst(
                switch (outcome) {
                    case SteeredTest.Outcome.Accepted(List<String> left)
                    when left.isEmpty() -> finding(Grade.GOOD, what + ", were accepted and are removed", "");
                    case SteeredTest.Outcome.Accepted(List<String> left) ->
                        finding(
                                Grade.GOOD,
                                what + ", were accepted; " + String.join(" and ", left)
                                        + " stay for the next test, because they could not be removed",
                                "");
                    case SteeredTest.Outcome.Refused(String reason) ->
                        finding(
                                Grade.PROBLEM,
                                what + ", were refused: " + reason,
                                ProviderSetting.remedy(reason)
                                        .orElse("allow the key to write them; if it may write only some names, add "
                                                + at + " and "
                                                + TestRecord.steered(provider.zone())
                                                        .markOwner()));
                    case SteeredTest.Outcome.Unclear(String reason) ->
                        finding(Grade.UNKNOWN, what + ": " + reason, "run this again");
                });
        return findings;
    }

    /** Secondaries can refuse the transfer of a zone that contains these records. */
    private Optional<PreflightFinding> unanswered(Change created) {
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        Instant written = clock.instant();
        Instant until = written.plus(Verification.SERVER_CACHE_MAX);
        VerificationSchedule schedule = VerificationSchedule.of(created.wanted(), Optional.empty(), api.capabilities());
        while (true) {
            Verification seen = Verification.of(
                    created.wanted(),
                    schedule,
                    new DnsjavaResolver()
                            .ask(
                                    servers,
                                    created.wanted().name(),
                                    created.wanted().type(),
                                    schedule.questions(),
                                    Duration.ofSeconds(2)),
                    written,
                    clock.instant());
            if (seen instanceof Verification.Converged) {
                return Optional.empty();
            }
            if (!clock.instant().isBefore(until) || !Deadline.pause(QUERY_EVERY)) {
                return Optional.of(finding(
                        Grade.PROBLEM,
                        "the zone's servers answer the text record, but not the records that steer users: "
                                + switch (seen) {
                                    case Verification.Converged converged -> converged.sentence();
                                    case Verification.Spreading spreading -> spreading.what();
                                    case Verification.Diverged diverged -> diverged.what();
                                    case Verification.Unseen unseen -> unseen.why();
                                },
                        provider.type().equals("powerdns")
                                ? ProviderSetting.LUA
                                : "check the log of the servers that differ"));
            }
        }
    }

    private static PreflightFinding finding(Grade grade, String found, String mend) {
        return new PreflightFinding(Check.STEERED, Optional.empty(), grade, found, mend);
    }
}

package dev.trimtab.core.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.trimtab.core.name.ImmutableMaps;
import dev.trimtab.core.name.SteeredName;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Something that happened, as a sentence for people and as facts for programs.
 *
 * @param facts few and short; no secret, no address of a user
 */
@JsonPropertyOrder({"type", "severity"})
public record Event(
        @JsonProperty("type") Type type,
        @JsonProperty("at") Instant at,
        @JsonProperty("name") Optional<SteeredName> name,
        @JsonProperty("sentence") String sentence,
        @JsonProperty("facts") SortedMap<String, String> facts) {
    /** All types of events. Metrics, log, audit trail and event stream use these types only. */
    public enum Type {
        HEALTH_CHANGED("health.changed", Severity.INFO, "One agent sees a target in another state"),
        VERDICT_CHANGED("verdict.changed", Severity.NOTICE, "The quorum sees a target in another state"),
        DECISION_MADE("decision.made", Severity.NOTICE, "New shares were decided and are written"),
        DECISION_HELD(
                "decision.held",
                Severity.WARNING,
                "New shares were decided; a safety rule or missing information holds them back"),
        DECISION_RECORDED(
                "decision.recorded",
                Severity.INFO,
                "New shares were decided and not written: mode observe, a freeze, or another controller leads"),
        PLAN_RECOMMENDED("plan.recommended", Severity.NOTICE, "New shares wait for an operator's approval"),
        PLAN_WITHDRAWN("plan.withdrawn", Severity.NOTICE, "Unwritten shares are no longer wanted"),
        FAILOVER_BLOCKED(
                "failover.blocked",
                Severity.ALARM,
                "Users stay on a failing target. Names the remedy. Repeats for further CDNs, regions or approvals"),
        FAILOVER_UNBLOCKED("failover.unblocked", Severity.NOTICE, "A cause that blocked a failover is gone"),
        WRITE_ACCEPTED("write.accepted", Severity.NOTICE, "A provider has accepted new records"),
        WRITE_FAILED("write.failed", Severity.WARNING, "A provider has refused new records, or cannot be reached"),
        WRITE_IN_DOUBT(
                "write.in-doubt",
                Severity.WARNING,
                "A write got no answer. The records are read before anything else is written"),
        WEIGHTS_CONVERGED("weights.converged", Severity.INFO, "All name servers of a provider answer the new plan"),
        WEIGHTS_DIVERGED(
                "weights.diverged",
                Severity.ALARM,
                "Name servers answer something else than the plan that their provider holds"),
        ANSWERS_FOLLOWED("answers.followed", Severity.INFO, "The agents' resolvers return the answers of a new plan"),
        ANSWERS_LAG("answers.lag", Severity.WARNING, "Some resolvers still return the previous answers after the TTL"),
        FOREIGN_RECORDS(
                "external-change.foreign",
                Severity.ALARM,
                "A name has records of another owner, which are not touched"),
        DRIFT("external-change.detected", Severity.WARNING, "Another writer changed our records"),
        STALE_WRITE_REPAIRED(
                "write.stale-repaired",
                Severity.ALARM,
                "A delayed write had replaced a newer plan at a provider without conditional writes, and was corrected"),
        RIVAL_WRITER(
                "external-change.rival-writer",
                Severity.ALARM,
                "Another writer changed our records again after a correction. The change stays for now"),
        PROVIDER_DEGRADED(
                "provider.degraded", Severity.ALARM, "A provider fails, or does not say whether it accepts writes"),
        PROVIDERS_APART(
                "provider.divergence",
                Severity.ALARM,
                "The providers of a name have not confirmed the same plan in time"),
        PROVIDER_RECOVERED(
                "provider.recovered",
                Severity.NOTICE,
                "A provider works again, or all providers of a name hold the same plan again"),
        PROVIDER_LACKING("provider.lacking", Severity.ALARM, "A provider cannot serve a stored plan as requested"),
        TEST_WRITES_FAIL("lever_lost", Severity.ALARM, "Test writes to a provider fail"),
        GATE_CHANGED("gate.changed", Severity.NOTICE, "The gate of an origin opened or closed"),
        GATE_REFUSED("gate.refused", Severity.ALARM, "The gate did not open, so its origin gets no users"),
        TEST_WRITES_SUCCEED("lever.restored", Severity.NOTICE, "Test writes to a provider succeed again"),
        ALL_TARGETS_RED(
                "all_targets_red_is_us",
                Severity.ALARM,
                "All targets or control groups fail at once, so the origin or our own probes are suspect. Most moves are held"),
        BLIND("blind", Severity.ALARM, "No target has a verdict. DNS is not changed, even if a target fails"),
        QUORUM_LOST("quorum.lost", Severity.ALARM, "No target of a name has a quorum. Its DNS is not changed"),
        QUORUM_RESTORED("quorum.restored", Severity.NOTICE, "Targets have a quorum again"),
        REPORT_REFUSED("report.refused", Severity.WARNING, "A report of an agent was refused"),
        CERTIFICATE_TROUBLE(
                "certificate.trouble",
                Severity.WARNING,
                "A certificate of a controller or a vantage expires soon, or its files cannot be read"),
        CLOCK_WRONG(
                "clock.wrong",
                Severity.ALARM,
                "This controller's clock differs from those of most other machines, so providers refuse its writes. It leaves the lead to another controller, if there is one"),
        CLOCK_RIGHT("clock.right", Severity.NOTICE, "This controller's clock is right again"),
        CREDENTIAL_TROUBLE(
                "credential.trouble",
                Severity.ALARM,
                "A provider's credentials are invalid or expire soon. Older ones or a second pair stay in use as long as possible"),
        VANTAGE_MUTED("vantage.muted", Severity.WARNING, "The reports of an agent no longer count"),
        VANTAGE_UNMUTED("vantage.unmuted", Severity.NOTICE, "The reports of an agent count again"),
        DRAIN_STARTED("drain.started", Severity.NOTICE, "An operator drains a CDN"),
        DRAIN_EXTENDED("drain.extended", Severity.NOTICE, "An operator lets a drain last longer"),
        DRAIN_ENDED("drain.ended", Severity.NOTICE, "A drain has ended, or an operator ended it"),
        PIN_STARTED("pin.started", Severity.NOTICE, "An operator pins the shares of a name"),
        PIN_EXTENDED("pin.extended", Severity.NOTICE, "An operator lets a pin last longer"),
        PIN_ENDED("pin.ended", Severity.NOTICE, "A pin has ended, or an operator ended it"),
        FREEZE_STARTED("freeze.started", Severity.NOTICE, "An operator freezes one name or all names"),
        FREEZE_EXTENDED("freeze.extended", Severity.NOTICE, "An operator lets a freeze last longer"),
        FREEZE_ENDED("freeze.ended", Severity.NOTICE, "A freeze has ended, or an operator ended it"),
        DRILL_STARTED("drill.started", Severity.NOTICE, "A drill has started"),
        DRILL_PROGRESS("drill.progress", Severity.INFO, "A drill reached another stage or produced a measurement"),
        DRILL_ENDED("drill.ended", Severity.NOTICE, "A drill has ended"),
        DRILL_FAILED("drill.failed", Severity.WARNING, "A drill was stopped early or missed an objective"),
        CONFIG_LOADED("config.loaded", Severity.NOTICE, "A new configuration is in force"),
        CONFIG_REJECTED(
                "config.rejected", Severity.ALARM, "A new configuration was rejected; the previous one stays in force"),
        CONFIG_WAITING(
                "config.waiting",
                Severity.ALARM,
                "An edited configuration file removes names or targets with users. An operator must accept it first"),
        NAME_ORPHANED(
                "name.orphaned",
                Severity.WARNING,
                "A name is no longer configured. Its records stay until it is retired"),
        NAME_RETIRED(
                "name.retired", Severity.NOTICE, "The records of a name that is no longer configured were removed"),
        RECORDS_ADOPTED("records.adopted", Severity.NOTICE, "An operator replaced existing records of another owner"),
        RECORDS_RESTORED("records.restored", Severity.NOTICE, "An operator put back the records that were replaced"),
        EMERGENCY_SIGN_IN("sign-in.emergency", Severity.ALARM, "A person signed in with an emergency account"),
        LEADERSHIP_GAINED("system.leader-gained", Severity.NOTICE, "This controller leads now"),
        LEADERSHIP_LOST("system.leader-lost", Severity.ALARM, "This controller no longer leads"),
        STORE_LOST(
                "store.lost",
                Severity.ALARM,
                "The store is unavailable. Requests that need durable storage are refused"),
        STORE_RESTORED("store.restored", Severity.NOTICE, "The store is available again"),
        STORE_UNKNOWN_VALUE(
                "store.unknown-value",
                Severity.WARNING,
                "A later version has stored something that this version does not know. It takes the safest meaning"),
        NOTIFICATIONS_FAILING(
                "notifications.failing", Severity.WARNING, "One of the notification receivers cannot be reached"),
        NOTIFICATIONS_RESTORED(
                "notifications.restored", Severity.NOTICE, "The notification receiver can be reached again"),
        ROUND_FAILED("round.failed", Severity.ALARM, "A round of the control loop, or a part of it, failed"),
        TRIAL_MOVED(
                "trial.moved",
                Severity.INFO,
                "In mode auto, the shares of an observed name would have changed. Only in the stored decisions"),
        TRIAL_ALERTED(
                "trial.alerted",
                Severity.INFO,
                "In mode auto, receivers would have got this notification. Only in the stored decisions"),
        TRIAL_COUNTED(
                "trial.counted",
                Severity.INFO,
                "How long users of an observed name were on failing targets, and would have been in mode auto. Only in"
                        + " the stored decisions");

        private final String word;
        private final Severity severity;
        private final String meaning;

        Type(String word, Severity severity, String meaning) {
            this.word = word;
            this.severity = severity;
            this.meaning = meaning;
        }

        /** The type in the API and in the configuration, such as {@code verdict.changed}. */
        public String word() {
            return word;
        }

        public Severity severity() {
            return severity;
        }

        /** What has happened, for the reference and the API. */
        public String meaning() {
            return meaning;
        }
    }

    /** Severity, ascending. */
    public enum Severity {
        INFO,
        NOTICE,
        WARNING,
        /** An operator must act. */
        ALARM;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Removes control characters, so that logs, terminals and browsers show the text as it is. */
    public Event {
        sentence = PrintableText.text(sentence);
        TreeMap<String, String> printable = new TreeMap<>(facts);
        printable.replaceAll((fact, value) -> PrintableText.text(value));
        facts = ImmutableMaps.sorted(printable);
    }

    public static Event of(Type type, Instant at, SteeredName name, String sentence) {
        return new Event(type, at, Optional.of(name), sentence, new TreeMap<>());
    }

    public static Event of(Type type, Instant at, String sentence) {
        return new Event(type, at, Optional.empty(), sentence, new TreeMap<>());
    }

    public Event with(String fact, Object value) {
        TreeMap<String, String> more = new TreeMap<>(facts);
        more.put(fact, value.toString());
        return new Event(type, at, name, sentence, more);
    }

    @JsonProperty("severity")
    Severity severity() {
        return type.severity();
    }
}

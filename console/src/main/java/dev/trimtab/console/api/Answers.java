package dev.trimtab.console.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of the API's answers that the console shows, with the field names of the contract. {@code AnswersTest} compares both.
 * A missing text, list or map is empty. The controller does not write these records: it writes its own closed types, and the console
 * must also read the words and variants of a later version.
 */
public final class Answers {
    private Answers() {}

    // ---- Signing in ----

    public record Session(
            String name, List<String> roles, List<String> permissions, Optional<Instant> until, String token) {
        public boolean may(String permission) {
            return permissions.contains(permission);
        }
    }

    public record SignInWays(Optional<SingleSignOn> singleSignOn, boolean emergency) {}

    public record SingleSignOn(String provider, boolean reachable, String sentence) {}

    public record SignInRedirect(String url, String pending) {}

    // ---- The installation ----

    public record Overview(
            Instant asOf,
            boolean stale,
            String level,
            String sentence,
            List<ActiveProblem> activeProblems,
            List<UnreadyTarget> notReady,
            List<ProbeFlaw> probeFlaws,
            Leader leader,
            Store store,
            List<Vantage> vantages,
            List<Provider> providers,
            List<TestWrites> levers,
            List<String> cdns) {}

    public record Leader(String sentence) {}

    public record Store(String kind, boolean reachable, String sentence) {}

    public record UnreadyTarget(String cdn, String kind, List<String> names, int namesInAll, String sentence) {}

    public record ProbeFlaw(String probe, String sentence) {}

    public record ActiveProblem(
            String id,
            String type,
            String severity,
            List<String> names,
            int namesInAll,
            List<String> cdns,
            Optional<Integer> errorsBp,
            Optional<Instant> since,
            String what,
            String action,
            String waitsFor,
            String help,
            String command,
            Optional<String> runbook,
            Optional<Remedy> request) {}

    public record Remedy(String method, String path, Map<String, Object> body) {}

    public record Vantage(
            String vantage,
            String network,
            String region,
            boolean fresh,
            Optional<Long> reportAgeMs,
            Optional<Long> clockAheadMs,
            Optional<Double> disagreement,
            Map<String, Long> refused,
            Optional<Muted> muted) {}

    public record Muted(Instant since, String reason) {}

    public record Provider(String provider, String type, String zone) {}

    public record TestWrites(String provider, String state, List<TestWrite> trials) {}

    public record TestWrite(Instant at, boolean accepted, String answer) {}

    public record WhatIf(Instant asOf, String sentence, List<CdnFailure> items) {}

    public record CdnFailure(
            String cdn,
            int namesInAll,
            List<CdnShare> destinations,
            Optional<Double> seconds,
            List<String> obstacles,
            Optional<LastDrill> lastDrill) {}

    public record CdnShare(String cdn, int shareBp) {}

    public record LastDrill(String id, String kind, Instant at) {}

    public record Timeline(List<TimelineItem> items, Optional<String> next, String sentence) {}

    public record TimelineItem(
            String id,
            Instant at,
            String kind,
            String severity,
            Optional<String> name,
            Optional<String> actor,
            String sentence) {}

    // ---- Names ----

    public record Names(List<ListedName> items, Optional<String> next, Optional<Integer> matching) {}

    public record ListedName(String name, String automation, List<Region> regions, List<Delivery> deliveries) {}

    public record Name(
            String name,
            List<String> hosts,
            String automation,
            String sentence,
            int ttlSeconds,
            Optional<Integer> errorsBp,
            List<Region> regions,
            List<Delivery> deliveries,
            List<Intervention> interventions,
            Decision decision) {}

    public record Region(String region, List<Target> targets) {}

    public record Target(
            String cdn,
            String state,
            Optional<Instant> since,
            String reason,
            Standing standing,
            Optional<Instant> nextStepAt,
            Optional<Integer> configuredBp,
            Optional<Integer> wantedBp,
            Optional<Integer> publishedBp,
            Optional<Integer> heldBp) {}

    public record Standing(String state, Optional<Long> holdDownMs) {}

    public record Delivery(
            String provider,
            String state,
            Map<String, Integer> held,
            Optional<Instant> acceptedAt,
            Optional<Verification> verification,
            Optional<Instant> retryAt,
            String trouble) {}

    public record Verification(String detail) {}

    public record Decision(String disposition, String because, Ruling ruling, Optional<Plan> plan) {}

    public record Ruling(String result, String rule, String reason, String lifts) {
        public boolean holds() {
            return result.equals("hold");
        }

        /** What holds a plan, and what lifts that. */
        public String holder() {
            return "safety rule " + rule + ": " + reason + "; lifted by: " + lifts;
        }
    }

    public record Plan(String digest) {}

    public record Explanation(List<String> text) {}

    public record Weights(List<RegionWeights> regions) {}

    public record RegionWeights(String region, Map<String, Integer> weights) {}

    public record History(Instant from, Instant until, String sentence, List<RegionHistory> regions) {}

    public record RegionHistory(String region, List<SharesAt> shares, List<HealthAt> health) {}

    public record SharesAt(Instant at, Map<String, Integer> shares) {}

    public record HealthAt(String cdn, Instant at, String state) {}

    public record EvidenceList(List<Evidence> items) {}

    public record Evidence(
            String vantage,
            Instant at,
            String cdn,
            String host,
            String probe,
            String outcome,
            String detail,
            String address,
            String protocol,
            Phases phases,
            Map<String, String> headers,
            List<Certificate> certificates,
            List<String> notes,
            String body) {}

    public record Phases(long dnsMicros, long connectMicros, long tlsMicros, long firstByteMicros, long totalMicros) {}

    public record Certificate(String subject, String issuer, Instant notAfter, List<String> names) {}

    // ---- Changes ----

    public record Interventions(List<Intervention> items) {}

    public record Intervention(
            String id,
            String kind,
            String actor,
            String reason,
            Instant since,
            Instant until,
            String state,
            String durable,
            String cdn,
            String name,
            List<String> names,
            String region,
            List<String> regions,
            Map<String, Integer> shares,
            String scope,
            List<String> overrideRules) {}

    public record Preview(
            boolean allowed,
            String planDigest,
            Optional<Intervention> intervention,
            List<Change> names,
            List<Change> heldBack,
            List<Edit> edits,
            List<Warning> warnings) {}

    public record Change(String name, List<RegionChange> regions, Ruling ruling, String disposition) {}

    public record RegionChange(String region, Map<String, Integer> from, Map<String, Integer> to) {}

    public record Edit(String name, String provider, String records, String then) {}

    public record Warning(String name, String text) {}

    public record WeightsChange(List<String> warnings, Change change) {}

    public record Asked(List<String> asked) {}

    public record Problem(String detail, List<Fault> errors) {}

    public record Fault(String pointer, String detail) {}

    // ---- Drills ----

    public record DrillRuns(List<DrillRun> items, Optional<String> next) {}

    public record DrillRun(
            String id,
            Drill drill,
            String actor,
            String reason,
            Instant requestedAt,
            String stage,
            Optional<String> verdict,
            Optional<Ending> ending,
            Optional<Instant> pausedUntil,
            Optional<DrillApproval> approval,
            List<Objective> objectives,
            List<Figure> figures,
            Map<String, Map<String, Integer>> before,
            Map<String, Map<String, Integer>> during,
            List<Entry> timeline,
            List<Finding> findings) {
        public boolean ended() {
            return stage.equals("ended");
        }
    }

    public record Drill(String kind, String name, String cdn, List<String> names, Optional<Integer> namesInAll) {}

    public record Ending(String because) {}

    public record DrillApproval(String plan) {}

    public record Objective(String what, Optional<Double> seconds, double limitSeconds, String result) {}

    public record Figure(String what, String value) {}

    public record Entry(Instant at, String sentence) {}

    public record Finding(String id, String text, String state, String owner, String due) {}

    public record DrillPreflight(
            List<String> objections,
            Map<String, Map<String, Integer>> before,
            Map<String, Map<String, Integer>> during) {}

    public record DrillCoverage(List<NameCoverage> items, Optional<String> next) {}

    public record NameCoverage(String name, List<KindCoverage> kinds) {}

    public record KindCoverage(
            String kind, Optional<Instant> lastPassedAt, String run, Optional<Instant> nextAt, boolean overdue) {}
}

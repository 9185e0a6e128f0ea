package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.operations.status.Remedy;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The request to the API that does the same as the command of a remedy. */
@JsonInclude(NON_ABSENT)
record RemedyRequest(
        @JsonProperty("method") String method,
        @JsonProperty("path") String path,
        @JsonProperty("body") Optional<Record> body) {
    record Approval(@JsonProperty("digest") String digest) {}

    @JsonInclude(NON_EMPTY)
    record Drain(
            @JsonProperty("ttl") String ttl,
            @JsonProperty("reason") String reason,
            @JsonProperty("cdn") CdnId cdn,
            @JsonProperty("names") List<?> names,
            @JsonProperty("regions") List<RegionId> regions,
            @JsonProperty("overrideRules") List<String> overrideRules) {}

    @JsonInclude(NON_ABSENT)
    record Pin(
            @JsonProperty("ttl") String ttl,
            @JsonProperty("reason") String reason,
            @JsonProperty("name") SteeredName name,
            @JsonProperty("shares") Map<CdnId, Integer> shares,
            @JsonProperty("region") Optional<RegionId> region) {}

    /** Empty when no single request does what the command does. */
    static Optional<RemedyRequest> of(Remedy remedy) {
        return switch (remedy) {
            case Remedy.End(Intervention intervention, String condition) ->
                Optional.of(
                        request("end" + InterventionRoutes.Kind.of(intervention).title(), intervention.id()));
            case Remedy.AbortDrill(String run, String condition) -> Optional.of(request("abortDrill", run));
            case Remedy.Approve approve ->
                Optional.of(request("approve", approve.name().toString()).with(new Approval(approve.digest())));
            case Remedy.Drain drain ->
                Optional.of(request("startDrain", "")
                        .with(new Drain(
                                Remedy.TTL,
                                Remedy.REASON,
                                drain.cdn(),
                                drain.names().isEmpty() ? List.of("*") : drain.names(),
                                drain.regions(),
                                drain.overriddenRule().isEmpty() ? List.of() : List.of(drain.overriddenRule()))));
            case Remedy.Pin pin ->
                Optional.of(request("startPin", "")
                        .with(new Pin(
                                Remedy.TTL, Remedy.REASON, pin.name(), Map.of(pin.cdn(), Shares.WHOLE), pin.region())));
            case Remedy.Adopt adopt -> Optional.empty();
            case Remedy.Look look -> Optional.empty();
            case Remedy.Runbook page -> Optional.empty();
            case Remedy.Advice advice -> Optional.empty();
        };
    }

    /** @param parameter the value in the path; empty if the path has none */
    private static RemedyRequest request(String operationId, String parameter) {
        ApiContract.Operation operation = ApiContract.BUNDLED.operation(operationId);
        return new RemedyRequest(operation.method().name(), operation.pathWith(parameter), Optional.empty());
    }

    private RemedyRequest with(Record content) {
        return new RemedyRequest(method, path, Optional.of(content));
    }
}

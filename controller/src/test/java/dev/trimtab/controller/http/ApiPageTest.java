package dev.trimtab.controller.http;

import static dev.trimtab.arch.GeneratedFile.checkPage;
import static dev.trimtab.arch.GeneratedFile.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.arch.GeneratedFile;
import dev.trimtab.core.event.Event;
import dev.trimtab.core.spec.DrillTemplate.AwaitCheckIn;
import dev.trimtab.core.spec.DrillTemplate.InjectFault;
import dev.trimtab.core.spec.DrillTemplate.Times;
import dev.trimtab.operations.drill.Drill.StandbyWarm;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the reference pages of the API, the metrics and the events, and the defaults of drills in the contract. */
class ApiPageTest {
    private static final String EVENTS = """
            # Events

            `trimtab events` lists events, and `trimtab events --follow` prints new ones as they happen. Programs use
            `GET /v1/events` with long polling, or `GET /v1/events/stream` with server-sent events. Each controller keeps its newest
            10 000 events in memory. `trimtab timeline` also shows what happened before a restart.

            An event says that something has happened. An [alert](alerts.md) lasts as long as its problem, and notifies people.

            | type | severity | what has happened |
            | --- | --- | --- |
            """;

    @Test
    void the_page_of_the_api_is_up_to_date() throws IOException {
        checkPage("api.md", """
                # HTTP API and metrics

                The contract is an OpenAPI 3.1 document, which every controller serves at `GET /v1/openapi.json`
                ([source](../../controller/src/main/resources/dev/trimtab/controller/http/openapi.json)). It describes the
                parameters, the bodies and the details of each operation. This page has what applies to all of them.

                ## Rights

                Send `Authorization: Bearer TOKEN` with an [API token](../security.md#tokens-and-roles), or with the token of a
                [session](../security.md#sign-in). Some operations need no token, so do not expose the port to the internet. The API
                uses plain HTTP until you [give it a certificate](../security.md#https).

                | role | rights |
                | --- | --- |
                %s
                A token that is limited to some names or CDNs can read everything, but cannot change the whole installation. The
                audit log records the token's name for every change, and for every attempt without the right.

                ## Conventions

                - Shares are in basis points: 10 000 is everything. Times are RFC 3339 in UTC.
                - The name of a duration in a response says its unit. In a request, a duration is a whole number with a unit: `90s`,
                  `30m`, `2h`, `1d`.
                - A field that is `null` counts as not given. The dot at the end of a DNS name is optional.
                - A `GET` changes nothing. It shows the latest decision round. `asOf` is the time of that round, and `stale` is true
                  if it is older than 15 s.
                - **Dry run.** With `?dryRun=true`, a change shows its effects, changes nothing and leaves no audit entry. It is
                  refused if the real request would be.
                - **Lists** are complete by default. To read one in parts, set `limit` (1 to 1000), and send `next` from each response
                  as `cursor`. The last part has no `next`.
                - **Conditions.** An `ETag` is valid at every controller. With `If-None-Match`, the response is 304 while nothing has
                  changed. With `If-Match`, a change gets 412 if somebody else has changed the same thing.
                - **Repeating.** Send a new `Idempotency-Key` with each `POST`. If you get no response, send the same request again, to
                  any controller. It has no further effect.
                - **The leader's view.** Only the leader knows how its writes went. With `Prefer: leader`, a follower passes a request on.
                - **Limits.** A request must arrive within 30 s. Its body can have 64 KiB, or 16 MiB for a configuration. A URL over
                  4 KiB gets 414 without a body.

                ## Operations

                | operation | right | what it does |
                | --- | --- | --- |
                %s
                ## Errors

                Errors are `application/problem+json` (RFC 9457) with a stable `code`. For an invalid request, `errors` lists all
                mistakes with JSON pointers.

                | status | `code` |
                | --- | --- |
                %s
                ## Metrics

                `GET /metrics` serves these metrics in the Prometheus text format. The chart's [alerts](alerts.md) use them.

                | metric | meaning |
                | --- | --- |
                %s
                A missing entry in a cache never changes a decision. The label `cache` is one of these:

                - `akamai-properties`, `ns1-records`: data from these DNS providers
                - `apex-addresses`, `zones`: addresses of CDNs, and name servers and keys of zones; a miss is a DNS lookup
                - `name-history`, `timeline`: data from the store
                - `reports`: verified reports of agents
                - `status-page`: the public status page
                """.formatted(roles(), operations(), errors(), metrics()));
    }

    @Test
    void the_page_of_the_events_is_up_to_date() throws IOException {
        checkPage(
                "events.md",
                Stream.of(Event.Type.values())
                        .map(type -> row(code(type.word()), type.severity().word(), type.meaning()))
                        .collect(Collectors.joining("", EVENTS, "")));
    }

    @Test
    void the_contract_names_the_defaults_that_drills_have() throws IOException {
        Path file = Path.of("src/main/resources/dev/trimtab/controller/http/openapi.json");
        String text = Files.readString(file);
        text = filled(text, "Default %ss, and %sm for full-failover", Times.RAMP_SECONDS, Times.SLOW_RAMP_MINUTES);
        text = filled(text, "Default %sm, and %sm for standby-warm", Times.HOLD_MINUTES, Times.STANDBY_HOLD_MINUTES);
        text = filled(text, "default ramp plus hold plus %sm", Times.MARGIN_MINUTES);
        text = filled(text, "unless it is resumed; default %sm", Times.PAUSE_MINUTES);
        text = filled(text, "or challenge; default %s", InjectFault.USUAL_FAULT);
        text = filled(text, "how long it lasts, default %sm", InjectFault.LASTS_MINUTES);
        text = filled(text, "the time limit, default %sm", AwaitCheckIn.WITHIN_MINUTES);
        text = filled(
                text,
                "standby-warm: %s to %s, default %s.",
                StandbyWarm.SHARE_MIN_BP,
                StandbyWarm.SHARE_MAX_BP,
                StandbyWarm.SHARE_MIN_BP);

        GeneratedFile.check(file, text);
    }

    /** Puts the values into a phrase that the text has exactly once. */
    private static String filled(String text, String phrase, Object... values) {
        Matcher found = Pattern.compile(Pattern.quote(phrase).replace("%s", "\\E[\\w-]+\\Q"))
                .matcher(text);
        assertThat(found.results().count())
                .as("places in openapi.json with: " + phrase)
                .isOne();
        String current = phrase;
        for (Object value : values) {
            current = current.replaceFirst("%s", value.toString());
        }
        return found.replaceFirst(current);
    }

    private static String roles() {
        return Stream.of(Caller.Role.values())
                .map(role -> row(
                        code(role.word()),
                        Stream.of(Caller.Permission.values())
                                .filter(role::may)
                                .map(right -> code(right.word()))
                                .collect(Collectors.joining(", "))))
                .collect(Collectors.joining());
    }

    private static String operations() {
        StringBuilder rows = new StringBuilder();
        JsonObject paths = ApiContract.BUNDLED.json().getJsonObject("paths");
        for (String path : paths.fieldNames()) {
            for (String method : paths.getJsonObject(path).fieldNames()) {
                JsonObject operation = paths.getJsonObject(path).getJsonObject(method);
                rows.append(row(
                        code(method.toUpperCase(Locale.ROOT) + " " + path),
                        operation.containsKey("x-permission") ? code(operation.getString("x-permission")) : "none",
                        // The conventions explain dry runs once.
                        operation.getString("summary").replaceFirst("[;.] [wW]ith dryRun=true [^.]*", "")));
            }
        }
        return rows.toString();
    }

    private static String errors() {
        return Stream.of(ApiProblem.Code.values())
                .map(error -> row(String.valueOf(error.status()), code(error.word())))
                .collect(Collectors.joining());
    }

    private static String metrics() {
        return MetricDescription.ALL.stream()
                .map(metric -> row(code(withLabels(metric)), metric.meaning()))
                .collect(Collectors.joining());
    }

    /** For example {@code trimtab_provider_requests_total{provider,result}}. */
    private static String withLabels(MetricDescription metric) {
        return metric.name()
                + (metric.labels().isEmpty() ? "" : "{" + metric.labels().replace(' ', ',') + "}");
    }

    private static String code(String text) {
        return "`" + text + "`";
    }
}

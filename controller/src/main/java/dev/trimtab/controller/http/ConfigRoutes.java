package dev.trimtab.controller.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimtab.config.ConfigEdit;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.Problem;
import dev.trimtab.config.SpecReader;
import dev.trimtab.controller.http.ApiPorts.ApiConfiguration;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.store.Configurations;
import dev.trimtab.store.Configurations.Revision;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reads and changes the configuration. If it is in the store, new revisions are checked like a file, numbered and
 * recorded in the audit. If it is in a file, the API can only read it. Methods block.
 */
final class ConfigRoutes {
    private static final int LISTED_MAX = 100;

    private final ApiPorts ports;
    private final SecretsFolder secrets;

    ConfigRoutes(ApiPorts ports) {
        this.ports = ports;
        this.secrets = ports.configurations()
                .map(ApiConfiguration::secrets)
                .orElseGet(() -> new SecretsFolder(Path.of("/etc/trimtab/secrets")));
    }

    private Configurations kept() {
        return ports.configurations()
                .map(ApiConfiguration::kept)
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.CONFLICT,
                        "this controller reads its configuration from a file (TRIMTAB_CONFIG_FROM=file): change the"
                                + " file instead"));
    }

    /** The revision that the next one changes. Before the first one, that is the file of the first start. */
    Revision current() {
        Configurations kept = kept();
        kept.damaged().ifPresent(damaged -> {
            throw new ApiProblem(ApiProblem.Code.CONFLICT, damaged.sentence());
        });
        return kept.newest()
                .or(() -> ports.edits()
                        .source()
                        .map(source -> new Revision(0, ports.clock().instant(), "", "", source.text())))
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.CONFLICT, "no configuration is in force yet: apply a whole one first"));
    }

    /** The configuration in force, and the newest revision, which may not be in force yet. */
    JsonObject inForce() {
        Optional<Configurations> kept = ports.configurations().map(ApiConfiguration::kept);
        return ApiJson.of(new InForce(
                kept.isPresent() ? "api" : "file",
                ports.view().get().map(view -> view.spec().digest()),
                ports.edits().waiting(),
                kept.flatMap(Configurations::damaged)
                        .map(FullRevision::damaged)
                        .or(() -> kept.flatMap(Configurations::newest).map(FullRevision::of))));
    }

    record InForce(
            @JsonProperty("from") String from,
            @JsonProperty("digest") Optional<String> digest,

            @JsonProperty("waiting") @JsonInclude(NON_ABSENT)
            Optional<ConfigEdits.Waiting> waiting,

            @JsonProperty("newest") @JsonInclude(NON_ABSENT) Optional<FullRevision> newest) {}

    /** A revision with its text, or with the reason why the text cannot be read. */
    @JsonInclude(NON_ABSENT)
    record FullRevision(
            @JsonUnwrapped Revision revision,
            @JsonProperty("text") Optional<String> text,
            @JsonProperty("trouble") Optional<String> trouble) {
        static FullRevision of(Revision revision) {
            return new FullRevision(revision, Optional.of(revision.text()), Optional.empty());
        }

        static FullRevision damaged(Configurations.Damaged damaged) {
            return new FullRevision(damaged.revision(), Optional.empty(), Optional.of(damaged.sentence()));
        }
    }

    /** The newest revisions, or with a cursor those before it. */
    JsonObject history(ListPage page) {
        long before = Long.MAX_VALUE;
        if (page.cursor().isPresent()) {
            if (!page.cursor().get().matches("\\d{1,18}")) {
                throw new ApiProblem(ApiProblem.Code.VALIDATION_FAILED, "the cursor must be a revision's id");
            }
            before = Long.parseLong(page.cursor().get());
        }
        long last = before;
        int most = page.limit().map(limit -> limit + 1).orElse(LISTED_MAX);
        List<Revision> found = StoreResponses.read(() -> kept().history(last, most));
        boolean more = page.limit().isPresent() && found.size() == most;
        List<Revision> shown = more ? found.subList(0, most - 1) : found;
        Optional<String> next = more ? Optional.of(Long.toString(shown.getLast().number())) : Optional.empty();
        return ApiJson.of(new ListPage.Part<>(shown, next));
    }

    /** One revision with its text. */
    JsonObject revision(String id) {
        Optional<Revision> found = id.matches("\\d{1,18}")
                ? StoreResponses.read(() -> kept().revision(Long.parseLong(id)))
                : Optional.empty();
        return found.map(one -> ApiJson.of(FullRevision.of(one)))
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.NOT_FOUND, "this revision does not exist; the newest is " + kept().last()));
    }

    /** A new text of the configuration, to follow the expected revision. */
    record Proposal(String text, String reason, long expectRevision) {
        Proposal {
            reason = reason.strip();
        }

        static Proposal of(JsonObject body) {
            return new Proposal(body.getString("text"), body.getString("reason"), body.getLong("expectRevision"));
        }
    }

    record CheckedRevision(
            @JsonUnwrapped Revision revision,
            @JsonProperty("warnings") List<String> warnings) {
        static CheckedRevision of(Revision revision, List<Problem> warnings) {
            return new CheckedRevision(
                    revision, warnings.stream().map(Problem::toString).toList());
        }
    }

    CheckedRevision preview(Proposal proposal, String actor) {
        String text = proposal.text();
        Configurations kept = kept();
        if (!kept.known()) {
            throw new ApiProblem(ApiProblem.Code.STORE_UNAVAILABLE, "the store has not been read yet");
        }
        long newest = kept.last();
        if (proposal.expectRevision() != newest) {
            throw new ApiProblem(
                    ApiProblem.Code.PLAN_CHANGED,
                    "the newest revision is " + newest
                            + ": read it before you replace it, because the configuration may have changed");
        }
        List<Problem> warnings = switch (read(text)) {
            case ConfigResult.Good good -> {
                List<String> outside = secrets.outside(good.spec());
                if (!outside.isEmpty()) {
                    throw new ApiProblem(
                            ApiProblem.Code.VALIDATION_FAILED,
                            "a configuration from the API may read secrets only from the folder " + secrets.folder()
                                    + " (TRIMTAB_CONFIG_SECRETS); these are elsewhere: "
                                    + String.join(", ", outside));
                }
                yield good.warnings();
            }
            case ConfigResult.Bad bad -> throw refused(bad.problems());
        };
        Instant now = ports.clock().instant();
        return CheckedRevision.of(new Revision(newest + 1, now, actor, proposal.reason(), text), warnings);
    }

    private ConfigResult read(String text) {
        return ConfigEdit.withTypeWarnings(SpecReader.read(text), ports.view().get());
    }

    private static ApiProblem refused(List<Problem> problems) {
        return new ApiProblem(
                ApiProblem.Code.VALIDATION_FAILED,
                "the configuration has " + problems.size() + " problems; nothing was changed",
                new ApiProblem.Faults(problems.stream()
                        .map(problem -> new ApiProblem.Fault("/text", problem.toString()))
                        .toList()));
    }

    /** @param key with a key, a request that was applied before gets the same answer instead of a conflict */
    CheckedRevision apply(Proposal proposal, String actor, Optional<IdempotencyKey> key) {
        Optional<Revision> earlier = key.flatMap(any -> applied(proposal, actor));
        if (earlier.isPresent()) {
            return CheckedRevision.of(
                    earlier.get(),
                    read(earlier.get().text()) instanceof ConfigResult.Good good ? good.warnings() : List.of());
        }
        CheckedRevision checked = preview(proposal, actor);
        Revision next = checked.revision;
        boolean taken = StoreResponses.write(() -> {
            ports.audit()
                    .append(new AuditEntry(
                            "config " + next.number() + " " + next.at().toEpochMilli(),
                            next.at(),
                            actor,
                            "config.apply",
                            "revision " + next.number(),
                            SpecReader.digest(next.text().getBytes(StandardCharsets.UTF_8)) + ": " + next.reason()));
            return kept().put(next);
        });
        if (!taken) {
            throw new ApiProblem(
                    ApiProblem.Code.PLAN_CHANGED,
                    "another revision was stored meanwhile; read the newest one and" + " try again");
        }
        return checked;
    }

    /** The revision that follows the expected one, if it is the one that this request asks for. */
    private Optional<Revision> applied(Proposal proposal, String actor) {
        long expected = proposal.expectRevision();
        if (expected >= kept().last()) {
            return Optional.empty();
        }
        return StoreResponses.read(() -> kept().revision(expected + 1))
                .filter(next -> next.actor().equals(actor)
                        && next.text().equals(proposal.text())
                        && next.reason().equals(proposal.reason()));
    }

    /** Shows the edit that would be accepted. */
    JsonObject previewAccept(JsonObject body) {
        return ApiJson.of(edit(body));
    }

    /** Applies a waiting edit of the configuration file. */
    JsonObject accept(JsonObject body, String actor) {
        ConfigEdits.Waiting edit = edit(body);
        Instant now = ports.clock().instant();
        StoreResponses.run(() -> ports.audit()
                .append(new AuditEntry(
                        "config.accept " + edit.digest() + " " + now.toEpochMilli(),
                        now,
                        actor,
                        "config.accept",
                        edit.digest(),
                        "the edited configuration file is accepted; it removes " + ConfigEdit.listed(edit.losses()))));
        return switch (ports.edits().accept(edit.digest())) {
            case ConfigEdits.Result.Accepted accepted -> ApiJson.of(edit);
            case ConfigEdits.Result.Refused refused ->
                throw new ApiProblem(ApiProblem.Code.PLAN_CHANGED, refused.why());
        };
    }

    private ConfigEdits.Waiting edit(JsonObject body) {
        String digest = body.getString("digest");
        ConfigEdits.Waiting waiting = ports.edits()
                .waiting()
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.PLAN_CHANGED, "no edit of the configuration file is waiting to be accepted"));
        if (!waiting.digest().equals(digest)) {
            throw new ApiProblem(
                    ApiProblem.Code.PLAN_CHANGED,
                    "the file has changed since: " + waiting.digest() + " is waiting now, and it removes "
                            + ConfigEdit.listed(waiting.losses()));
        }
        return waiting;
    }
}

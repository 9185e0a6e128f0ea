package dev.trimtab.controller.http;

import dev.trimtab.config.ConfigEdit;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.Problem;
import dev.trimtab.config.SpecReader;
import dev.trimtab.controller.http.ApiPorts.ApiConfiguration;
import dev.trimtab.operations.audit.AuditEntry;
import dev.trimtab.store.Configurations;
import dev.trimtab.store.Configurations.Revision;
import io.vertx.core.json.JsonArray;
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
        JsonObject json = new JsonObject()
                .put("from", ports.configurations().isPresent() ? "api" : "file")
                .put(
                        "digest",
                        ports.view().get().map(view -> view.spec().digest()).orElse(null));
        ports.edits().waiting().ifPresent(edit -> json.put("waiting", ApiJson.of(edit)));
        ports.configurations()
                .map(ApiConfiguration::kept)
                .ifPresent(kept -> kept.damaged()
                        .ifPresentOrElse(
                                damaged -> json.put(
                                        "newest", ApiJson.of(damaged.revision()).put("trouble", damaged.sentence())),
                                () -> kept.newest()
                                        .ifPresent(newest -> json.put(
                                                "newest", ApiJson.of(newest).put("text", newest.text())))));
        return json;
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
        JsonArray items = new JsonArray();
        shown.forEach(one -> items.add(ApiJson.of(one)));
        JsonObject json = new JsonObject().put("items", items);
        return more ? json.put("next", Long.toString(shown.getLast().number())) : json;
    }

    /** One revision with its text. */
    JsonObject revision(String id) {
        Optional<Revision> found = id.matches("\\d{1,18}")
                ? StoreResponses.read(() -> kept().revision(Long.parseLong(id)))
                : Optional.empty();
        return found.map(one -> ApiJson.of(one).put("text", one.text()))
                .orElseThrow(() -> new ApiProblem(
                        ApiProblem.Code.NOT_FOUND, "this revision does not exist; the newest is " + kept().last()));
    }

    private record ParsedRequest(Revision revision, List<Problem> warnings) {}

    private ParsedRequest parse(JsonObject body, String actor) {
        String text = body.getString("text");
        Configurations kept = kept();
        if (!kept.known()) {
            throw new ApiProblem(ApiProblem.Code.STORE_UNAVAILABLE, "the store has not been read yet");
        }
        long newest = kept.last();
        if (body.getLong("expectRevision") != newest) {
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
        return new ParsedRequest(
                new Revision(newest + 1, now, actor, body.getString("reason").strip(), text), warnings);
    }

    private ConfigResult read(String text) {
        return ConfigEdit.withTypeWarnings(SpecReader.read(text), ports.view().get());
    }

    private static ApiProblem refused(List<Problem> problems) {
        return new ApiProblem(
                ApiProblem.Code.VALIDATION_FAILED,
                "the configuration has " + problems.size() + " problems; nothing was changed",
                problems.stream()
                        .map(problem -> new ApiProblem.Fault("/text", problem.toString()))
                        .toList(),
                new JsonObject());
    }

    JsonObject preview(JsonObject body, String actor) {
        return result(parse(body, actor));
    }

    /** @param key with a key, a request that was applied before gets the same answer instead of a conflict */
    JsonObject apply(JsonObject body, String actor, Optional<IdempotencyKey> key) {
        Optional<Revision> earlier = key.flatMap(any -> applied(body, actor));
        if (earlier.isPresent()) {
            return result(new ParsedRequest(
                    earlier.get(),
                    read(earlier.get().text()) instanceof ConfigResult.Good good ? good.warnings() : List.of()));
        }
        ParsedRequest parsed = parse(body, actor);
        Revision next = parsed.revision;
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
        return result(parsed);
    }

    /** The revision that follows the expected one, if it is the one that this request asks for. */
    private Optional<Revision> applied(JsonObject body, String actor) {
        long expected = body.getLong("expectRevision");
        if (expected >= kept().last()) {
            return Optional.empty();
        }
        return StoreResponses.read(() -> kept().revision(expected + 1))
                .filter(next -> next.actor().equals(actor)
                        && next.text().equals(body.getString("text"))
                        && next.reason().equals(body.getString("reason").strip()));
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

    private static JsonObject result(ParsedRequest parsed) {
        JsonArray warnings = new JsonArray();
        parsed.warnings.forEach(warning -> warnings.add(warning.toString()));
        return ApiJson.of(parsed.revision).put("warnings", warnings);
    }
}

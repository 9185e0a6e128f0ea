package dev.trimtab.controller.http;

import dev.trimtab.controller.http.Caller.Permission;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.stream.IntStream;

/**
 * The OpenAPI 3.1 contract, a resource of this package.
 *
 * @param operations those with a fixed path before those with a parameter in the same place
 */
record ApiContract(JsonObject json, List<Operation> operations) {
    static final ApiContract BUNDLED = read();

    /** When a follower passes a request on to the leader, if the client prefers that. The contract names it as {@code x-forward}. */
    enum Forward {
        /** The default. Reads and dry runs skip a leader that gave no answer a moment ago. */
        USUALLY,
        /** Only the leader can answer, even a dry run. */
        ALWAYS,
        /** The answer must show the problems of the follower, which the leader does not know. */
        WHILE_HEALTHY,
        /** Each controller answers itself. */
        NEVER;

        static Forward of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT).replace('-', '_'));
        }
    }

    /**
     * An operation of the contract.
     *
     * @param permission empty when it needs no token
     * @param query its query parameters by name
     * @param streams whether its answer has no end, and so no time limit: {@code x-stream}
     * @param bodyBytesMax {@code x-body-bytes-max}. A configuration with ten thousand names has some megabytes. Callers
     *     without a token get little: enough for two public keys, or for an identity provider's code of 2 KB
     * @param millisMax the time for receiving and answering it: {@code x-seconds-max}. A sign-in gets enough for three
     *     requests to the identity provider
     */
    record Operation(
            String id,
            HttpMethod method,
            String path,
            Optional<Permission> permission,
            Forward forward,
            SortedMap<String, RequestSchema> query,
            Optional<RequestSchema> body,
            boolean streams,
            int bodyBytesMax,
            long millisMax) {
        /** Its path as the router writes it. */
        String route() {
            return path.replaceAll("\\{(\\w+)}", ":$1");
        }

        /** Its path with a value for its only parameter. The value must need no escaping. */
        String pathWith(String value) {
            return path.replaceFirst("\\{\\w+}", Matcher.quoteReplacement(value));
        }

        boolean reads() {
            return method.equals(HttpMethod.GET);
        }

        private boolean at(String asked) {
            String[] template = path.split("/", -1);
            String[] parts = plain(asked).split("/", -1);
            return template.length == parts.length
                    && IntStream.range(0, parts.length)
                            .allMatch(i ->
                                    template[i].startsWith("{") ? !parts[i].isEmpty() : template[i].equals(parts[i]));
        }
    }

    private static ApiContract read() {
        JsonObject json;
        try (InputStream in = ApiContract.class.getResourceAsStream("openapi.json")) {
            if (in == null) {
                throw new IllegalStateException("openapi.json is missing beside " + ApiContract.class.getName());
            }
            json = new JsonObject(Buffer.buffer(in.readAllBytes()));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        JsonObject paths = json.getJsonObject("paths");
        List<Operation> operations = new ArrayList<>();
        for (String path : new TreeSet<>(paths.fieldNames())) {
            paths.getJsonObject(path).fieldNames().forEach(method -> operations.add(operation(json, path, method)));
        }
        return new ApiContract(json, operations);
    }

    private static Operation operation(JsonObject contract, String path, String method) {
        JsonObject operation =
                contract.getJsonObject("paths").getJsonObject(path).getJsonObject(method);
        TreeMap<String, RequestSchema> query = new TreeMap<>();
        operation.getJsonArray("parameters", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .filter(parameter -> "query".equals(parameter.getString("in")))
                .forEach(parameter -> query.put(
                        parameter.getString("name"), RequestSchema.of(parameter.getJsonObject("schema"), contract)));
        return new Operation(
                operation.getString("operationId"),
                HttpMethod.valueOf(method.toUpperCase(Locale.ROOT)),
                path,
                Optional.ofNullable(operation.getString("x-permission")).map(Permission::of),
                Forward.of(operation.getString("x-forward", "usually")),
                query,
                Optional.ofNullable(operation.getJsonObject("requestBody"))
                        .map(body -> body.getJsonObject("content").getJsonObject("application/json"))
                        .map(media -> RequestSchema.of(media.getJsonObject("schema"), contract)),
                operation.getBoolean("x-stream", false),
                operation.getInteger("x-body-bytes-max", ApiServer.BODY_BYTES_MAX),
                Optional.ofNullable(operation.getLong("x-seconds-max"))
                        .map(TimeUnit.SECONDS::toMillis)
                        .orElse(ApiServer.REQUEST_MILLIS_MAX));
    }

    /** @throws NoSuchElementException when the contract has no such {@code operationId} */
    Operation operation(String id) {
        return operations.stream()
                .filter(operation -> operation.id.equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** The operation that a request asks for; empty when there is none. */
    Optional<Operation> find(HttpMethod method, String path) {
        return operations.stream()
                .filter(operation -> operation.method.equals(method) && operation.at(path))
                .findFirst();
    }

    /** The methods of a path in upper case; empty when the path is unknown. */
    List<String> methods(String path) {
        return operations.stream()
                .filter(operation -> operation.at(path))
                .map(operation -> operation.method.name())
                .distinct()
                .sorted()
                .toList();
    }

    /** Normalises a path like the routes do, which ignore a trailing slash and repeated slashes. */
    static String plain(String path) {
        String single = path.replaceAll("/{2,}", "/");
        return single.length() > 1 && single.endsWith("/") ? single.substring(0, single.length() - 1) : single;
    }
}

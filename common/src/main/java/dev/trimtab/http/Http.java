package dev.trimtab.http;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.result.ApiFailure;
import dev.trimtab.result.ApiFailure.Kind;
import dev.trimtab.result.FailureText;
import dev.trimtab.result.Result;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.lang.ref.Reference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Sends one HTTP request within a total time limit, through a proxy if the environment sets one. Blocking: never call
 * it on an event loop.
 */
public final class Http implements AutoCloseable {
    /** Longest accepted answer. Pages of records are much shorter. */
    public static final int BYTES_MAX = 4 << 20;

    /** Parallel requests to one server. Some services need one call for each of many names during a failover. */
    private static final int CONNECTIONS_MAX = 16;

    /** Answers that a proxy gives itself. */
    private static final Set<Integer> PROXY_ERRORS = Set.of(403, 407, 500, 502, 503, 504);

    /** Type of the body that {@link #form} writes. */
    public static final String FORM = "application/x-www-form-urlencoded";

    /** Sends nothing, and needs no Vert.x. */
    public static final Http OFFLINE = new Http();

    private final @Nullable HttpClient client;
    private final Proxies proxies;
    private final OtherClocks clocks;

    /** @param headers by lower-case name; of a repeated header the first value, of {@code link} all */
    public record Answer(int status, Map<String, String> headers, String text) {
        public Optional<String> header(String name) {
            return Optional.ofNullable(headers.get(name));
        }

        /** The server's time; empty when it sends none. */
        Optional<Instant> date() {
            try {
                return header("date").map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
            } catch (DateTimeParseException notADate) {
                return Optional.empty();
            }
        }

        /** The number in a header; empty when it contains anything else. */
        public Optional<Integer> number(String name) {
            return header(name).filter(text -> text.matches("\\d{1,9}")).map(Integer::valueOf);
        }
    }

    /** @param to absolute; its query is sent unchanged */
    public record Request(String method, URI to, Map<String, String> headers, String body) {
        /** Scheme, host and port, without path and query. */
        private String server() {
            return to.getScheme() + "://" + to.getRawAuthority();
        }
    }

    /**
     * The address of an API's path at a server. The server's URL may have a path of its own, such as that of a proxy in
     * front of the API. If it ends with the beginning of the API's path, like {@code https://host/api/v1}, that part
     * counts once.
     *
     * @param path with its query; starts with a slash
     */
    public static URI at(URI server, String path) {
        String own = server.getRawPath() == null ? "" : server.getRawPath().replaceAll("/+$", "");
        int common = Math.min(own.length(), path.length());
        while (!own.endsWith(path.substring(0, common)) || "/?".indexOf((path + "/").charAt(common)) < 0) {
            common--;
        }
        return URI.create(server.getScheme() + "://" + server.getRawAuthority() + own + path.substring(common));
    }

    /** The fields of a form or of a query, in the order of their names. */
    public static String form(Map<String, String> fields) {
        return new TreeMap<>(fields)
                .entrySet().stream()
                        .map(field -> encoded(field.getKey()) + "=" + encoded(field.getValue()))
                        .collect(Collectors.joining("&"));
    }

    /** Encodes all characters but letters, digits and {@code -._~}, as signatures require it. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    public Http(Vertx vertx, Proxies proxies) {
        this(vertx, proxies, Optional.empty(), new OtherClocks());
    }

    /** @param trust the trusted CAs; empty for the JDK's own */
    public Http(Vertx vertx, Proxies proxies, Optional<TrustManager> trust) {
        this(vertx, proxies, trust, new OtherClocks());
    }

    /** @param clocks receives the time in each answer */
    public Http(Vertx vertx, Proxies proxies, OtherClocks clocks) {
        this(vertx, proxies, Optional.empty(), clocks);
    }

    private Http() {
        this.proxies = Proxies.NONE;
        this.clocks = new OtherClocks();
        this.client = null;
    }

    private Http(Vertx vertx, Proxies proxies, Optional<TrustManager> trust, OtherClocks clocks) {
        this.proxies = proxies;
        this.clocks = clocks;
        HttpClientOptions options = new HttpClientOptions()
                .setVerifyHost(true)
                .setKeepAliveTimeout(15)
                .setConnectTimeout(3_000);
        trust.map(TrustOptions::wrap).ifPresent(options::setTrustOptions);
        this.client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(CONNECTIONS_MAX));
    }

    /**
     * The answer, whatever its status. Otherwise the failure is {@link Kind#NOT_SENT} when no connection was established,
     * or {@link Kind#NO_ANSWER}. Its text may still contain secrets that a server echoed.
     */
    public Result<Answer> send(Request request, Duration timeout) {
        return send(request, timeout, timeout, proxies.to(request.to()));
    }

    /**
     * Sends a request to one address and port, whatever DNS says about its host, and without a proxy.
     *
     * @param bytes of a longer body, the answer contains only so many
     */
    public Result<Answer> beginning(InetSocketAddress server, Request request, int bytes, Duration timeout) {
        String address = server.getAddress().getHostAddress();
        RequestOptions options = options(request, Optional.empty(), address)
                .setServer(SocketAddress.inetSocketAddress(server.getPort(), address));
        return exchange(request, options, bytes, timeout, timeout);
    }

    /**
     * Sends a request that may arrive twice. When the proxy does not reach the receiver, the request is sent directly:
     * receivers in the own network are often missing in {@code NO_PROXY}. So that there is time for that, the proxy has to
     * connect within half of the time limit, and over plain HTTP, where a silent proxy looks like a slow receiver, also to
     * answer.
     */
    public Result<Answer> sendRepeatable(Request request, Duration timeout) {
        long started = System.nanoTime();
        Optional<ProxyOptions> proxy = proxies.to(request.to());
        if (proxy.isEmpty()) {
            return send(request, timeout, timeout, proxy);
        }
        Duration half = timeout.dividedBy(2);
        Result<Answer> first = send(request, half, isPlain(request) ? half : timeout, proxy);
        if (!isOfProxy(first, request)) {
            return first;
        }
        Duration rest = timeout.minusNanos(System.nanoTime() - started);
        Result<Answer> second = send(request, rest, rest, Optional.empty());
        return second instanceof Result.Success ? second : first;
    }

    private static boolean isPlain(Request request) {
        return request.to().getScheme().equals("http");
    }

    /** Whether the proxy may not have reached the receiver. Plain HTTP has no separate answer for that. */
    private static boolean isOfProxy(Result<Answer> result, Request request) {
        return switch (result) {
            case Result.Success(Answer answer) -> isPlain(request) && PROXY_ERRORS.contains(answer.status());
            case Result.Failure(ApiFailure why) ->
                why.is(Kind.NOT_SENT) || (isPlain(request) && why.is(Kind.NO_ANSWER));
        };
    }

    /**
     * @param connect the time limit for the connection
     * @param timeout the time limit for the connection and the answer
     */
    private Result<Answer> send(Request request, Duration connect, Duration timeout, Optional<ProxyOptions> proxy) {
        if (client == null) {
            return offline(request);
        }
        if (timeout.isNegative() || timeout.isZero()) {
            // After such a long pause this controller may no longer be the leader.
            return Result.failed(Kind.NOT_SENT, "time limit used up before the request to " + request.server());
        }
        long began = System.nanoTime();
        return address(request, proxy, connect).then(address -> {
            long took = System.nanoTime() - began;
            return exchange(
                    request,
                    options(request, proxy, address),
                    Integer.MAX_VALUE,
                    connect.minusNanos(took),
                    timeout.minusNanos(took));
        });
    }

    /**
     * The address to connect to, that of the server or of the proxy. Vert.x would ask the resolvers that the machine had
     * at the start, but DHCP and VPNs change them.
     */
    private static Result<String> address(Request request, Optional<ProxyOptions> proxy, Duration limit) {
        String host =
                proxy.map(ProxyOptions::getHost).orElseGet(() -> request.to().getHost());
        FutureTask<String> lookup =
                new FutureTask<>(() -> InetAddress.getByName(host).getHostAddress());
        Thread.startVirtualThread(lookup);
        try {
            return Result.of(lookup.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException late) {
            return Result.failed(Kind.NOT_SENT, "no address of " + host + " within the time limit");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Result.failed(Kind.NOT_SENT, "interrupted while looking up " + host);
        } catch (ExecutionException failed) {
            return Result.failed(
                    Kind.NOT_SENT,
                    "cannot connect to " + request.server() + ": no address of " + host + " (" + FailureText.of(failed)
                            + ")");
        }
    }

    private static Result<Answer> offline(Request request) {
        return Result.failed(Kind.NOT_SENT, "offline, so nothing is sent to " + request.server());
    }

    /** @param bytes after so many, the rest of the body is not read */
    private Result<Answer> exchange(
            Request request, RequestOptions options, int bytes, Duration connect, Duration timeout) {
        if (client == null) {
            return offline(request);
        }
        long began = System.nanoTime();
        // Completed exactly once: with the connection over which the request is sent, or empty at the time limit, after
        // which it is never sent.
        CompletableFuture<Optional<HttpClientRequest>> open = new CompletableFuture<>();
        CompletableFuture<Answer> pending = client.request(options)
                .compose(connected -> {
                    if (!open.complete(Optional.of(connected))) {
                        connected.reset();
                        return Future.failedFuture("connected after the time limit");
                    }
                    return connected
                            .send(Buffer.buffer(request.body(), "UTF-8"))
                            .compose(response -> body(connected, response, bytes));
                })
                .toCompletionStage()
                .toCompletableFuture();
        String server = request.server();
        try {
            CompletableFuture.anyOf(open, pending).get(connect.toNanos(), TimeUnit.NANOSECONDS);
            Answer answer = pending.get(timeout.toNanos() - (System.nanoTime() - began), TimeUnit.NANOSECONDS);
            answer.date()
                    .ifPresent(time ->
                            clocks.seen(OtherClocks.Role.SERVER, request.to().getHost(), time));
            return Result.of(answer);
        } catch (TimeoutException late) {
            return failed(
                    open,
                    "no connection to " + server + " within the time limit",
                    "no answer from " + server + " within the time limit");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return failed(open, "interrupted while connecting to " + server, "interrupted while waiting for " + server);
        } catch (ExecutionException failed) {
            String reason = server + ": " + FailureText.of(failed);
            return failed(open, "cannot connect to " + reason, "no complete answer from " + reason);
        } finally {
            // Vert.x closes a client that is no longer referenced, even during a request.
            Reference.reachabilityFence(client);
        }
    }

    /** Ends the attempt. When nothing was sent yet, nothing will be sent later either. */
    private static Result<Answer> failed(
            CompletableFuture<Optional<HttpClientRequest>> open, String whenNotSent, String whenSent) {
        boolean neverSent = open.complete(Optional.empty());
        open.join().ifPresent(HttpClientRequest::reset);
        return neverSent ? Result.failed(Kind.NOT_SENT, whenNotSent) : Result.failed(Kind.NO_ANSWER, whenSent);
    }

    private static RequestOptions options(Request request, Optional<ProxyOptions> proxy, String address) {
        URI to = request.to();
        boolean secure = to.getScheme().equals("https");
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(request.method()))
                .setHost(to.getHost())
                .setPort(to.getPort() >= 0 ? to.getPort() : secure ? 443 : 80)
                .setSsl(secure)
                .setURI((to.getRawPath().isEmpty() ? "/" : to.getRawPath())
                        + (to.getRawQuery() == null ? "" : "?" + to.getRawQuery()));
        request.headers().forEach(options::putHeader);
        proxy.ifPresentOrElse(
                through -> options.setProxyOptions(through.setHost(address)),
                () -> options.setServer(SocketAddress.inetSocketAddress(options.getPort(), address)));
        return options;
    }

    /** Completes with the body or its wanted beginning, or fails as soon as it exceeds the limit. */
    private static Future<Answer> body(HttpClientRequest request, HttpClientResponse response, int wanted) {
        Promise<Answer> whole = Promise.promise();
        Buffer bytes = Buffer.buffer();
        Runnable complete = () -> whole.tryComplete(
                new Answer(response.statusCode(), headers(response), bytes.toString(StandardCharsets.UTF_8)));
        response.handler(part -> {
            if (bytes.length() + part.length() > wanted) {
                bytes.appendBuffer(part, 0, wanted - bytes.length());
                complete.run();
                request.reset();
            } else if (bytes.length() + part.length() > BYTES_MAX) {
                whole.tryFail("the answer is longer than " + BYTES_MAX + " bytes");
                request.reset();
            } else {
                bytes.appendBuffer(part);
            }
        });
        response.exceptionHandler(whole::tryFail);
        response.endHandler(end -> complete.run());
        return whole.future();
    }

    private static Map<String, String> headers(HttpClientResponse response) {
        Map<String, String> headers = new HashMap<>();
        response.headers()
                .forEach((name, value) -> headers.merge(
                        name.toLowerCase(Locale.ROOT),
                        value,
                        (first, next) -> name.equalsIgnoreCase("link") ? first + ", " + next : first));
        return Map.copyOf(headers);
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}

package dev.trimtab.agent.probe;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntBiFunction;

/**
 * Chromium without a window, controlled over its DevTools protocol. Each page gets its own cookies, caches and
 * connections. A SOCKS proxy leads every request to a server of the test, also what the browser asks on its own.
 */
final class Browser implements AutoCloseable {
    private static final int SOCKS_HOST = 3;

    /** The error of a page that never becomes complete. The browser may have stopped answering. */
    static final String INCOMPLETE = "not complete in time";

    private static final int TIMEOUT_SECONDS = 15;

    /** Resolves when the page is complete. */
    private static final String SEEN = """
            new Promise(done => {
              const seen = () => done({
                status: performance.getEntriesByType('navigation')[0].responseStatus,
                text: document.documentElement.textContent});
              document.readyState === 'complete' ? seen() : addEventListener('load', seen);
            })""";

    private final ServerProcess process;

    /** Vert.x closes a client's connections when nothing refers to the client any more. */
    private final WebSocketClient client;

    private final WebSocket tools;
    private final NetServer proxy;
    private final Path log;
    private final AtomicInteger requests = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonObject>> running = new ConcurrentHashMap<>();

    /** What a person sees: the status and the text of a page, or an error. */
    record Seen(int status, String text, String error) {}

    private Browser(ServerProcess process, WebSocketClient client, WebSocket tools, NetServer proxy, Path log) {
        this.log = log;
        this.proxy = proxy;
        this.client = client;
        this.process = process;
        this.tools = tools;
        tools.closeHandler(end -> running.values()
                .forEach(asked -> asked.completeExceptionally(new IllegalStateException(
                        "the browser ended: " + tools.closeStatusCode() + " " + tools.closeReason() + " " + log()))));
        tools.exceptionHandler(broken -> running.values().forEach(asked -> asked.completeExceptionally(broken)));
        tools.textMessageHandler(message -> {
            JsonObject answer = new JsonObject(message);
            CompletableFuture<JsonObject> asked = running.remove(answer.getInteger("id", 0));
            if (asked != null) {
                asked.complete(answer);
            }
        });
    }

    /**
     * @param home a new directory within a temporary one
     * @param trust PEM file of a CA that the browser trusts
     * @param ports the port on loopback for each host and port
     */
    static Browser start(Vertx vertx, Path home, String trust, ToIntBiFunction<String, Integer> ports)
            throws Exception {
        Path store = Files.createDirectories(home.resolve(".pki/nssdb"));
        run("certutil", "-d", "sql:" + store, "-N", "--empty-password");
        run("certutil", "-d", "sql:" + store, "-A", "-t", "C,,", "-n", "test", "-i", trust);
        NetClient toServers = vertx.createNetClient();
        NetServer proxy = get(vertx.createNetServer()
                .connectHandler(client -> lead(toServers, client, ports))
                .listen(0, "127.0.0.1"));
        List<String> command = new ArrayList<>(List.of(
                "env",
                "HOME=" + home,
                // Chromium leaves a socket there, whose path must be short.
                "TMPDIR=" + home.getParent(),
                "DBUS_SYSTEM_BUS_ADDRESS=disabled:",
                "DBUS_SESSION_BUS_ADDRESS=disabled:",
                "chromium",
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-features=HttpsUpgrades,HttpsFirstBalancedModeAutoEnable,OptimizationHints",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--proxy-server=socks5://127.0.0.1:" + proxy.actualPort(),
                "--user-data-dir=" + home.resolve("profile"),
                "--remote-debugging-port=0"));
        if (ProcessHandle.current().info().user().filter("root"::equals).isPresent()) {
            // Chromium's sandbox does not start as root.
            command.add("--no-sandbox");
        }
        command.add("about:blank");
        Path port = home.resolve("profile/DevToolsActivePort");
        ServerProcess process =
                ServerProcess.start(home, command, () -> lines(port).size() == 2);
        try {
            List<String> at = lines(port);
            WebSocketClient client = vertx.createWebSocketClient(
                    new WebSocketClientOptions().setMaxFrameSize(16 << 20).setMaxMessageSize(16 << 20));
            WebSocket tools = get(client.connect(new WebSocketConnectOptions()
                    .setHost("127.0.0.1")
                    .setPort(Integer.parseInt(at.getFirst()))
                    .setURI(at.getLast())));
            return new Browser(process, client, tools, proxy, home.resolve("log"));
        } catch (Exception failed) {
            process.close();
            throw failed;
        }
    }

    private String log() {
        List<String> lines = lines(log);
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 10), lines.size()));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException beingWritten) {
            return List.of();
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + ": " + output);
        }
    }

    /** Opens a page and waits until it is complete. */
    Seen open(String url) throws Exception {
        String context = result(call("", "Target.createBrowserContext", new JsonObject().put("disposeOnDetach", true)))
                .getString("browserContextId");
        try {
            result(call(
                    "",
                    "Browser.setDownloadBehavior",
                    new JsonObject().put("behavior", "deny").put("browserContextId", context)));
            String target = result(call(
                            "",
                            "Target.createTarget",
                            new JsonObject().put("url", "about:blank").put("browserContextId", context)))
                    .getString("targetId");
            String session = result(call(
                            "",
                            "Target.attachToTarget",
                            new JsonObject().put("targetId", target).put("flatten", true)))
                    .getString("sessionId");
            JsonObject navigated = result(call(session, "Page.navigate", new JsonObject().put("url", url)));
            if (navigated.containsKey("errorText")) {
                forget(context);
                return new Seen(0, "", navigated.getString("errorText"));
            }
            JsonObject seen = result(call(
                            session,
                            "Runtime.evaluate",
                            new JsonObject()
                                    .put("expression", SEEN)
                                    .put("awaitPromise", true)
                                    .put("returnByValue", true)))
                    .getJsonObject("result")
                    .getJsonObject("value");
            forget(context);
            return new Seen(seen.getInteger("status"), seen.getString("text"), "");
        } catch (TimeoutException incomplete) {
            return new Seen(0, "", INCOMPLETE);
        }
    }

    private void forget(String context) throws Exception {
        result(call("", "Target.disposeBrowserContext", new JsonObject().put("browserContextId", context)));
    }

    private static JsonObject result(JsonObject answer) {
        if (answer.containsKey("error")) {
            throw new IllegalStateException(answer.encode());
        }
        return answer.getJsonObject("result");
    }

    private JsonObject call(String session, String method, JsonObject with) throws Exception {
        int id = requests.incrementAndGet();
        CompletableFuture<JsonObject> answer = new CompletableFuture<>();
        running.put(id, answer);
        JsonObject request =
                new JsonObject().put("id", id).put("method", method).put("params", with);
        if (!session.isEmpty()) {
            request.put("sessionId", session);
        }
        get(tools.writeTextMessage(request.encode()));
        return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Answers a SOCKS greeting and a request with a host name (RFC 1928), then passes all bytes on. */
    private static void lead(NetClient toServers, NetSocket client, ToIntBiFunction<String, Integer> ports) {
        Buffer read = Buffer.buffer();
        boolean[] greeted = new boolean[1];
        client.handler(bytes -> {
            read.appendBuffer(bytes);
            if (!greeted[0] && read.length() >= 2 && read.length() >= 2 + read.getByte(1)) {
                greeted[0] = true;
                client.write(Buffer.buffer(new byte[] {5, 0}));
                return;
            }
            int begin = 2 + read.getByte(1);
            if (read.length() < begin + 5 || read.length() < begin + 7 + read.getByte(begin + 4)) {
                return;
            }
            int end = begin + 5 + read.getByte(begin + 4);
            if (read.getByte(begin + 3) != SOCKS_HOST) {
                client.close();
                return;
            }
            client.pause();
            toServers
                    .connect(ports.applyAsInt(read.getString(begin + 5, end), read.getUnsignedShort(end)), "127.0.0.1")
                    .onFailure(none -> client.close())
                    .onSuccess(server -> {
                        client.write(Buffer.buffer(new byte[] {5, 0, 0, 1, 0, 0, 0, 0, 0, 0}));
                        client.pipeTo(server);
                        server.pipeTo(client);
                    });
        });
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws Exception {
        process.close();
        get(client.close());
        get(proxy.close());
    }
}

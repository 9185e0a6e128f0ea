package dev.trimtab.provider.server;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.contract.FreePort;
import dev.trimtab.provider.adapter.AdapterEnvironment;
import dev.trimtab.provider.adapter.CallBudget;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * PowerDNS with its HTTP API, LUA records, client subnets, a GeoIP database and one zone. Its caches have the shortest
 * possible times.
 */
public final class PowerDnsServer implements AutoCloseable {
    private static final String KEY = "test-key-of-powerdns";

    private final ChildProcess process;
    private final InetSocketAddress address;
    private final URI api;
    private final Path database;
    private final HttpClient http = HttpClient.newHttpClient();
    private final Vertx vertx = Vertx.vertx();

    private PowerDnsServer(ChildProcess process, InetSocketAddress address, URI api, Path database) {
        this.process = process;
        this.address = address;
        this.api = api;
        this.database = database;
    }

    /**
     * Starts the server without caches and waits until it serves {@code zone} (fully qualified).
     *
     * @param settings lines of its configuration that take precedence over ours
     */
    public static PowerDnsServer start(String zone, String... settings) {
        Path directory = ChildProcess.directory("pdns");
        Path database = directory.resolve("zones.sqlite3");
        ChildProcess.run(
                directory,
                List.of("sqlite3", database.toString()),
                Path.of("/usr/share/doc/pdns-backend-sqlite3/schema.sqlite3.sql"));
        PowerDnsServer server = launch(directory, database, settings);
        int status = server.call("POST", "/api/v1/servers/localhost/zones", """
                        {"name":"%1$s","kind":"Native","nameservers":["ns1.%1$s"],"rrsets":[]}""".formatted(zone))
                .statusCode();
        if (status != 201 || !ChildProcess.serves(server.address, zone)) {
            server.close();
            throw new IllegalStateException("PowerDNS did not take the zone " + zone + ": HTTP " + status);
        }
        return server;
    }

    /** Starts another server with the same database. This server must be closed last. */
    public PowerDnsServer beside(String... settings) {
        return launch(ChildProcess.directory("pdns"), database, settings);
    }

    private static PowerDnsServer launch(Path directory, Path database, String... settings) {
        int dnsPort = FreePort.any();
        int apiPort = FreePort.any();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), dnsPort);
        URI api = URI.create("http://127.0.0.1:" + apiPort);
        Path places = directory.resolve("places.mmdb");
        GeoDatabase.write(places);
        ChildProcess.write(
                directory.resolve("pdns.conf"),
                """
                launch=gsqlite3,geoip
                geoip-database-files=mmdb:%s
                gsqlite3-database=%s
                local-address=127.0.0.1
                local-port=%d
                api=yes
                api-key=%s
                webserver=yes
                webserver-address=127.0.0.1
                webserver-port=%d
                socket-dir=%s
                setuid=
                setgid=
                daemon=no
                guardian=no
                enable-lua-records=yes
                edns-subnet-processing=yes
                cache-ttl=0
                query-cache-ttl=0
                negquery-cache-ttl=0
                receiver-threads=1
                distributor-threads=1
                """.formatted(places, database, dnsPort, KEY, apiPort, directory) + String.join("\n", settings));
        ChildProcess process = ChildProcess.start(
                directory, List.of("/usr/sbin/pdns_server", "--config-dir=" + directory), () -> answers(api));
        return new PowerDnsServer(process, address, api, database);
    }

    private static boolean answers(URI api) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(api.resolve("/api/v1/servers"))
                    .header("X-API-Key", KEY)
                    .timeout(Duration.ofSeconds(1))
                    .build();
            return http.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Calls the API as another client would. */
    public HttpResponse<String> call(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(api.resolve(path))
                .header("X-API-Key", KEY)
                .header("Content-Type", "application/json")
                .timeout(Duration.ofSeconds(30))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                .build();
        try {
            return http.send(request, BodyHandlers.ofString());
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** The address for DNS queries. */
    public InetSocketAddress address() {
        return address;
    }

    /** The URL of the API. */
    public URI api() {
        return api;
    }

    public String apiKey() {
        return KEY;
    }

    /** For adapters that use this server. */
    public AdapterEnvironment environment() {
        return new AdapterEnvironment(
                Optional.of(vertx),
                Map.of(),
                new CallBudget(1),
                InstantSource.system(),
                alarm -> {},
                new OtherClocks());
    }

    public long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        http.shutdownNow();
        vertx.close().await();
        process.close();
    }
}

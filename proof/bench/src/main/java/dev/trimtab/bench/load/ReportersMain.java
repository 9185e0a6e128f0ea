package dev.trimtab.bench.load;

import dev.trimtab.agent.link.DirectLink;
import dev.trimtab.agent.link.GatewayLink;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.http.Proxies;
import dev.trimtab.link.TlsFiles;
import dev.trimtab.link.message.AgentLink;
import dev.trimtab.link.message.Assignment;
import dev.trimtab.link.message.KeyPem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends reports for several vantages, one full report per vantage and second, through real links and with real signatures. The
 * probe results are random: each second, a tenth of the checks has a new result, as with the default interval of ten seconds, and
 * some probes fail. While the file {@value #OUTAGE} is in the folder, all probes of one CDN fail.
 *
 * <p>Arguments: folder of a {@link LoadInstallation}, first vantage, number of vantages, {@code gateway} or {@code direct}, port,
 * cluster name, failed probes in a million.
 */
public final class ReportersMain {
    static final String OUTAGE = "outage";

    private static final long SECOND_MILLIS = 1_000;
    private static final long PRINT_INTERVAL_SECONDS = 5;

    private ReportersMain() {}

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        int from = Integer.parseInt(arguments[1]);
        int count = Integer.parseInt(arguments[2]);
        boolean byGateway = arguments[3].equals("gateway");
        int port = Integer.parseInt(arguments[4]);
        PublicKey controller = KeyPem.readPublic(Files.readString(folder.resolve("state/link.pub")));
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(count);
        AtomicLong accepted = new AtomicLong();
        AtomicLong lost = new AtomicLong();
        for (int i = from; i < from + count; i++) {
            VantageId id = new VantageId("v" + i);
            Path identity = folder.resolve("pki/vantage/" + id);
            PrivateKey key = KeyPem.readPrivate(Files.readString(identity.resolve("signing.key")));
            AgentLink link = byGateway
                    ? GatewayLink.connect(new GatewayLink.Settings(
                            id,
                            List.of(InetSocketAddress.createUnresolved("localhost", port)),
                            Proxies.NONE,
                            new TlsFiles.Settings(
                                    identity.resolve("tls.crt"),
                                    identity.resolve("tls.key"),
                                    identity.resolve("ca.crt")),
                            key,
                            controller))
                    : DirectLink.connect(new DirectLink.Settings(
                            id,
                            List.of(InetSocketAddress.createUnresolved("127.0.0.1", port)),
                            arguments[5],
                            key,
                            controller));
            RandomReports reports = new RandomReports(id, i, Integer.parseInt(arguments[6]) / 1e6);
            link.onAssignment((Assignment next) -> reports.take(next));
            threads.scheduleAtFixedRate(
                    () -> reports.next(Files.exists(folder.resolve(OUTAGE)))
                            .ifPresent(report -> (link.report(report) ? accepted : lost).incrementAndGet()),
                    (i - from) * SECOND_MILLIS / count,
                    SECOND_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
        threads.scheduleAtFixedRate(
                () -> System.out.println("accepted " + accepted + " lost " + lost),
                PRINT_INTERVAL_SECONDS,
                PRINT_INTERVAL_SECONDS,
                TimeUnit.SECONDS);
    }
}

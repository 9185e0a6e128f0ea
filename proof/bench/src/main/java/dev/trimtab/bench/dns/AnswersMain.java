package dev.trimtab.bench.dns;

import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.Proposal;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.dns.server.EmbeddedDns;
import dev.trimtab.dns.server.ServedZone;
import dev.trimtab.provider.embedded.EmbeddedProvider;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Runs only the embedded DNS server, with a zone of weighted names, until its standard input is closed. */
public final class AnswersMain {
    private AnswersMain() {}

    /** Arguments: folder, port, zone, number of names ({@code n0} and so on). */
    public static void main(String[] arguments) throws IOException {
        String zone = arguments[2];
        ProviderSpec spec =
                new ProviderSpec(new ProviderId("embedded"), "embedded", zone, Optional.empty(), new TreeMap<>());
        ServedZone served = ServedZone.open(spec, Path.of(arguments[0]).resolve("zone.json"), InstantSource.system());
        Vertx vertx = Vertx.vertx();
        InetSocketAddress address = new InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[1]));
        try (EmbeddedDns server = new EmbeddedDns(vertx, List.of(address), List.of(served));
                EmbeddedProvider provider = new EmbeddedProvider(spec.id(), served, server, List::of)) {
            for (int i = 0; i < Integer.parseInt(arguments[3]); i++) {
                put(provider, SteeredName.of("n" + i + "." + zone));
            }
            server.start();
            while (System.in.read() >= 0) {
                // Wait until the parent process closes the pipe.
            }
        }
        vertx.close().await();
    }

    private static void put(EmbeddedProvider provider, SteeredName name) {
        RecordSet wanted = new RecordSet(
                name,
                RecordType.CNAME,
                Duration.ofSeconds(30),
                List.of(answer("a", 7_000), answer("b", 3_000)),
                new OwnershipMark("00000000000000aa", new Generation(1, 1)));
        if (!(provider.plan(wanted, Snapshot.absent(name)) instanceof Proposal.Write write)
                || !(provider.apply(write.change(), Duration.ofSeconds(5)) instanceof WriteResult.Accepted)) {
            throw new IllegalStateException("cannot publish " + name);
        }
    }

    private static WeightedAnswer answer(String cdn, int shareBp) {
        return new WeightedAnswer(new CdnId(cdn), new Answer.Cname(new HostName(cdn + ".cdn.example.net")), shareBp);
    }
}

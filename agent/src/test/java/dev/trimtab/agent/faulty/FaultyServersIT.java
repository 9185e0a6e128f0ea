package dev.trimtab.agent.faulty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.agent.probe.AgentProber;
import dev.trimtab.agent.probe.AllowedRanges;
import dev.trimtab.agent.probe.HttpProbers;
import dev.trimtab.agent.probe.Prober.ProbeResultWithEvidence;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.link.message.Decoding;
import dev.trimtab.link.message.EvidenceCodec;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each faulty server gives the expected outcome, with evidence of limited size. */
class FaultyServersIT {
    private static final AgentProber PROBER = new AgentProber(AllowedRanges.of("127.0.0.0/8"), InstantSource.system());

    @TempDir
    private static Path folder;

    private static FaultyServers servers;

    @BeforeAll
    static void open() throws Exception {
        PROBER.warmUp();
        servers = new FaultyServers(folder);
    }

    @AfterAll
    static void close() throws Exception {
        PROBER.close();
        servers.close();
    }

    static Stream<FaultyServers.Server> servers() {
        return servers.servers().stream();
    }

    @ParameterizedTest
    @MethodSource
    void servers(FaultyServers.Server server) {
        ProbeResultWithEvidence probed =
                HttpProbers.undelayed(() -> PROBER.probe(server.check(), ProbeResult.Turn.INTERVAL));

        assertThat(probed.result().outcome()).as(probed.result().detail()).isEqualTo(server.expected());
        assertThat(probed.result().detail()).isNotEmpty().hasSizeLessThanOrEqualTo(200);
        byte[] evidence = EvidenceCodec.encode(probed.evidence().get());
        assertThat(evidence).hasSizeLessThan(16 * 1024);
        assertThat(EvidenceCodec.decode(evidence)).isInstanceOf(Decoding.Decoded.class);
    }
}

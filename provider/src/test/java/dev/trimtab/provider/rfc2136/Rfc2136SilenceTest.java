package dev.trimtab.provider.rfc2136;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.Generation;
import dev.trimtab.core.records.OwnershipMark;
import dev.trimtab.core.records.ReadResult;
import dev.trimtab.core.records.RecordSet;
import dev.trimtab.core.records.Snapshot;
import dev.trimtab.core.records.WeightedAnswer;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.server.Definitions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that accepts the connection and never answers. */
class Rfc2136SilenceTest {
    private static final SteeredName NAME = SteeredName.of("www.steer.example");

    @TempDir
    Path directory;

    @Test
    void a_write_without_an_answer_is_in_doubt_and_a_read_without_one_is_not_an_absence() throws IOException {
        Path key = Files.writeString(directory.resolve("key"), "c2VjcmV0");
        // The kernel completes connections to a listening socket, although no process accepts them.
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Rfc2136Provider provider = provider(silent.getLocalPort(), key)) {
            assertThat(provider.apply(change(), Duration.ofMillis(300))).isInstanceOf(WriteResult.InDoubt.class);
            assertThat(provider.read(NAME, Duration.ofSeconds(1)))
                    .isInstanceOfSatisfying(
                            ReadResult.Unreadable.class,
                            unreadable -> assertThat(unreadable.trouble()).isEqualTo(ReadResult.Trouble.UNREACHABLE));
        }
    }

    @Test
    void an_unknown_host_name_counts_as_an_unreachable_server_and_the_next_one_is_tried() throws IOException {
        Path key = Files.writeString(directory.resolve("key"), "c2VjcmV0");
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Rfc2136Provider lost = provider("nowhere.invalid", "", key);
                Rfc2136Provider provider = provider("nowhere.invalid", "127.0.0.1:" + silent.getLocalPort(), key)) {
            assertThat(lost.apply(change(), Duration.ofSeconds(3)).toString()).contains("Rejected", "nowhere.invalid");
            assertThat(lost.read(NAME, Duration.ofSeconds(3)).toString()).contains("UNREACHABLE", "nowhere.invalid");
            assertThat(provider.apply(change(), Duration.ofSeconds(3)))
                    .as("sent to the server that does not answer")
                    .isInstanceOf(WriteResult.InDoubt.class);
        }
    }

    @Test
    void a_key_file_without_base64_is_reported_without_its_content() throws IOException {
        Path key = Files.writeString(directory.resolve("key"), "not*base64*at*all");
        try (Rfc2136Provider provider = provider(9, key)) {
            assertThat(provider.apply(change(), Duration.ofSeconds(1)).toString())
                    .contains("Rejected")
                    .contains(key.toString())
                    .doesNotContain("not*base64");
        }
    }

    private static Rfc2136Provider provider(int port, Path key) {
        return provider("127.0.0.1:" + port, "", key);
    }

    private static Rfc2136Provider provider(String server, String alternates, Path key) {
        TreeMap<String, String> settings = new TreeMap<>();
        settings.put("server", server);
        settings.put("alternates", alternates);
        settings.put("keyName", "k");
        return new Rfc2136Provider(
                Definitions.withFile(
                        new ProviderSpec(
                                new ProviderId("zone"), "rfc2136", "steer.example.", Optional.empty(), settings),
                        key),
                new OtherClocks());
    }

    private static Change change() {
        WeightedAnswer answer =
                new WeightedAnswer(new CdnId("a"), new Answer.Cname(new HostName("a.example.net")), 10_000);
        RecordSet set = new RecordSet(
                NAME,
                RecordType.CNAME,
                Duration.ofSeconds(30),
                List.of(answer),
                new OwnershipMark("00000000000000aa", new Generation(1, 1)));
        return new Change(set, Snapshot.absent(NAME));
    }
}

package dev.trimtab.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.embedded.EmbeddedProvider;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Answers for a name server of the zone that has no configured address. */
class OwnAddressTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "198.51.100.53, A, 198.51.100.53",
        "198.51.100.53, AAAA, ",
        "2001:db8::53, AAAA, 2001:db8:0:0:0:0:0:53",
        "10.0.0.53, A, ",
        "192.168.0.53, A, ",
        "100.64.0.53, A, ",
        "127.0.0.1, A, ",
        "0.0.0.0, A, ",
        "fd00::53, AAAA, ",
        "fe80::53, AAAA, "
    })
    void the_answer_is_the_queried_address_if_it_is_public(String at, String type, String answered) throws IOException {
        Message answer = ask("ns1.steer.example.com.", type, at, "");

        assertThat(answer.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(answer.getSection(Section.ANSWER))
                .extracting(Record::rdataToString)
                .isEqualTo(Optional.ofNullable(answered).stream().toList());
    }

    @Test
    void a_configured_address_takes_precedence() throws IOException {
        Message answer = ask("ns1.steer.example.com.", "A", "198.51.100.53", "ns1 A 192.0.2.53");

        assertThat(answer.getSection(Section.ANSWER))
                .singleElement()
                .extracting(Record::rdataToString)
                .isEqualTo("192.0.2.53");
    }

    @Test
    void a_server_on_the_wildcard_address_is_verified_on_loopback() throws IOException {
        Vertx vertx = Vertx.vertx();
        ServedZone zone = zone("");
        try (EmbeddedDns server = new EmbeddedDns(vertx, List.of(new InetSocketAddress("0.0.0.0", 0)), List.of(zone))) {
            server.start();
            assertThat(new EmbeddedProvider(new ProviderId("here"), zone, server, List::of).authoritativeServers())
                    .containsExactly(new InetSocketAddress(
                            "127.0.0.1", server.addresses().get(0).getPort()));
        } finally {
            vertx.close().await();
        }
    }

    private Message ask(String name, String type, String at, String records) throws IOException {
        Message question =
                Message.newQuery(Record.newRecord(Name.fromConstantString(name), Type.value(type), DClass.IN));
        return new Message(new Responder(List.of(zone(records)))
                .respond(
                        question.toWire(),
                        InetAddress.getByName("192.0.2.7"),
                        InetAddress.getByName(at),
                        Responder.Transport.UDP)
                .orElseThrow());
    }

    private ServedZone zone(String records) throws IOException {
        TreeMap<String, String> settings = new TreeMap<>();
        settings.put("records", records);
        ProviderSpec spec =
                new ProviderSpec(new ProviderId("here"), "embedded", "steer.example.com.", Optional.empty(), settings);
        return ServedZone.open(spec, folder.resolve("zone.json"), InstantSource.system());
    }
}

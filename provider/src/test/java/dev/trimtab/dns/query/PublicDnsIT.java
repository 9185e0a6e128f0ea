package dev.trimtab.dns.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.spec.Answer;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.provider.server.LogLines;
import dev.trimtab.provider.server.SignedUpdate;
import dev.trimtab.provider.server.SmallInternet;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;

/** Verification that knows only a name: it uses a resolver, a parent zone and child zones on real servers. */
class PublicDnsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static Optional<SmallInternet> internet = Optional.empty();

    private Optional<PublicDns> open = Optional.empty();

    @BeforeAll
    static void start() {
        internet = Optional.of(SmallInternet.start());
    }

    @AfterAll
    static void stop() {
        internet.ifPresent(SmallInternet::close);
    }

    @AfterEach
    void close() {
        open.ifPresent(PublicDns::close);
    }

    @Test
    void all_addresses_of_all_authoritative_servers_are_found() throws Exception {
        DnsjavaResolver resolver = resolverFor("steer", "lame");

        assertThat(resolver.serversOf(name("steer"))).containsExactly(at(3));
        assertThat(resolver.serversOf(name("lame")))
                .as("a listed server that does not serve the zone is queried too, because users' resolvers query it")
                .containsExactlyInAnyOrder(at(3), at(4));
        assertThat(resolver.ask(resolver.serversOf(name("lame")), name("lame"), RecordType.CNAME, 20, TIMEOUT))
                .filteredOn(ServerAnswer.Seen.class::isInstance)
                .as("twenty queries to each server, but only one to the server that fails the first")
                .hasSize(20);
        assertThat(resolver.serversOf(SteeredName.of("www.elsewhere.example.com")))
                .as("a name outside the configured zones")
                .isEmpty();
    }

    @Test
    void answers_of_a_signed_zone_count_only_with_a_valid_signature() throws Exception {
        DnsjavaResolver resolver = resolverFor("signed", "broken");
        assertThat(seen(resolver, name("signed")))
                .isEqualTo(new ServerAnswer.Seen(
                        at(3), new Answer.Cname(new HostName("shop.cdn-a.example.com")), Duration.ofHours(1)));

        // This server does not sign updates, so validating resolvers refuse the written records.
        SteeredName fresh = SteeredName.of("fresh.signed.example.com");
        SignedUpdate.send(
                at(3),
                "signed.example.com.",
                update -> update.add(new CNAMERecord(
                        Name.fromConstantString(fresh.value()),
                        DClass.IN,
                        30,
                        Name.fromConstantString("shop.cdn-b.example.com."))));

        assertThat(seen(resolver, fresh))
                .isInstanceOfSatisfying(
                        ServerAnswer.Untrusted.class,
                        untrusted -> assertThat(untrusted.why()).contains("has no signature"));
        assertThat(seen(resolver, name("broken")))
                .isInstanceOfSatisfying(
                        ServerAnswer.Untrusted.class,
                        untrusted -> assertThat(untrusted.why()).contains("has no key of broken.example.com."));
    }

    @Test
    void the_log_says_why_no_servers_were_found() {
        // Zones are looked up in the order of their names.
        List<String> log = LogLines.during(() -> {
            PublicDns publicDns = lookingUp("gone", "steer");
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> !publicDns.serversOf(name("steer")).isEmpty());
        });

        assertThat(log)
                .anyMatch(line -> line.contains("gone.example.com. were not found: example.com. does not delegate it"));
    }

    @Test
    void reserved_names_are_not_looked_up_at_this_machines_resolvers() throws Exception {
        try (DatagramSocket resolver = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            InetSocketAddress address = (InetSocketAddress) resolver.getLocalSocketAddress();
            PublicDns publicDns =
                    new PublicDns(List.of(), () -> List.of(address), address.getPort(), InstantSource.system());
            open = Optional.of(publicDns);
            // Zones are looked up in the order of their names, and each lookup begins with the parent.
            TreeSet<String> zones = new TreeSet<>(List.of("steer.example.com.", "steer.trimtab.dev."));
            List<String> log = LogLines.during(() -> {
                publicDns.setZones(zones);
                publicDns.setZones(zones);
            });

            assertThat(log)
                    .filteredOn(line -> line.contains("TRIMTAB_RESOLVERS"))
                    .hasSize(1);
            assertThat(publicDns.serversOf(name("steer"))).isEmpty();
            DatagramPacket first = new DatagramPacket(new byte[512], 512);
            resolver.setSoTimeout(30_000);
            resolver.receive(first);
            assertThat(new Message(first.getData()).getQuestion().getName()).hasToString("trimtab.dev.");
        }
    }

    private static ServerAnswer seen(DnsjavaResolver resolver, SteeredName name) throws Exception {
        return resolver.ask(at(3), name, RecordType.CNAME, TIMEOUT);
    }

    private PublicDns lookingUp(String... zones) {
        PublicDns publicDns = new PublicDns(
                List.of(internet.orElseThrow().resolver()),
                () -> List.of(internet.orElseThrow().resolver()),
                internet.orElseThrow().port(),
                InstantSource.system());
        open = Optional.of(publicDns);
        publicDns.setZones(new TreeSet<>(
                List.of(zones).stream().map(zone -> zone + ".example.com.").toList()));
        return publicDns;
    }

    private DnsjavaResolver resolverFor(String... zones) {
        PublicDns publicDns = lookingUp(zones);
        for (String zone : zones) {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> !publicDns.serversOf(name(zone)).isEmpty());
        }
        return new DnsjavaResolver(publicDns);
    }

    private static SteeredName name(String zone) {
        return SteeredName.of("www." + zone + ".example.com");
    }

    private static InetSocketAddress at(int last) throws Exception {
        return new InetSocketAddress(
                InetAddress.getByName("127.0.0." + last), internet.orElseThrow().port());
    }
}

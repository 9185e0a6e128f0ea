package dev.trimtab.dns.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.WriteResult;
import dev.trimtab.core.spec.NameSpec.RecordType;
import dev.trimtab.core.verify.ServerAnswer;
import dev.trimtab.core.verify.Verification;
import dev.trimtab.core.verify.VerificationSchedule;
import dev.trimtab.dns.query.DnsjavaResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** The zone's apex, where no CNAME may exist and addresses are beside records for mail and certificates. */
class ZoneApexTest {
    private static final String TOP = RunningZone.ZONE;
    private static final String RECORDS = """
            @ MX 10 mail.example.net.
            @ TXT "v=spf1 mx, -all"
            @ CAA 0 issue "ca.example.net"
            ns1 A 192.0.2.53""";

    @TempDir
    Path directory;

    private RunningZone cdns;
    private int resolver;
    private RunningZone zone;

    /** A second server of ours acts as the resolver that knows the CDNs' hosts. */
    @BeforeEach
    void start() throws IOException {
        cdns = new RunningZone(directory.resolve("cdns.json"), "example.net.", Map.of());
        cdns.addresses("one.example.net.", InetAddress.getByName("192.0.2.1"), InetAddress.getByName("2001:db8::1"));
        cdns.addresses("two.example.net.", InetAddress.getByName("192.0.2.2"));
        resolver = cdns.port();
        zone = open();
    }

    private RunningZone open() throws IOException {
        return new RunningZone(
                directory.resolve("zone.json"), TOP, Map.of("records", RECORDS, "resolvers", "127.0.0.1:" + resolver));
    }

    @AfterEach
    void stop() {
        zone.close();
        cdns.close();
    }

    @Test
    void a_cname_is_answered_as_its_addresses_beside_the_fixed_records() throws IOException {
        zone.cnames(TOP, 10_000, 0);

        assertThat(data(Type.A)).containsExactly("192.0.2.1");
        assertThat(data(Type.AAAA)).containsExactly("2001:db8:0:0:0:0:0:1");
        assertThat(data(Type.CNAME)).isEmpty();
        assertThat(data(Type.MX)).containsExactly("10 mail.example.net.");
        assertThat(data(Type.TXT)).containsExactly("\"v=spf1 mx, -all\"");
        assertThat(data(Type.CAA)).containsExactly("0 issue \"ca.example.net\"");
        assertThat(data(Type.NS)).hasSize(2);
        assertThat(zone.ask("ns1." + TOP, Type.A).getSection(Section.ANSWER)).hasSize(1);
    }

    @Test
    void a_change_of_shares_changes_the_addresses() throws IOException {
        zone.cnames(TOP, 10_000, 0);
        zone.cnames(TOP, 0, 10_000);

        assertThat(data(Type.A)).containsExactly("192.0.2.2");
        assertThat(data(Type.AAAA)).as("this target has no IPv6").isEmpty();
    }

    @Test
    void verification_accepts_addresses_instead_of_the_cname() throws IOException {
        zone.cnames(TOP, 10_000, 0);
        SteeredName top = SteeredName.of(TOP);

        ServerAnswer seen =
                new DnsjavaResolver().ask(zone.server.addresses().get(0), top, RecordType.CNAME, RunningZone.TIMEOUT);

        assertThat(Verification.of(
                        zone.served.held(top).set().orElseThrow(),
                        VerificationSchedule.ONCE,
                        List.of(seen),
                        Instant.EPOCH,
                        Instant.EPOCH))
                .isEqualTo(new Verification.Converged(1, 0));
    }

    @Test
    void a_plan_without_known_addresses_is_refused_and_the_old_answer_is_kept() throws IOException {
        zone.cnames(TOP, 10_000, 0);
        cdns.close();

        assertThat(zone.offer(TOP, "unknown.example.net"))
                .isInstanceOfSatisfying(
                        WriteResult.Rejected.class,
                        refused -> assertThat(refused.reason()).contains("unknown.example.net"));

        assertThat(data(Type.A)).containsExactly("192.0.2.1");
    }

    @Test
    void a_host_with_cached_addresses_can_take_over_without_a_resolver() throws IOException {
        zone.cnames(TOP, 10_000, 0);
        zone.cnames(TOP, 0, 10_000);
        cdns.close();

        zone.cnames(TOP, 10_000, 0);

        assertThat(data(Type.A)).containsExactly("192.0.2.1");
    }

    @Test
    void the_last_good_addresses_survive_a_restart_without_a_resolver() throws IOException {
        zone.cnames(TOP, 10_000, 0);
        zone.close();
        cdns.close();

        zone = open();

        assertThat(data(Type.A)).containsExactly("192.0.2.1");
    }

    @Test
    void an_invalid_record_line_is_reported() {
        assertThatThrownBy(() -> new RunningZone(directory.resolve("x.json"), TOP, Map.of("records", "@ MX mail")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("@ MX mail");
    }

    private List<String> data(int type) throws IOException {
        Message answer = zone.ask(TOP, type);
        assertThat(answer.getRcode()).isEqualTo(Rcode.NOERROR);
        return answer.getSection(Section.ANSWER).stream()
                .filter(record -> record.getType() == type)
                .map(Record::rdataToString)
                .toList();
    }
}

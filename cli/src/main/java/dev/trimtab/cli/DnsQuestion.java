package dev.trimtab.cli;

import static dev.trimtab.cli.Output.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.name.HostAndPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * Queries the embedded DNS server as a resolver does.
 *
 * @param server its address
 */
record DnsQuestion(InetSocketAddress server) {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);

    /** A query that the server must answer. */
    record Wanted(String name, int type) {
        @Override
        public String toString() {
            return name + " " + Type.string(type);
        }
    }

    /** @param text such as {@code 10.96.0.7:53} or {@code [fd00::7]:53} */
    static DnsQuestion to(String text) {
        try {
            InetSocketAddress given = HostAndPort.parse(text);
            return new DnsQuestion(new InetSocketAddress(given.getHostString(), given.getPort()));
        } catch (IllegalArgumentException malformed) {
            throw new CliFailure(ExitCode.USAGE, "--dns: not HOST:PORT: " + text);
        }
    }

    /**
     * One query for the SOA of each embedded provider's zone, and one for a name that is published there without
     * approval.
     */
    static List<Wanted> wanted(Client client, JsonNode overview) {
        List<Wanted> wanted = new ArrayList<>();
        for (JsonNode provider : overview.path("providers")) {
            if (provider.path("type").asText().equals("embedded")) {
                wanted.add(new Wanted(text(provider.path("zone")), Type.SOA));
                for (JsonNode name : overview.path("names")) {
                    if (published(client, name, provider)) {
                        wanted.add(new Wanted(text(name.path("name")).replaceFirst("^\\*\\.", "selftest."), Type.A));
                        break;
                    }
                }
            }
        }
        return wanted;
    }

    private static boolean published(Client client, JsonNode brief, JsonNode provider) {
        String name = text(brief.path("name"));
        if (!name.endsWith(text(provider.path("zone")))
                || !brief.path("automation").asText().equals("auto")
                || !brief.path("steered").asBoolean()) {
            return false;
        }
        for (JsonNode one : client.call(Operation.NAME.request(name)).path("providers")) {
            if (one.equals(provider.path("provider"))) {
                return true;
            }
        }
        return false;
    }

    /** Describes what is wrong with the answer; empty when it is correct. */
    String problem(Wanted wanted) {
        for (boolean tcp : new boolean[] {false, true}) {
            String description = wanted + " at " + server + (tcp ? " by TCP" : " by UDP");
            try {
                Message answer = query(wanted.name(), wanted.type(), tcp);
                // Targets may have only IPv6 addresses.
                if (wanted.type() == Type.A && answer.getSection(Section.ANSWER).isEmpty()) {
                    answer = query(wanted.name(), Type.AAAA, tcp);
                }
                if (answer.getRcode() != Rcode.NOERROR) {
                    return description + " returned " + Rcode.string(answer.getRcode());
                }
                if (answer.getSection(Section.ANSWER).isEmpty()) {
                    return description + " returned no record";
                }
            } catch (IOException silent) {
                return description + " got no answer: " + silent.getMessage();
            }
        }
        return "";
    }

    private Message query(String name, int type, boolean tcp) throws IOException {
        SimpleResolver resolver = new SimpleResolver(server);
        resolver.setTimeout(ANSWER_MAX);
        resolver.setTCP(tcp);
        Message query = Message.newQuery(Record.newRecord(Name.fromString(name, Name.root), type, DClass.IN));
        query.getHeader().unsetFlag(Flags.RD);
        return resolver.send(query);
    }
}

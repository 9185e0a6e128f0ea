package dev.trimtab.provider.rfc2136;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.clock.OtherClocks;
import dev.trimtab.contract.DnsProviderContract;
import dev.trimtab.contract.FreePort;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.provider.server.Definitions;
import dev.trimtab.provider.server.LogLines;
import dev.trimtab.provider.server.ScriptedPrimary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/**
 * Base class for tests with a server that accepts dynamic updates, its adapters, and another writer with the same key.
 */
abstract class Rfc2136TestCase extends DnsProviderContract {
    static final String ZONE = "steer.example.";
    private static final String WRONG = "bm90IHRoZSBrZXksIG5vdCBhdCBhbGwsIG5vdCBldmVu";

    @TempDir
    Path keys;

    private Optional<DnsProvider> provider = Optional.empty();
    private Optional<ScriptedPrimary> busy = Optional.empty();

    abstract InetSocketAddress server();

    abstract String keyName();

    abstract String secret();

    @BeforeEach
    void open() {
        provider = Optional.of(of(server(), "right", secret(), ZONE));
    }

    @AfterEach
    void close() {
        provider.ifPresent(DnsProvider::close);
        busy.ifPresent(ScriptedPrimary::close);
    }

    @Override
    protected DnsProvider provider() {
        return provider.orElseThrow();
    }

    @Override
    protected String zone() {
        return ZONE;
    }

    @Override
    protected Optional<WrongKey> withWrongKey() {
        return Optional.of(new WrongKey(of(server(), "wrong", WRONG, ZONE), WRONG));
    }

    @Override
    protected Optional<DnsProvider> unreachable() {
        return Optional.of(of(closedPort(), "right", secret(), ZONE));
    }

    @Override
    protected Optional<Wire> wire() {
        return Optional.of(new Wire() {
            @Override
            public InetSocketAddress service() {
                return server();
            }

            @Override
            public DnsProvider adapterTo(InetSocketAddress address) {
                return of(address, "right", secret(), ZONE);
            }

            // A server that is too busy to write can only answer SERVFAIL.
            @Override
            public DnsProvider hurried() {
                busy = Optional.of(new ScriptedPrimary(ScriptedPrimary.always(Rcode.SERVFAIL)));
                return adapterTo(busy.get().address());
            }

            @Override
            public String secret() {
                return Rfc2136TestCase.this.secret();
            }

            @Override
            public List<String> loggedDuring(Runnable work) {
                return LogLines.during(work);
            }
        });
    }

    @Override
    protected Optional<Backdoor> backdoor() {
        return Optional.of(new Backdoor() {
            @Override
            public void putForeign(SteeredName name) {
                send(
                        Update::new,
                        update -> update.add(
                                Record.fromString(dns(name), Type.A, DClass.IN, 77, "192.0.2.77", Name.root)));
            }

            @Override
            public boolean put(SteeredName name, String type, String data) {
                send(
                        Update::new,
                        update -> update.replace(
                                Record.fromString(dns(name), Type.value(type), DClass.IN, 77, data, Name.root)));
                return true;
            }

            @Override
            public String look(SteeredName name) {
                // Some servers do not return all of these types for an ANY query.
                return Stream.of(Type.A, Type.AAAA, Type.CNAME, Type.TXT, Type.MX, Type.CAA, Type.HTTPS)
                                .map(type -> sections(dns(name), type))
                                .collect(Collectors.joining())
                        + sections(Name.fromConstantString(name.markOwner()), Type.ANY);
            }
        });
    }

    DnsProvider of(InetSocketAddress server, String file, String secret, String zone, InetSocketAddress... others) {
        try {
            Path key = Files.writeString(keys.resolve(file), secret);
            TreeMap<String, String> settings = new TreeMap<>();
            settings.put("server", server.getAddress().getHostAddress() + ":" + server.getPort());
            settings.put("keyName", keyName());
            settings.put(
                    "alternates",
                    Arrays.stream(others)
                            .map(other -> other.getAddress().getHostAddress() + ":" + other.getPort())
                            .collect(Collectors.joining(",")));
            return new Rfc2136Provider(
                    Definitions.withFile(
                            new ProviderSpec(new ProviderId("zone"), "rfc2136", zone, Optional.empty(), settings), key),
                    new OtherClocks());
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    static InetSocketAddress closedPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePort.any());
    }

    static Name dns(SteeredName name) {
        return Name.fromConstantString(name.value());
    }

    /** Adds changes to an update. */
    interface Edit {
        void into(Update update) throws IOException;
    }

    void send(java.util.function.Function<Name, Update> start, Edit edit) {
        Update update = start.apply(Name.fromConstantString(ZONE));
        try {
            edit.into(update);
            assertThat(resolver().send(update).getRcode()).isEqualTo(Rcode.NOERROR);
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    String sections(Name owner, int type) {
        try {
            Message answer = resolver().send(Message.newQuery(Record.newRecord(owner, type, DClass.IN)));
            return answer.getSection(Section.ANSWER).stream().sorted().toList().toString();
        } catch (IOException failed) {
            throw new IllegalStateException(failed);
        }
    }

    SimpleResolver resolver() {
        SimpleResolver resolver = new SimpleResolver(server());
        resolver.setTCP(true);
        resolver.setTSIGKey(new TSIG(TSIG.HMAC_SHA256, Name.fromConstantString(keyName()), bytes()));
        return resolver;
    }

    private byte[] bytes() {
        return java.util.Base64.getDecoder().decode(secret());
    }
}

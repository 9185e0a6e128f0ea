package dev.trimtab.dns;

import dev.trimtab.core.name.HostAndPort;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/**
 * The DNS resolvers of this machine, read anew for each use: DHCP and VPNs change them while a process runs. While the
 * file names no resolver, which also happens during a change, the previous ones stay in use.
 */
public final class MachineResolvers implements Supplier<List<InetSocketAddress>> {
    /** Those that the C library uses, too. Windows has no such file. */
    public static final MachineResolvers CURRENT = File.separatorChar == '/'
            ? new MachineResolvers(Path.of("/etc/resolv.conf"))
            : new MachineResolvers(MachineResolvers::ofJava);

    private static final int PORT = 53;

    /** An address cannot cause a lookup of its own. */
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*(%\\S+)?");

    private interface Source {
        List<InetSocketAddress> read() throws IOException;
    }

    private final Source source;

    /** The C library uses a resolver on this machine when the file names none. */
    private volatile List<InetSocketAddress> last =
            List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT));

    MachineResolvers(Path file) {
        this(() -> in(file));
    }

    private MachineResolvers(Source source) {
        this.source = source;
    }

    @Override
    public List<InetSocketAddress> get() {
        try {
            List<InetSocketAddress> now = source.read();
            if (!now.isEmpty()) {
                last = now;
            }
        } catch (IOException unreadable) {
            // A failed read is no change.
            return last;
        }
        return last;
    }

    private static List<InetSocketAddress> in(Path file) throws IOException {
        return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .flatMap(words -> address(words[1]).stream())
                .distinct()
                .toList();
    }

    /** As Java's own DNS client finds them; it tells them in the settings of its context. */
    static List<InetSocketAddress> ofJava() throws IOException {
        Properties settings = new Properties();
        settings.setProperty(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        settings.setProperty(Context.PROVIDER_URL, "dns:");
        try {
            DirContext client = new InitialDirContext(settings);
            String urls = String.valueOf(client.getEnvironment().get(Context.PROVIDER_URL));
            return Arrays.stream(urls.split(" ", -1))
                    .flatMap(url -> Optional.ofNullable(URI.create(url).getHost()).stream())
                    .flatMap(host -> address(HostAndPort.bare(host)).stream())
                    .toList();
        } catch (NamingException unknown) {
            throw new IOException(unknown);
        }
    }

    private static Optional<InetSocketAddress> address(String text) {
        try {
            return ADDRESS.matcher(text).matches()
                    ? Optional.of(new InetSocketAddress(InetAddress.getByName(text), PORT))
                    : Optional.empty();
        } catch (IOException notOfThisMachine) {
            // Such as a link-local address whose interface is gone.
            return Optional.empty();
        }
    }
}

package dev.trimtab.cli.pki;

import dev.trimtab.cli.CommandGroup;
import dev.trimtab.cli.ExitCode;
import dev.trimtab.cli.Subcommand;
import dev.trimtab.cli.pki.PkiFolder.RefusedException;
import dev.trimtab.dns.InternationalName;
import dev.trimtab.http.KubernetesApi;
import dev.trimtab.link.pki.IdentityName;
import dev.trimtab.link.pki.PkiHosts;
import dev.trimtab.result.FailureText;
import dev.trimtab.text.Counts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.bouncycastle.asn1.x509.GeneralName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** A small CA for gateways and vantages, for installations without cert-manager. */
@Command(
        name = "pki",
        description = "Create, renew and revoke the certificates of gateways and vantages.",
        subcommands = {
            PkiCommand.Init.class,
            PkiCommand.Issue.class,
            PkiCommand.Rotate.class,
            PkiCommand.Revoke.class,
            PkiCommand.Kubernetes.class
        },
        footer = {"", "Example: trimtab pki init"})
public final class PkiCommand extends CommandGroup {

    private static final String WHO = "gateway/NAME or vantage/NAME, such as vantage/fra";

    /** Options of all subcommands. */
    static final class Where {

        @Option(
                names = "--dir",
                paramLabel = "FOLDER",
                description =
                        "Folder of the CA (default ${DEFAULT-VALUE}). Its file ca/tls.key can issue certificates for any vantage: keep it offline.")
        Path folder = Path.of("pki");

        PkiFolder folder() {
            return new PkiFolder(folder, InstantSource.system().instant());
        }
    }

    private interface Work {
        void run() throws IOException, RefusedException;
    }

    /** Runs the work and prints an error as one sentence. */
    private static int attempt(CommandSpec command, Work work) {
        PrintWriter err = command.commandLine().getErr();
        try {
            work.run();
            return ExitCode.OK.code();
        } catch (RefusedException refused) {
            err.println("trimtab: " + refused.getMessage());
            return ExitCode.CONFLICT.code();
        } catch (IOException failed) {
            err.println("trimtab: " + FailureText.of(failed));
            return ExitCode.ERROR.code();
        }
    }

    private static IdentityName identity(CommandSpec command, String text) {
        return IdentityName.parse(text)
                .orElseThrow(() -> new ParameterException(
                        command.commandLine(),
                        text + " is not " + WHO + ": lower-case letters, digits and hyphens, at most 63"));
    }

    private static List<GeneralName> hosts(CommandSpec command, List<String> hosts) {
        // No lambda may return a GeneralName: picocli would load it, and Java would verify its signed jar for every
        // `trimtab --help`.
        List<GeneralName> names = new ArrayList<>();
        for (String host : hosts) {
            names.add(PkiHosts.parse(InternationalName.ascii(host).orElse(host))
                    .orElseThrow(() -> new ParameterException(
                            command.commandLine(), host + " is neither a DNS name nor an IP address")));
        }
        return names;
    }

    private static Duration days(CommandSpec command, int days) {
        if (days < 1) {
            throw new ParameterException(command.commandLine(), "--days must be at least 1, but is " + days);
        }
        return Duration.ofDays(days);
    }

    @Command(
            name = "init",
            description = "Create a CA.",
            footer = {
                "",
                "The CA has an EC P-256 key and cannot sign another CA. Exit 5: a CA exists already.",
                "Example: trimtab pki init --dir pki"
            })
    static final class Init extends Subcommand implements Callable<Integer> {
        @Mixin
        Where where = new Where();

        @Option(names = "--name", paramLabel = "TEXT", description = "The CA's common name (default ${DEFAULT-VALUE}).")
        String name = "Trimtab CA";

        @Option(names = "--days", description = "Days of validity (default ${DEFAULT-VALUE}).")
        int days = 3650;

        @Override
        public Integer call() {
            Duration life = days(command, days);
            return attempt(command, () -> {
                where.folder().init(name, life);
                command.commandLine()
                        .getOut()
                        .println("wrote " + where.folder.resolve("ca")
                                + ": keep tls.key here, and copy ca.crt to all gateways and agents");
            });
        }
    }

    @Command(
            name = "issue",
            description = "Create a certificate, and for a vantage also the key that signs its reports.",
            footer = {
                "",
                "It writes tls.crt, tls.key and ca.crt to the folder WHO, and for a vantage signing.key and "
                        + "signing.pub. The file issued lists all certificates. Exit 5: the files exist already.",
                "Example: trimtab pki issue vantage/fra"
            })
    static final class Issue extends Subcommand implements Callable<Integer> {
        @Mixin
        Where where = new Where();

        @Parameters(paramLabel = "WHO", description = WHO)
        String who = "";

        @Option(
                names = "--host",
                paramLabel = "HOST",
                description = "DNS name or address at which agents reach a gateway (repeatable).")
        List<String> hosts = new ArrayList<>();

        @Option(names = "--days", description = "Days of validity (default ${DEFAULT-VALUE}).")
        int days = 90;

        @Override
        public Integer call() {
            IdentityName identity = identity(command, who);
            Duration life = days(command, days);
            List<GeneralName> names = names(identity);
            return attempt(command, () -> {
                X509Certificate made = where.folder().issue(identity, names, life);
                PrintWriter out = command.commandLine().getOut();
                tell(out, where.folder(), identity, made);
            });
        }

        private List<GeneralName> names(IdentityName identity) {
            boolean gateway = identity.kind() == IdentityName.Kind.GATEWAY;
            if (gateway == hosts.isEmpty()) {
                throw new ParameterException(
                        command.commandLine(),
                        gateway
                                ? "a gateway needs --host: agents verify the name that they connect to"
                                : "--host is only for gateways: a vantage is identified by its name");
            }
            return hosts(command, hosts);
        }
    }

    @Command(
            name = "rotate",
            description = "Renew a certificate, or the CA. The old CA remains trusted until --end-overlap.",
            footer = {
                "",
                "Exit 5: --end-overlap is refused, because a certificate of an old CA is still in use.",
                "Example: trimtab pki rotate gateway/one"
            })
    static final class Rotate extends Subcommand implements Callable<Integer> {
        @Mixin
        Where where = new Where();

        @Parameters(paramLabel = "WHO", description = "ca, or " + WHO)
        String who = "";

        @Option(names = "--days", description = "Days of validity (default 90, for a CA 3650).")
        int days = -1;

        @Option(names = "--signing-key", description = "Also create a new key that signs the vantage's reports.")
        boolean signingKey;

        @Option(
                names = "--end-overlap",
                description = "For ca: trust only the newest CA, after all certificates have been renewed.")
        boolean endOverlap;

        @Override
        public Integer call() {
            PrintWriter out = command.commandLine().getOut();
            if (who.equals("ca")) {
                Duration life = days(command, days == -1 ? 3650 : days);
                return attempt(command, () -> {
                    List<IdentityName> changed = endOverlap
                            ? where.folder().endOverlap()
                            : where.folder().rotateAuthority(life);
                    out.println(
                            "wrote ca/ca.crt and the ca.crt of " + changed
                                    + (endOverlap
                                            ? ": only the newest CA is trusted"
                                            : ": the old and the new CA are trusted; distribute the files before the first `pki rotate`"));
                });
            }
            IdentityName identity = identity(command, who);
            Duration life = days(command, days == -1 ? 90 : days);
            if (endOverlap || (signingKey && identity.kind() != IdentityName.Kind.VANTAGE)) {
                throw new ParameterException(
                        command.commandLine(),
                        endOverlap ? "--end-overlap is only for ca" : "only a vantage has a signing key");
            }
            return attempt(command, () -> {
                X509Certificate made = where.folder().rotate(identity, life, signingKey);
                tell(out, where.folder(), identity, made);
            });
        }
    }

    @Command(
            name = "revoke",
            description = "Revoke all certificates of a gateway or vantage.",
            footer = {
                "",
                "It adds their serial numbers to the file revoked, for TRIMTAB_GATEWAY_REVOKED_FILE. Gateways then close and refuse their connections.",
                "Example: trimtab pki revoke vantage/fra"
            })
    static final class Revoke extends Subcommand implements Callable<Integer> {
        @Mixin
        Where where = new Where();

        @Parameters(paramLabel = "WHO", description = WHO)
        String who = "";

        @Override
        public Integer call() {
            IdentityName identity = identity(command, who);
            return attempt(command, () -> {
                int count = where.folder().revoke(identity);
                command.commandLine()
                        .getOut()
                        .println("revoked " + Counts.of(count, "certificate") + " of " + identity
                                + " in " + where.folder().revoked()
                                + ": gateways that read this file refuse them within a second");
            });
        }
    }

    @Command(
            name = "kubernetes",
            description =
                    "In a pod: create missing keys and certificates as secrets, and renew certificates. The Helm chart runs this.",
            footer = {"", "Example: trimtab pki kubernetes trimtab --keys"})
    static final class Kubernetes extends Subcommand implements Callable<Integer> {

        @Parameters(paramLabel = "PREFIX", description = "The beginning of the secrets' names.")
        String prefix = "";

        @Option(names = "--keys", description = "The API's token and the keys of the controllers.")
        boolean keys;

        @Option(
                names = "--host",
                paramLabel = "HOST",
                description = "A CA, and a certificate of the gateway for this name or address (repeatable).")
        List<String> hosts = new ArrayList<>();

        @Option(
                names = "--vantage",
                paramLabel = "NAME",
                description = "The identity of a vantage, for 90 days (repeatable).")
        List<String> vantages = new ArrayList<>();

        @Option(
                names = "--remote-vantage",
                paramLabel = "NAME",
                description = "The same for another cluster, for two years (repeatable).")
        List<String> remote = new ArrayList<>();

        @Override
        public Integer call() {
            if (!prefix.matches("[a-z0-9][a-z0-9.-]*")) {
                throw new ParameterException(
                        command.commandLine(),
                        prefix + " cannot begin the name of a secret: use lower-case letters, digits and hyphens");
            }
            if (hosts.isEmpty() && !(keys && vantages.isEmpty() && remote.isEmpty())) {
                throw new ParameterException(
                        command.commandLine(), "give --keys, --host or both; vantages need --host");
            }
            List<GeneralName> names = hosts(command, hosts);
            List<IdentityName> here = identities(vantages);
            List<IdentityName> elsewhere = identities(remote);
            return attempt(command, () -> {
                try (KubernetesApi api = KubernetesApi.of(System.getenv())) {
                    ChartSecrets secrets = new ChartSecrets(
                            new KubernetesSecrets(api),
                            prefix,
                            InstantSource.system().instant(),
                            command.commandLine().getOut()::println);
                    Optional<String> linkPublic = keys ? Optional.of(secrets.keys()) : Optional.empty();
                    if (!names.isEmpty()) {
                        secrets.certificates(names, here, elsewhere, linkPublic);
                    }
                }
            });
        }

        private List<IdentityName> identities(List<String> names) {
            return names.stream()
                    .map(name -> identity(command, "vantage/" + name))
                    .toList();
        }
    }

    private static void tell(PrintWriter out, PkiFolder folder, IdentityName identity, X509Certificate made)
            throws IOException {
        out.println("wrote " + folder.of(identity) + ": certificate "
                + made.getSerialNumber().toString(16) + " until "
                + made.getNotAfter().toInstant());
        if (identity.kind() == IdentityName.Kind.VANTAGE) {
            out.println("publicKey: \"" + folder.signingPublic(identity) + "\"");
        }
    }
}

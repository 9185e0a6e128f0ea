package dev.trimtab.cli;

import dev.trimtab.cli.preflight.UnsupportedFeatures;
import dev.trimtab.cli.preflight.ZoneQuota;
import dev.trimtab.config.ConfigFile;
import dev.trimtab.config.ConfigResult;
import dev.trimtab.config.Problem;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.HostName;
import dev.trimtab.core.name.ProviderId;
import dev.trimtab.core.name.VantageId;
import dev.trimtab.core.port.DnsProvider;
import dev.trimtab.core.spec.NameSpec;
import dev.trimtab.core.spec.ProbeKind;
import dev.trimtab.core.spec.ProviderSpec;
import dev.trimtab.core.spec.Spec;
import dev.trimtab.link.message.Assignments;
import dev.trimtab.operations.status.UnrehearsedProviders;
import dev.trimtab.provider.Adapters;
import dev.trimtab.provider.ProviderTypes;
import dev.trimtab.provider.adapter.AdapterDefinition;
import dev.trimtab.text.Counts;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Checks a configuration like a controller, but without one. */
@Command(
        name = "validate",
        description =
                "Check a configuration file without a controller. Lists all problems and exits with 2 if there are"
                        + " any.",
        footer = {
            "",
            "For a valid file, it reports what the providers cannot do, providers without a rehearsal, missing "
                    + "capacity, zones with too many records, and the probe requests a month for each CDN. With --server, providers that steer names already need no rehearsal.",
            "Example: trimtab validate trimtab.yaml"
        })
final class ValidateCommand extends OfflineCommand {
    private static final Duration MONTH = Duration.ofDays(30);

    @Parameters(paramLabel = "FILE")
    Path file = Path.of("trimtab.yaml");

    @Mixin
    ServerOptions server = new ServerOptions();

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        return switch (read()) {
            case ConfigResult.Good good -> {
                List<Problem> warnings = Stream.concat(good.warnings().stream(), unrehearsed(good.spec(), err).stream())
                        .toList();
                warnings.forEach(err::println);
                out.println(file + ": " + Counts.of(good.spec().names().size(), "name") + ", no error, "
                        + Counts.of(warnings.size(), "warning"));
                printInternational(good.spec(), out);
                printUnsupported(good.spec(), out);
                printQuotas(good.spec(), out);
                printProbeRequests(good.spec(), out);
                yield ExitCode.OK;
            }
            case ConfigResult.Bad bad -> {
                bad.problems().forEach(out::println);
                err.println(file + ": " + Counts.of(bad.problems().size(), "problem"));
                yield ExitCode.USAGE;
            }
        };
    }

    /** A controller also refuses a configuration for which it cannot create the adapter of a provider. */
    private ConfigResult read() {
        ConfigResult result = ConfigFile.read(file);
        if (!(result instanceof ConfigResult.Good good)) {
            return result;
        }
        List<Problem> problems = new ArrayList<>();

        // No adapter connects or reads a key before its first call.
        Adapters adapters = new Adapters(Optional.empty(), Map.of(), InstantSource.system(), (provider, trouble) -> {});
        for (ProviderSpec provider : good.spec().providers().values()) {
            try {
                adapters.open(AdapterDefinition.of(good.spec(), provider)).ifPresent(DnsProvider::close);
            } catch (IllegalArgumentException refused) {
                problems.add(new Problem(
                        Problem.Severity.ERROR, "providers." + provider.id(), 0, String.valueOf(refused.getMessage())));
            }
        }

        return problems.isEmpty() ? good : new ConfigResult.Bad(problems);
    }

    /**
     * Warns about providers where automation may write without any proof that writes work. If a controller is named, it
     * knows where names are steered already.
     */
    private List<Problem> unrehearsed(Spec configured, PrintWriter err) {
        List<ProviderId> unrehearsed = UnrehearsedProviders.of(configured);
        Set<String> steering = new TreeSet<>();
        if (!unrehearsed.isEmpty() && serverNamed()) {
            try (Client client = new Client(server)) {
                client.call(Operation.OVERVIEW.request()).path("providers").forEach(provider -> {
                    if (provider.path("steers").asBoolean()) {
                        steering.add(provider.path("provider").asText());
                    }
                });
            } catch (CliFailure noAnswer) {
                err.println("trimtab: not checked whether writes at "
                        + String.join(
                                ", ",
                                unrehearsed.stream().map(ProviderId::value).toList())
                        + " are known to work: " + noAnswer.getMessage());
                return List.of();
            }
        }
        return unrehearsed.stream()
                .filter(provider -> !steering.contains(provider.value()))
                .map(provider -> new Problem(
                        Problem.Severity.WARNING, "providers." + provider, 0, UnrehearsedProviders.sentence(provider)))
                .toList();
    }

    private static void printInternational(Spec configured, PrintWriter out) {
        NameArgument.bothForms(configured.names().values().stream()
                        .flatMap(name -> Stream.concat(
                                Stream.of(name.name().withoutDot()),
                                name.hosts().stream().map(HostName::value))))
                .forEach(out::println);
    }

    /** Prints the number of probe requests, because CDNs charge for requests. */
    private static void printProbeRequests(Spec configured, PrintWriter out) {
        Map<CdnId, Double> aMonth = new TreeMap<>();
        Set<VantageId> all = configured.vantages().keySet();
        Assignments assignments = new Assignments(configured);
        all.stream()
                .flatMap(vantage -> assignments.checks(vantage, all).stream())
                .filter(check -> check.kind().sendsHttp() && check.kind() != ProbeKind.VENDOR_STATUS)
                .forEach(check -> aMonth.merge(
                        check.id().target().cdn(),
                        (double) MONTH.toMillis() / check.detect().interval().toMillis(),
                        Double::sum));
        aMonth.forEach((cdn, requests) -> out.println("  probes send " + cdn + " about "
                + String.format(Locale.ROOT, "%,.0f", requests) + " requests a month"));
    }

    /** Prints providers whose zones cannot hold all their names, because a vendor limits the records of a zone. */
    private static void printQuotas(Spec configured, PrintWriter out) {
        for (ProviderSpec provider : configured.providers().values()) {
            ZoneQuota.excess(configured, provider)
                    .ifPresent(sentence -> out.println("  " + provider.id() + ": " + sentence));
        }
    }

    /**
     * Lists what the providers of a name do not support. This is not an error, but operators should know it before an
     * outage.
     */
    private static void printUnsupported(Spec configured, PrintWriter out) {
        for (NameSpec name : configured.names().values()) {
            for (ProviderId id : name.providers()) {
                ProviderSpec provider = configured.providers().get(id);
                if (provider == null) {
                    continue;
                }
                ProviderTypes.capabilities(provider)
                        .map(can -> UnsupportedFeatures.of(name, provider, can))
                        .orElseGet(() -> List.of(id + ": type " + provider.type()
                                + " is not supported yet, so its features are unknown"))
                        .forEach(sentence -> out.println("  " + name.name() + " " + sentence));
            }
        }
    }
}

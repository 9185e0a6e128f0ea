package dev.trimtab.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.cli.assess.Assessment;
import dev.trimtab.cli.assess.HtmlPage;
import dev.trimtab.cli.assess.Section;
import dev.trimtab.cli.assess.Site;
import dev.trimtab.cli.assess.Visit;
import dev.trimtab.core.name.HostName;
import dev.trimtab.dns.query.HostLookup;
import java.io.PrintWriter;
import java.net.IDN;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what a site depends on. Needs no controller, no key and no configuration. */
@Command(
        name = "assess",
        description =
                "Show what a site depends on, what goes down with each of these companies, and the ways out. Needs no"
                        + " configuration: it asks DNS and the site itself, as a visitor does.",
        footer = {"", "Example: trimtab assess www.example.com --with cdn=example.kxcdn.com"})
final class AssessCommand extends OfflineCommand {
    /** People paste addresses with missing colons and slashes, in brackets and in quotes. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?i)[<\"'\u201c\u201e\u2018\u00ab]?(?:([a-z]+)(?::[/\\\\]*|[/\\\\]{2}))?([^/:?#@\\s<>\"'\\\\\u201c\u201d\u2019\u00bb]+)(:\\d{1,5})?([/?][^#\\s<>\"'\u201c\u201d\u2019\u00bb]*)?(?:#\\S*)?[>\"'\u201c\u201d\u2019\u00bb]?");

    private static final int LABEL_COLUMNS_MAX = 20;

    /** Output formats. */
    enum Format {
        TABLE,
        JSON,
        YAML,
        HTML
    }

    @Parameters(paramLabel = "SITE", description = "A host name, or the address of a page.")
    String site = "";

    @Option(
            names = "--with",
            paramLabel = "cdn=HOST",
            description =
                    "Also request the page at another CDN, and compare it (repeatable). HOST is the name that this CDN gave you, or an address, with port if it differs.")
    List<String> with = new ArrayList<>();

    @Mixin
    ResolverOptions resolvers = new ResolverOptions();

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "PEM file with the certificate authorities to trust instead of those of the Java platform.")
    @Nullable
    Path authorities;

    @Option(names = "--dry-run", description = "Only say which requests would be sent.")
    boolean dryRun;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "table, json, yaml, or html for one file to send to somebody (default table).")
    Format format = Format.TABLE;

    @Option(names = "--no-headers", description = "Omit the titles of the table.")
    boolean noHeaders;

    @Override
    ExitCode run(PrintWriter out, PrintWriter err) {
        URI address = address(site);
        List<Visit.Cdn> others = with.stream().map(AssessCommand::other).toList();
        OutputOptions options = new OutputOptions();
        options.format =
                format == Format.HTML ? OutputOptions.Format.TABLE : OutputOptions.Format.valueOf(format.name());
        Output output = Output.of(options, command);
        if (dryRun) {
            plan(address, others).forEach(line -> output.paragraph("", line));
            return ExitCode.OK;
        }
        Assessment assessment;
        try (Visit visit = new Visit(resolvers.addresses(), browser())) {
            Site seen = visit.see(address, others);
            HostLookup.Found dns = seen.way().place().dns();
            if (dns.reply() == HostLookup.Reply.NO_RESOLVER) {
                throw new CliFailure(
                        ExitCode.UNREACHABLE,
                        "no DNS resolver answers this machine, so the fault may be here; try another network, or --resolver");
            }
            if (dns.reply() == HostLookup.Reply.ANSWERED
                    && dns.aliases().isEmpty()
                    && dns.addresses().isEmpty()) {
                throw new CliFailure(
                        ExitCode.NOT_FOUND,
                        address.getHost() + " has no address in DNS; check how it is written, and its record");
            }
            assessment = Assessment.of(seen);
        }
        if (format == Format.HTML) {
            out.print(HtmlPage.of(assessment.host(), Section.of(assessment), Instant.now()));
            out.flush();
        } else if (!output.printed(new ObjectMapper().valueToTree(assessment))) {
            print(Section.of(assessment), output);
        }
        return ExitCode.OK;
    }

    private static List<String> plan(URI address, List<Visit.Cdn> others) {
        String host = address.getHost();
        List<String> lines = new ArrayList<>(List.of(
                "DNS: about 20 queries for " + host
                        + ", a status page and an unused name beside it, their zones and name"
                        + " servers, and at asn.cymru.com for the network of its address",
                "DNS: one query for the TTL of " + host + ", directly at up to two name servers of its zone",
                "HTTP: GET " + address + ", and up to " + Visit.REDIRECTS_MAX + " redirects within " + host));
        others.forEach(other -> lines.add("DNS: up to 4 queries for " + other.host() + ". HTTP: the same requests there"
                + other.port().map(port -> ", on port " + port).orElse("")));
        return lines;
    }

    private static Visit.Cdn other(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2 || !parts[0].strip().equalsIgnoreCase("cdn")) {
            throw new CliFailure(ExitCode.USAGE, "--with: not cdn=HOST, such as cdn=example.kxcdn.com: " + text);
        }
        try {
            CdnHost cdn = CdnHost.parse(parts[1]);
            return new Visit.Cdn(cdn.host(), cdn.port());
        } catch (IllegalArgumentException wrong) {
            throw new CliFailure(ExitCode.USAGE, "--with " + text + ": " + wrong.getMessage());
        }
    }

    /** Judges certificates. */
    private X509ExtendedTrustManager browser() {
        TrustManager[] managers = Optional.ofNullable(authorities)
                .map(Trust::managers)
                .orElseGet(() -> {
                    try {
                        TrustManagerFactory platform =
                                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                        platform.init((KeyStore) null);
                        return platform.getTrustManagers();
                    } catch (GeneralSecurityException damaged) {
                        throw new CliFailure(
                                ExitCode.USAGE, "this Java has no certificate authorities; name a file with --ca-file");
                    }
                });
        return Arrays.stream(managers)
                .filter(X509ExtendedTrustManager.class::isInstance)
                .map(X509ExtendedTrustManager.class::cast)
                .findFirst()
                .orElseThrow();
    }

    /** A host name as people copy it: with or without scheme, port and path. */
    static URI address(String text) {
        Matcher parts = ADDRESS.matcher(text.strip());
        if (parts.matches()) {
            try {
                HostName host = new HostName(IDN.toASCII(parts.group(2).replaceFirst("\\.$", "")));
                if (host.value().contains("_")) {
                    throw new IllegalArgumentException("browsers open no host with an underscore");
                }
                if (host.value().contains(".") && !host.value().matches("[0-9.]+")) {
                    String scheme = "http".equalsIgnoreCase(parts.group(1)) ? "http" : "https";
                    String port = parts.group(3) == null ? "" : parts.group(3);
                    if (!port.isEmpty()) {
                        CdnHost.port(port.substring(1));
                    }
                    String path = parts.group(4) == null ? "/" : parts.group(4);
                    return URI.create(scheme + "://" + host + port + (path.startsWith("/") ? path : "/" + path));
                }
            } catch (IllegalArgumentException notAName) {
                throw new CliFailure(
                        ExitCode.USAGE, "not the name of a site: " + text + " (" + notAName.getMessage() + ")");
            }
        }
        throw new CliFailure(ExitCode.USAGE, "not the name of a site, such as www.example.com: " + text);
    }

    private void print(List<Section> sections, Output output) {
        for (Section section : sections) {
            if (!section.equals(sections.getFirst())) {
                output.line("");
            }
            if (!section.title().isEmpty() && !noHeaders) {
                output.line(section.title() + ":");
            }
            int columns = section.rows().stream()
                    .mapToInt(row -> row.label().length())
                    .max()
                    .orElse(0);
            for (Section.Row row : section.rows()) {
                if (columns == 0) {
                    output.paragraph("", row.text());
                } else if (columns > LABEL_COLUMNS_MAX) {
                    output.paragraph("  - ", row.label() + ": " + row.text());
                } else {
                    output.paragraph(
                            "  " + row.label()
                                    + " ".repeat(columns - row.label().length() + 2),
                            row.text());
                }
            }
        }
    }
}

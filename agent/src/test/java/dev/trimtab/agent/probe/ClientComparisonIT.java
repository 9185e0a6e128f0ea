package dev.trimtab.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.observe.Outcome;
import dev.trimtab.core.observe.ProbeResult;
import dev.trimtab.core.spec.Assertion;
import dev.trimtab.core.spec.Assertion.Severity;
import dev.trimtab.core.spec.FailureClass;
import dev.trimtab.core.spec.RequestSpec;
import dev.trimtab.core.spec.RequestSpec.Protocol;
import dev.trimtab.core.spec.RequestSpec.Scheme;
import dev.trimtab.link.message.Check;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the results of a probe and of curl for the same page, with usual server configurations. Each
 * difference is explained in its case.
 */
class ClientComparisonIT {
    private static final int REDIRECTS_MAX = 5;
    private static final Assertion OK =
            new Assertion.Status(new TreeSet<>(Set.of(200)), FailureClass.STATUS, Severity.FAILED);

    @TempDir
    private static Path dir;

    private static ServerConfigurations servers;

    /**
     * A page to request.
     *
     * @param works whether curl gets it
     * @param differs why the result of a probe differs; empty when it does not
     * @param text what the page must contain
     */
    record Case(String name, String url, Protocol protocol, int port, boolean works, String differs, String text) {
        Case(String name, String url, Protocol protocol, int port, boolean works, String differs) {
            this(name, url, protocol, port, works, differs, ServerConfigurations.PAGE);
        }

        /** Whether a probe succeeds. */
        boolean passes() {
            return works == differs.isEmpty();
        }

        @Override
        public String toString() {
            return name;
        }

        Scheme scheme() {
            return url.startsWith("https:") ? Scheme.HTTPS : Scheme.HTTP;
        }

        String host() {
            return url.replaceFirst("^https?://", "").replaceFirst("/.*", "");
        }

        String path() {
            return url.replaceFirst("^https?://[^/]*", "");
        }
    }

    @BeforeAll
    static void start() throws Exception {
        servers = ServerConfigurations.start(dir);
    }

    @AfterAll
    static void end() throws Exception {
        if (servers != null) {
            servers.close();
        }
    }

    static List<Case> cases() {
        return servers.cases();
    }

    @Test
    void probe_and_curl_agree_on_one_page_of_each_kind() throws Exception {
        for (String name : List.of(
                "a page over HTTP/2",
                "an error of the server",
                "a page that requires its cookie",
                "character set: gb2312",
                "compressed unasked: Brotli",
                "compressed unasked: Zstandard",
                "HTTP/2: HTTP/1.1 required by a reset")) {
            compare(cases().stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow());
        }
    }

    @Tag("services")
    @ParameterizedTest
    @MethodSource("cases")
    void probe_and_curl_agree_or_the_difference_is_explained(Case each) throws Exception {
        compare(each);
    }

    private static boolean works(ProbeResult result) {
        return result.outcome() instanceof Outcome.Pass || result.outcome() instanceof Outcome.Degraded;
    }

    @Test
    void every_case_has_its_own_name() {
        assertThat(cases()).hasSizeGreaterThan(130).extracting(Case::name).doesNotHaveDuplicates();
    }

    private static void compare(Case each) throws Exception {
        String curl = curl(each);
        ProbeResult result = probe(each);
        String both = each + ": curl: " + curl + "; probe: " + result.outcome() + " " + result.detail();
        assertThat(curl.startsWith("works")).as(both).isEqualTo(each.works());
        // A degraded target keeps its users.
        assertThat(works(result)).as(both).isEqualTo(each.passes());
    }

    /** Requests the URL with curl. All host names lead to the servers of this test. */
    private static String curl(Case each) throws IOException, InterruptedException {
        String here = "127.0.0.1:";
        // In a file, because arguments would lose non-ASCII characters in the C locale.
        Path asked = Files.writeString(Files.createTempFile(dir, "curl", ".conf"), """
                url = "%1$s"
                silent
                show-error
                location
                max-redirs = %2$d
                max-time = 60
                noproxy = "*"
                cacert = "%3$s"
                cookie = ""
                %4$s
                connect-to = "%5$s:%6$d:%7$s%6$d"
                connect-to = "%5$s:443:%7$s%8$d"
                connect-to = "%5$s:80:%7$s%9$d"
                connect-to = "::%7$s%10$d"
                write-out = "\\n%%{http_code}"
                """.formatted(
                        each.url(),
                        REDIRECTS_MAX,
                        servers.trust(),
                        each.protocol() == Protocol.H2 ? "http2" : "http1.1",
                        each.host(),
                        each.port(),
                        here,
                        servers.port(Scheme.HTTPS, each),
                        servers.port(Scheme.HTTP, each),
                        servers.tls()));
        Path page = Files.createTempFile(dir, "curl", ".out");
        Path words = Files.createTempFile(dir, "curl", ".err");
        Process process = new ProcessBuilder("curl", "-q", "-K", asked.toString())
                .redirectOutput(page.toFile())
                .redirectError(words.toFile())
                .start();
        int code = process.waitFor();
        // As in a terminal. Bytes that are not text are not a page either.
        String answer = new String(Files.readAllBytes(page), StandardCharsets.UTF_8);
        String status = answer.substring(answer.lastIndexOf('\n') + 1);
        boolean works = code == 0 && status.equals("200") && answer.contains(each.text());
        return (works ? "works" : "fails") + ", exit " + code + ", status " + status + " "
                + Files.readString(words, StandardCharsets.ISO_8859_1).strip();
    }

    /** Each case uses a new prober, as after a start. */
    private static ProbeResult probe(Case each) throws Exception {
        Assertion ours = new Assertion.Body(
                Optional.of(each.text()), Optional.empty(), 4096, FailureClass.CONTENT, Severity.FAILED);
        Check check = Checks.check(
                each.scheme(), each.port(), each.host(), servers.trust(), Duration.ofSeconds(60), OK, ours);
        RequestSpec request = Checks.request(check)
                .path(each.path())
                .protocols(
                        each.protocol() == Protocol.H2
                                ? new Protocol[] {Protocol.H2, Protocol.HTTP1}
                                : new Protocol[] {Protocol.HTTP1})
                .redirects(REDIRECTS_MAX)
                .done();
        try (HttpProber prober = HttpProbers.of(AllowedRanges.of("127.0.0.0/8"), InstantSource.system())) {
            return prober.probe(Checks.asking(request, check), ProbeResult.Turn.INTERVAL)
                    .get(90, TimeUnit.SECONDS)
                    .result();
        }
    }
}

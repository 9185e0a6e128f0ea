package dev.trimtab.controller.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.intervention.Intervention;
import dev.trimtab.core.plan.Move;
import dev.trimtab.core.status.RoundView;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console's pages and forms on the real API, without a browser. {@code ConsoleIT} has one. */
class ConsolePagesIT extends AgainstRunningApi {
    private static final String WWW = "www.steer.example.com";
    private static final String FREEZE = "review?action=freeze&scope=returns&ttl=1h&reason=release";
    private static final List<String> PAGES = List.of(
            "", "name?name=" + WWW, "in-force", "timeline", "drills", "vantages", "handover", "form?action=drain");

    private String cookie = "";

    @BeforeEach
    void signIn() throws Exception {
        signIn("");
    }

    private HttpResponse<String> signIn(String next) throws Exception {
        String link = JSON.readTree(send("POST", "/v1/sign-in-links", "{}").body())
                .path("link")
                .asText();
        HttpResponse<String> answer = post("sign-in", "link=" + link + "&next=" + encoded(next));
        cookie = answer.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
        return answer;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private HttpRequest.Builder browser(String page) {
        return HttpRequest.newBuilder(URI.create(api.url + "/console/" + page)).header("Cookie", cookie);
    }

    private HttpResponse<String> open(String page) throws Exception {
        return client.send(browser(page).build(), HttpResponse.BodyHandlers.ofString());
    }

    private Document page(String page) throws Exception {
        HttpResponse<String> answer = open(page);
        assertThat(answer.statusCode()).as("%s: %s", page, answer.body()).isEqualTo(200);
        return Jsoup.parse(answer.body());
    }

    private HttpResponse<String> post(String page, String form, String... headers) throws Exception {
        HttpRequest.Builder request = browser(page)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form));
        return client.send(
                (headers.length > 0 ? request.headers(headers) : request).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    /** What a click on the button of a dry run sends. */
    private String confirmation(String review) throws Exception {
        Document shown = page(review);
        assertThat(shown.select("#confirm")).as(shown.text()).hasSize(1);
        return shown.select("form[action=confirm] input").stream()
                .map(field -> encoded(field.attr("name")) + "=" + encoded(field.val()))
                .collect(Collectors.joining("&"));
    }

    private static String location(HttpResponse<String> answer) {
        return answer.headers().firstValue("Location").orElse(answer.body());
    }

    @Test
    void every_page_shows_every_state_and_names_no_other_host() throws Exception {
        for (RoundView round : List.of(
                Rounds.westIsOut(),
                Rounds.allHealthy(),
                Rounds.follower(),
                Rounds.unprobed(),
                Rounds.frozen(),
                Rounds.returning(),
                Rounds.waiting(Rounds.westIsOut()),
                Rounds.withFailingWrites(Rounds.westIsOut()))) {
            api.view.set(Optional.of(round));
            for (String name : PAGES) {
                Document shown = page(name);
                assertThat(shown.text()).as(name).doesNotContain("cannot be read now", "Optional[", "null");
                assertThat(shown.select("[href^=/], [src^=/], [action^=/], [href*=://], [src*=://], [style]"))
                        .isEmpty();
            }
        }
    }

    @Test
    void the_first_page_says_what_the_api_says_and_has_the_button_that_helps() throws Exception {
        api.view.set(Optional.of(Rounds.frozen()));
        api.interventions.put(
                Rounds.frozen().names().get(Rounds.WWW).interventions().getFirst());
        String what = JSON.readTree(get("/v1/overview").body())
                .at("/activeProblems/0/what")
                .asText();

        Document now = page("");
        assertThat(now.select(".first h2").text()).isEqualTo(what + ".");
        String confirmation = confirmation(now.select(".first a.main").attr("href"));
        assertThat(api.interventions.all()).allMatch(freeze -> freeze.activeAt(api.now.get()));

        assertThat(location(post("confirm", confirmation))).startsWith("in-force?done=end");
        assertThat(api.interventions.all()).noneMatch(freeze -> freeze.activeAt(api.now.get()));
    }

    @Test
    void before_the_first_round_the_pages_say_so() throws Exception {
        api.view.set(Optional.empty());

        assertThat(page("").text()).contains("the first round has not finished");
        assertThat(page("in-force").select("#headline").text()).contains("unknown");
    }

    @Test
    void data_of_a_stopped_loop_is_marked_as_old() throws Exception {
        assertThat(page("vantages").select("main.stale")).isEmpty();

        api.now.set(Rounds.NOW.plus(Duration.ofMinutes(2)));

        assertThat(page("vantages").select("main.stale #stopped").text()).contains("10:00:00 UTC");
    }

    @Test
    void a_second_click_makes_no_second_change() throws Exception {
        String confirmation = confirmation(FREEZE);
        assertThat(api.interventions.all()).isEmpty();

        assertThat(location(post("confirm", confirmation))).startsWith("in-force?done=freeze");
        assertThat(location(post("confirm", confirmation))).startsWith("in-force?done=freeze");

        assertThat(api.interventions.all())
                .singleElement()
                .extracting(Intervention::claim)
                .extracting(Intervention.Claim::actor)
                .isEqualTo("api-token");
    }

    @Test
    void the_json_of_a_report_has_its_audit_entries() throws Exception {
        api.view.set(Optional.of(Rounds.allHealthy()));
        String start = "review?action=drill&kind=live-drain&cdn=west&reason=monthly&name=" + WWW;
        Document run = page(location(post("confirm", confirmation(start))));

        assertThat(open(run.select("a:containsOwn(JSON)").attr("href")).body()).contains("drill.start");
    }

    @Test
    void only_the_own_change_is_reported_as_done() throws Exception {
        assertThat(page(location(post("confirm", confirmation(FREEZE)))).select("#done"))
                .hasSize(1);
        assertThat(page("in-force?done=drain").select("#done")).isEmpty();
    }

    @Test
    void the_dry_run_shows_the_rare_options_too() throws Exception {
        assertThat(page("review?action=drain&cdn=west&ttl=1h&reason=test&lastResort=on")
                        .text())
                .contains("Use it again if all other CDNs fail: on");
    }

    @Test
    void a_plan_that_has_changed_since_its_dry_run_is_shown_again() throws Exception {
        String confirmation = confirmation("review?action=drain&cdn=west&ttl=1h&reason=test");
        api.decide.set(any -> new TreeMap<>(Map.of(
                Rounds.WWW, Rounds.decision(Move.OPERATOR, Rounds.shares(9_000, 1_000), Optional.empty(), "full"))));

        HttpResponse<String> answer = post("confirm", confirmation);

        assertThat(answer.statusCode()).isEqualTo(409);
        assertThat(Jsoup.parse(answer.body()).text()).contains("Not done: you have reviewed plan", "dry run");
        assertThat(api.interventions.all()).isEmpty();
    }

    @Test
    void another_site_cannot_change_anything() throws Exception {
        String confirmation = confirmation(FREEZE);

        assertThat(List.of(
                        post("confirm", confirmation.replaceFirst("formKey=[^&]*", "")),
                        post("confirm", confirmation.replaceFirst("formKey=", "formKey=x")),
                        post("confirm", confirmation, "Sec-Fetch-Site", "cross-site"),
                        post("confirm", confirmation, "Sec-Fetch-Site", "same-site"),
                        post("sign-in", "link=x", "Sec-Fetch-Site", "cross-site"),
                        post("sign-out", "")))
                .extracting(HttpResponse::statusCode)
                .containsOnly(403);
        assertThat(open("confirm?" + confirmation).statusCode()).isEqualTo(404);
        assertThat(open("../v1/overview").statusCode())
                .as("the API takes no cookie")
                .isEqualTo(401);
        assertThat(api.interventions.all()).isEmpty();
    }

    @Test
    void a_viewer_sees_the_buttons_disabled_and_is_refused() throws Exception {
        token = RunningApi.tokenOf(Caller.Role.VIEWER);
        signIn();
        Document inForce = page("in-force");
        String key = inForce.select("[name=formKey]").val();

        assertThat(inForce.select("button[disabled]").eachText()).contains("Freeze…");
        assertThat(post("confirm", "action=freeze&scope=drills&ttl=1h&reason=x&once=1&formKey=" + key)
                        .body())
                .contains("needs the permission operate");
        assertThat(api.interventions.all()).isEmpty();
    }

    @Test
    void text_from_people_and_probed_servers_stays_text() throws Exception {
        String hostile = "\"'><img src=x onerror=alert(1)>${1}";
        api.shown.add(EvidenceApiIT.shown("fra"));
        String review = "review?action=freeze&scope=returns&ttl=1h&reason=" + encoded(hostile);
        post("confirm", confirmation(review));

        for (String name : List.of(review, "", "in-force", "handover", "timeline")) {
            Document shown = page(name);
            assertThat(shown.select("img")).as(name).isEmpty();
        }
        assertThat(page("in-force").text()).contains(hostile);
        assertThat(page("?search=" + encoded(hostile)).select("#search").val()).isEqualTo(hostile);
        assertThat(page("name?name=" + WWW).select("#probes").text())
                .contains("From fra", "<html>sorry", "cf-ray: 8f1-FRA", "CN=www");
        assertThat(open("").headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name?name=ww.steer.example.com                                      | 404 | www.steer.example.com
            name?name=..                                                        | 400 | lacks a name
            name?name=a/../../config                                            | 404 | not configured
            name/                                                               | 404 | does not exist
            drill?id=none                                                       | 404 | does not exist
            review?action=nothing                                               | 404 | does not exist
            review?action=end&kind=config&id=1                                  | 200 | drain, pin or freeze
            review?action=drain&cdn=west&ttl=soon                               | 200 | “Reason” is required
            review?action=pin&name=www.steer.example.com&share.east=half        | 200 | such as 70 or 12.5
            review?action=pin&name=www.steer.example.com&share.east=60&ttl=1h&reason=x | 200 | add up to 100 %
            review?action=freeze&scope=restore&name=www.steer.example.com&reason=x | 200 | must be everything, returns or drills
            timeline?kind=other-things                                          | 200 | cannot be read now
            """)
    void wrong_input_gets_its_cause(String page, int status, String cause) throws Exception {
        HttpResponse<String> answer = open(page);

        assertThat(Jsoup.parse(answer.body()).text()).contains(cause);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    @Test
    void signing_in_leads_back_to_the_page_that_was_wanted() throws Exception {
        String confirmation = confirmation(FREEZE);
        cookie = "trimtab-session=a~forged";

        assertThat(location(open("timeline?kind=write"))).isEqualTo("sign-in?next=" + encoded("./timeline?kind=write"));
        assertThat(location(post("confirm", confirmation))).isEqualTo("sign-in?next=" + encoded("./" + FREEZE));
        HttpResponse<String> signedIn = signIn("./timeline?kind=write");

        assertThat(location(signedIn)).isEqualTo("./timeline?kind=write");
        assertThat(signedIn.headers().firstValue("Set-Cookie").orElseThrow())
                .containsIgnoringCase("HttpOnly")
                .contains("SameSite=Lax")
                .doesNotContain("Path");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://evil.example/", "//evil.example", ".//evil.example", "./\\evil.example", "./?a\r\nX: y"
            })
    void signing_in_leads_to_no_other_site(String next) throws Exception {
        assertThat(location(signIn(next))).isEqualTo("./");
    }

    @Test
    void a_cookie_is_worthless_after_signing_out() throws Exception {
        post("sign-out", "formKey=" + page("").select("[name=formKey]").val());

        assertThat(location(open(""))).startsWith("sign-in");
    }

    @Test
    void only_files_of_the_version_that_was_asked_for_may_be_cached() throws Exception {
        String script = page("").select("script").attr("src");

        assertThat(open(script).headers().firstValue("Cache-Control").orElseThrow())
                .contains("immutable");
        assertThat(open("console.js?v=other").headers().firstValue("Cache-Control"))
                .contains("no-store");
    }

    @Test
    void a_page_that_gets_no_stream_is_told_so() throws Exception {
        HttpRequest stream = request("/v1/events/stream").build();
        List<Stream<String>> streams = new ArrayList<>();
        try {
            for (int i = 0; i < EventRoutes.STREAMS_MAX; i++) {
                streams.add(
                        client.send(stream, HttpResponse.BodyHandlers.ofLines()).body());
            }
            // A refusal ends at once, now and then before the console has seen its head.
            for (int i = 0; i < 300; i++) {
                assertThat(client.sendAsync(browser("live").build(), HttpResponse.BodyHandlers.discarding()))
                        .succeedsWithin(Duration.ofSeconds(30))
                        .extracting(HttpResponse::statusCode)
                        .isNotEqualTo(200);
            }
        } finally {
            streams.forEach(Stream::close);
        }
    }

    @Test
    void an_event_wakes_an_open_page() throws Exception {
        HttpResponse<Stream<String>> live = client.send(browser("live").build(), HttpResponse.BodyHandlers.ofLines());
        try (var lines = live.body()) {
            var events = lines.filter(line -> !line.isEmpty()).iterator();
            assertThat(events.next()).isEqualTo("data: changed");

            post("confirm", confirmation(FREEZE));

            assertThat(events.next()).isEqualTo("data: changed");
        }
    }
}

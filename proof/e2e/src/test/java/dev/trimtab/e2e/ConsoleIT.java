package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.Keys;

/** A night in the console, behind a path prefix, with real agents: the ten tasks of docs/operate.md, and a drill. */
@Tag("console")
@SuppressWarnings("NullAway.Init") // set by the test
class ConsoleIT {
    private static final String WWW = "www.steer.example.com";
    private static final String API = "api.steer.example.com";

    @TempDir
    Path folder;

    private SmallFleet fleet;
    private Chromium browser;

    @ParameterizedTest
    @EnumSource
    void an_operator_gets_through_the_night(Chromium.Screen screen) throws Exception {
        try (Edge edgeA = new Edge();
                Edge edgeB = new Edge();
                SmallFleet started = new SmallFleet(folder, 1, 2, 3, "-Xmx192m");
                PrefixProxy proxy = new PrefixProxy(folder.resolve("proxy"), List.of(started.url(0)));
                Chromium opened = new Chromium(screen, folder.resolve("browser"))) {
            fleet = started;
            browser = opened;
            start(edgeA, edgeB);
            signIn(proxy);
            quietDay();
            drill();
            drain();
            freeze();
            edgeA.respondWith(503);
            outage();
            approve();
            why();
            edgeA.respondWith(200);
            recovery();
            pin();
            weights();
            lookBack();
            browser.click("Sign out");
            browser.sees("With a one-time link");
            browser.open(proxy.url() + "/console/in-force");
            browser.sees("With a one-time link");
        }
    }

    private void start(Edge edgeA, Edge edgeB) throws IOException {
        fleet.configuration().edges(edgeA.port(), edgeB.port());
        fleet.configuration().failback("holdDown: 10m, firstStep: 25%, stepMax: 25%, stepEvery: 1s");
        fleet.variable("TRIMTAB_CONFIG_FROM", "api");
        fleet.variable("TRIMTAB_API_TOKEN_ROLES", "operator,config-admin");
        Files.writeString(
                folder.resolve("trimtab.yaml"),
                fleet.configuration()
                        .text()
                        .replace("n0.here.example", WWW)
                        .replace("{ name: n1.here.example,", "{ name: " + API + ", automation: recommend,")
                        .replace("here.example", "steer.example.com")
                        .replace("www0.", "www.")
                        .replace("www1.", "api.")
                        .replace("timeout: 1s", "timeout: 5s"));
        fleet.start(0);
        for (int i = 0; i < 3; i++) {
            fleet.startAgent(i);
        }
        fleet.await("a first plan", () -> share(WWW) == 5000 && !waitingPlan().isEmpty());
        fleet.post(0, "/v1/names/" + API + "/approvals", "{\"digest\":\"" + waitingPlan() + "\"}");
        fleet.await("both names", () -> share(API) == 5000);
    }

    private String waitingPlan() {
        return fleet.json(0, "/v1/names/" + API).at("/decision/planDigest").asText("");
    }

    /** What the name server answers for edge-b; -1 before the first write. */
    private int share(String name) {
        return fleet.json(0, "/v1/names/" + name)
                .at("/deliveries/0/held/edge-b")
                .asInt(-1);
    }

    private void signIn(PrefixProxy proxy) throws IOException {
        browser.open(proxy.url() + "/console");
        browser.sees("With a one-time link");
        browser.inspect("sign-in");
        Matcher link = Pattern.compile("/console/sign-in#link=\\S+").matcher(fleet.trimtab(0, "console"));
        assertThat(link.find()).isTrue();
        browser.open(proxy.url() + link.group());
        browser.sees("Signed in as api-token");
        assertThat(browser.url()).isEqualTo(proxy.url() + "/console/");
        assertThat(browser.script("return document.cookie")).isEqualTo("");
    }

    private void quietDay() throws IOException {
        browser.sees(
                "If edge-a failed for 2 names Users go to edge-b 50 % 50 % stay on edge-a",
                "waits for approval", "Practised never", "3 of 3 agents report");
        browser.eventually(() -> assertThat(browser.text()).doesNotContain("the newest plan"));
        browser.inspect("quiet");
        browser.click("Agents");
        browser.sees("v0 reports", "AS64502");
        browser.inspect("vantages");
    }

    private void drill() throws IOException {
        browser.click("Drills");
        browser.click("live-drain");
        browser.fill("Name", WWW);
        browser.fill("CDN that users leave", "edge-a");
        browser.fill("Reason", "monthly practice");
        browser.click("Show what would change");
        browser.sees("Real users move", "edge-b 50 % 100 %");
        browser.click("Start drill");
        browser.eventually(
                () -> assertThat(browser.script("return document.querySelector('[aria-current=step]')?.innerText"))
                        .isEqualTo("holding"));
        assertThat(share(WWW)).isEqualTo(10_000);
        browser.inspect("drill");
        browser.click("Abort");
        browser.sees("Nothing has changed yet", "edge-b 100 % 50 %");
        browser.click("Abort");
        browser.sees("The drill was aborted", "Findings");
        fleet.await("users to return", () -> share(WWW) == 5000);
        browser.click("Report");
        browser.sees("monthly practice", "aborted");
        browser.inspect("report");
        browser.script("history.back()");
        browser.click("Drills");
        browser.sees("live-drain of edge-a for " + WWW);
        browser.inspect("drills");
    }

    /** Task 5, with a mistake; and extending, of task 10. */
    private void drain() throws IOException {
        browser.click("In force");
        browser.click("Drain a CDN");
        browser.fill("CDN", "edge-a");
        browser.fill("Only these names", WWW);
        browser.fill("For how long", "soon");
        browser.fill("Reason", "INC-42 <b>maintenance</b>");
        browser.click("Show what would change");
        browser.sees("“For how long” must be a duration");
        browser.inspect("form");
        browser.fill("For how long", "2h");
        browser.press(Keys.ENTER);
        browser.sees("Drain edge-a for " + WWW + "?", "edge-a 50 % 0 %");
        browser.inspect("review");
        assertThat(fleet.json(0, "/v1/drains?state=active").path("items")).isEmpty();
        browser.click("Drain");
        browser.sees("The drain was accepted", "INC-42 <b>maintenance</b>", "in 1 h 59 min");
        fleet.await("users to leave", () -> share(WWW) == 10_000);
        browser.click("Extend");
        browser.click("Show what would change");
        browser.sees("Extend: Drain edge-a");
        browser.click("Extend");
        browser.sees("in 7 h 59 min");
        browser.inspect("in-force");
        end();
        fleet.await("users to return", () -> share(WWW) == 5000);
    }

    private void end() {
        browser.click("End…");
        browser.sees("Nothing has changed yet");
        browser.click("End");
        browser.sees("No drain, pin or freeze is in force");
    }

    /** Task 6. */
    private void freeze() {
        browser.click("Freeze");
        browser.fill("Reason", "release");
        browser.click("Show what would change");
        browser.sees("users stay on a CDN that fails");
        browser.click("Freeze");
        browser.sees("The freeze was accepted");
        browser.click("Now");
        browser.sees("Names");
        browser.script("window.sameLoad = true");
        browser.fill("Part of a name", "typed");
    }

    /** Tasks 1 and 3: the open page shows the failure. Then the freeze is ended with the keyboard. */
    private void outage() throws IOException {
        browser.sees("get errors: edge-a has failed since", "an operator has stopped all changes", "End the freeze");
        assertThat(browser.script("return window.sameLoad && document.activeElement.value"))
                .isEqualTo("typed");
        browser.eventually(() -> assertThat(String.valueOf(browser.script("return announcement.textContent")))
                .contains("get errors"));
        browser.fill("Part of a name", "");
        browser.script("document.activeElement.blur()");
        browser.inspect("outage");
        browser.click("Copy for the incident channel");
        browser.sees("Copied");
        assertThat(browser.clipboard().split("(?<=\\.) ")).hasSize(3).anyMatch(text -> text.contains("get errors"));
        browser.press(Keys.chord(Keys.SHIFT, Keys.TAB));
        assertThat(browser.focused()).startsWith("End the freeze");
        browser.press(Keys.ENTER);
        browser.sees("End: Freeze everything for all names?", "edge-b 50 % 100 %");
        assertThat(share(WWW)).isEqualTo(5000);
        browser.click("End");
        fleet.await("the failover", () -> share(WWW) == 10_000);
    }

    /** Task 4. */
    private void approve() {
        browser.click("Now");
        browser.click("Approve the plan");
        browser.sees("Approve the plan for " + API + "?", "edge-b 50 % 100 %");
        browser.click("Approve");
        browser.sees("The plan is approved");
        fleet.await("the approved failover", () -> share(API) == 10_000);
    }

    /** Task 2. */
    private void why() {
        browser.click("Now");
        browser.fill("Part of a name", "WWW.steer");
        browser.click("Search");
        browser.sees("1 of 1");
        browser.click(WWW);
        browser.sees("Users return to edge-a once it is healthy for 10 min", "Decision: keep", "From v0");
        browser.click("fail edge-a");
        browser.sees("503", "Headers", "Start of the page a page");
    }

    private void recovery() throws IOException {
        browser.sees("The first users may return to edge-a, if it stays healthy: in 9 min");
        assertThat(browser.text()).as("the probe stays open").contains("Start of the page");
        browser.click("15m");
        browser.click("The plot as a list");
        browser.sees(": unhealthy", ": share 0 %");
        browser.click("The plot as a list");
        browser.click("fail edge-a");
        browser.inspect("name");
    }

    /** Task 7. */
    private void pin() {
        browser.click("Pin");
        browser.fill("edge-a in %", "12,5");
        browser.fill("edge-b in %", "87.5 %");
        browser.fill("Reason", "INC-42");
        browser.click("Show what would change");
        browser.sees("edge-b 100 % 87.5 %");
        browser.click("Pin");
        fleet.await("the pin", () -> share(WWW) == 8750);
        end();
    }

    /** Task 8. */
    private void weights() {
        browser.click("Now");
        browser.click(WWW);
        browser.click("Weights");
        browser.fill("Weight of edge-a", "30");
        browser.fill("Weight of edge-b", "70");
        browser.fill("Reason", "contract");
        browser.click("Show what would change");
        browser.sees("for good?");
        browser.click("Change weights");
        browser.sees("The weights were changed", "configured 70 %");
    }

    /** Tasks 9 and 10. */
    private void lookBack() throws IOException {
        browser.click("Timeline");
        browser.sees("verdict", "write", "person");
        browser.inspect("timeline");
        browser.click("People");
        browser.eventually(() -> assertThat(browser.text()).contains("release").doesNotContain("verdict"));
        String fourth = "document.querySelector('#events li:nth-child(4)')";
        Object event = browser.script("return " + fourth + ".innerText");
        browser.open(String.valueOf(browser.script("return " + fourth + ".querySelector('a').href")));
        assertThat(browser.script("return document.querySelector('#events li').innerText"))
                .isEqualTo(event);
        browser.click("Hand over the shift");
        browser.click("Copy the text");
        browser.sees("Copied");
        assertThat(browser.clipboard()).contains("Handover of api-token", "No drain, pin or freeze", "INC-42");
        browser.inspect("handover");
    }
}

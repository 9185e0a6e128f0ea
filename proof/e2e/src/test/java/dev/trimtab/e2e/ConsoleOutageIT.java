package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.provider.server.PowerDnsServer;
import dev.trimtab.store.PostgresServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * The console of two controllers, which a proxy uses in turn: single sign-on, an update under open pages, and then no identity
 * provider, store and DNS provider.
 */
@Tag("console")
@SuppressWarnings("NullAway.Init") // set by the test
class ConsoleOutageIT {
    /** Each page, with a text that shows that it has its content. */
    private static final Map<String, String> PAGES = Map.of(
            "", "The store has been unavailable",
            "name?name=www.pdns.example", "configured 50 %",
            "in-force", "Freeze drills for all names",
            "timeline", "Verdicts",
            "drills", "real-failover of edge-a",
            "vantages", "AS64502",
            "handover", "Freeze drills for all names");

    @TempDir
    Path folder;

    private SmallFleet fleet;
    private Chromium browser;
    private String console;

    @Test
    void the_console_survives_an_update_and_the_loss_of_everything_else() throws Exception {
        try (Keycloak keycloak = Keycloak.start(folder);
                PostgresServer postgres = PostgresServer.start();
                PowerDnsServer powerDns = PowerDnsServer.start("pdns.example.");
                SwitchableRelay toPowerDns = new SwitchableRelay(
                        new InetSocketAddress("127.0.0.1", powerDns.api().getPort()));
                SmallFleet started = new SmallFleet(folder, 2, 1, 3, "-Xmx192m");
                PrefixProxy proxy = new PrefixProxy(folder.resolve("proxy"), List.of(started.url(0), started.url(1)));
                Chromium opened = new Chromium(Chromium.Screen.DESKTOP, folder.resolve("browser"))) {
            fleet = started;
            browser = opened;
            console = proxy.url() + "/console/";
            fleet.share(postgres);
            fleet.steerAt(powerDns, URI.create("http://127.0.0.1:" + toPowerDns.port()));
            keycloak.variables().forEach(fleet::variable);
            String password = emergencyAccount();
            start();
            fleet.watch();

            singleSignOn();
            pageWithoutData();
            update();

            keycloak.kill();
            toPowerDns.disconnect();
            fleet.vantages().forEach(vantage -> vantage.seesFailing("edge-a"));
            browser.click("Now");
            browser.sees("the DNS provider still answers the old records", "the newest plan and answers edge-a 50 %");
            fleet.await(
                    "both to have read the failover's report from the store",
                    () -> fleet.get(0, "/v1/drill-runs").contains("real-failover")
                            && fleet.get(1, "/v1/drill-runs").contains("real-failover"));
            postgres.freeze();
            try {
                everyPageIsReadable();
                emergency(password);
            } finally {
                postgres.thaw();
            }
        }
    }

    private String emergencyAccount() throws IOException {
        String printed = fleet.trimtab(0, "emergency-account", "safe");
        Path accounts = Files.write(
                folder.resolve("accounts"),
                printed.lines().filter(line -> line.startsWith("safe ")).toList());
        fleet.variable("TRIMTAB_EMERGENCY_ACCOUNTS_FILE", accounts.toString());
        return printed.replaceFirst("(?s).*Password: (\\S+).*", "$1");
    }

    private void start(String... options) {
        fleet.start(0, options);
        fleet.start(1, options);
        fleet.await(
                "both controllers",
                () -> fleet.json(0, "/readyz").path("ready").asBoolean()
                        && fleet.json(1, "/readyz").path("ready").asBoolean()
                        && (fleet.leads(0) || fleet.leads(1)));
    }

    private void singleSignOn() {
        browser.open(console + "vantages");
        browser.click("Sign in at 127.0.0.1");
        browser.fill("Username or email", "operator");
        browser.fill("Password", Keycloak.PASSWORD);
        browser.press(Keys.ENTER);
        browser.sees("Signed in as sso:operator (operator)", "v0 reports");
        assertThat(browser.url()).isEqualTo(console + "vantages");
    }

    /** A controller sends such a page only for a moment while it stops, so the test supplies it. */
    private void pageWithoutData() {
        browser.script(
                "window.fetch = async () => new Response('<main id=page><p data-connection-lost>empty</main>'); return true");
        browser.sees("Old data, from", "The API does not answer", "v0 reports");
        browser.open(console + "vantages");
    }

    /** One tab shows a live page, and another one waits for a confirmation. The next version has another style sheet. */
    private void update() throws IOException {
        String live = browser.tab();
        browser.newTab();
        browser.open(console + "review?action=freeze&scope=drills&ttl=1h&reason=update");
        browser.sees("Nothing has changed yet");
        String review = browser.tab();
        browser.tab(live);

        fleet.stop(0);
        fleet.stop(1);
        browser.sees("Old data, from", "v0 reports");
        assertThat(browser.script("return new Set([...document.querySelectorAll('main .state, main .hint')]"
                        + ".map(one => getComputedStyle(one).color)).size"))
                .as("all is grey")
                .isEqualTo(1L);
        browser.inspect("old");

        Path next = folder.resolve("next");
        Path style = Path.of("dev", "trimtab", "console", "console.css");
        Files.createDirectories(next.resolve(style).getParent());
        Files.writeString(
                next.resolve(style),
                Files.readString(Path.of("../../console/src/main/resources").resolve(style)) + "body { tab-size: 3; }");
        start("-Xbootclasspath/a:" + next);
        browser.eventually(() -> assertThat(browser.script("return getComputedStyle(document.body).tabSize"))
                .isEqualTo("3"));
        browser.sees("Live,", "Signed in as sso:operator");

        browser.tab(review);
        browser.click("Freeze");
        browser.sees("The freeze was accepted", "sso:operator");
    }

    private void everyPageIsReadable() throws IOException {
        fleet.await("no leader", () -> !fleet.leads(0) && !fleet.leads(1));
        fleet.await(
                "both to miss the store",
                () -> fleet.get(0, "/v1/overview").contains("store-unavailable")
                        && fleet.get(1, "/v1/overview").contains("store-unavailable"));
        for (Map.Entry<String, String> page : PAGES.entrySet()) {
            for (int turn = 0; turn < 2; turn++) {
                browser.open(console + page.getKey());
                assertThat(browser.text()).contains(page.getValue()).doesNotContain("cannot be read now");
            }
        }
        browser.open(console);
        browser.inspect("all-down");
    }

    private void emergency(String password) throws IOException {
        browser.click("Sign out");
        browser.click("Sign in at 127.0.0.1");
        browser.sees("Its use raises an alarm");
        browser.inspect("sign-in-down");
        browser.fill("Account", "safe");
        browser.fill("Password", password);
        browser.fill("Reason", "Keycloak is behind the CDN");
        browser.click("Sign in and raise the alarm");
        browser.sees("Signed in as emergency:safe", "Keycloak is behind the CDN");
    }
}

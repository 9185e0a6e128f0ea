package dev.trimtab.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** The Chromium on the PATH, used as a person uses it: by the words on the page. It reaches only loopback. */
final class Chromium implements AutoCloseable {
    /** {@code make screenshots} takes some of them into the documentation. */
    private static final Path SCREENSHOTS = Path.of("target", "screenshots");

    private static final String AXE = """
            const done = arguments[0];
            axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] }).then(
              result => done(result.violations.flatMap(rule => rule.nodes.map(node => `${rule.id}: ${node.html} ${node.failureSummary}`))),
              failure => done([String(failure)]));
            """;

    enum Screen {
        PHONE(390, 844, "dark"),
        DESKTOP(1440, 900, "light");

        final int width;
        final int height;
        final String colours;

        Screen(int width, int height, String colours) {
            this.width = width;
            this.height = height;
            this.colours = colours;
        }
    }

    private final ChromeDriver driver;
    private final Screen screen;
    private final List<String> faults = new ArrayList<>();

    Chromium(Screen screen, Path folder) {
        this.screen = screen;
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.SEVERE);
        ChromeOptions options = new ChromeOptions()
                .setBinary(onPath("chromium"))
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--hide-scrollbars",
                        "--no-proxy-server",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                        "--user-data-dir=" + folder);
        if (System.getProperty("user.name").equals("root")) {
            // Chromium refuses to start its sandbox as root.
            options.addArguments("--no-sandbox");
        }
        options.setCapability("goog:loggingPrefs", logs);
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(onPath("chromedriver"))
                        .withTimeout(Duration.ofMinutes(2))
                        .build(),
                options);
        driver.manage().timeouts().scriptTimeout(Duration.ofMinutes(2));
        driver.executeCdpCommand(
                "Browser.grantPermissions",
                Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
        size(screen.width, screen.height);
        colours(screen.colours);
    }

    private static File onPath(String program) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> new File(folder, program))
                .filter(File::canExecute)
                .findFirst()
                .orElseThrow(() -> new AssertionError(
                        program + " is not on the PATH; run script/install-test-servers chromium chromium-driver"));
    }

    private void size(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    private void colours(String scheme) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    void open(String url) {
        driver.get(url);
    }

    String tab() {
        return driver.getWindowHandle();
    }

    void tab(String handle) {
        driver.switchTo().window(handle);
    }

    void newTab() {
        driver.switchTo().newWindow(WindowType.TAB);
        size(screen.width, screen.height);
    }

    String url() {
        return Objects.requireNonNull(driver.getCurrentUrl());
    }

    Object script(String code) {
        return driver.executeScript(code);
    }

    /** The visible text, with single spaces. */
    String text() {
        return String.valueOf(script("return document.body.innerText")).replaceAll("[\\s\\h]+", " ");
    }

    /** Waits until the page shows these texts. It is not loaded again for that. */
    void sees(String... texts) {
        eventually(() -> assertThat(text()).contains(texts));
    }

    void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .untilAsserted(assertion);
    }

    /** Clicks the first link, button or summary whose text begins with these words. */
    void click(String words) {
        eventually(() -> {
            List<WebElement> found = driver.findElements(By.xpath(
                    "(//a|//button[not(@disabled)]|//summary)[starts-with(normalize-space(), '" + words + "')]"));
            assertThat(found)
                    .as("%s in: %s", words, found.isEmpty() ? text() : "")
                    .isNotEmpty();
            found.getFirst().click();
        });
    }

    /** Enters a value into the field with this label, or selects the option that begins with it. */
    void fill(String label, String value) {
        eventually(() -> {
            WebElement field = driver.findElement(By.xpath("//*[@id=//label[normalize-space()='" + label + "']/@for]"));
            if (field.getTagName().equals("select")) {
                field.findElement(By.xpath("option[starts-with(., '" + value + "')]"))
                        .click();
            } else {
                field.clear();
                field.sendKeys(value);
            }
        });
    }

    /** Presses keys wherever the focus is. */
    void press(CharSequence... keys) {
        driver.switchTo().activeElement().sendKeys(keys);
    }

    String focused() {
        return driver.switchTo().activeElement().getText();
    }

    String clipboard() {
        return String.valueOf(driver.executeAsyncScript("navigator.clipboard.readText().then(arguments[0])"));
    }

    /**
     * Saves a screenshot, and checks the page: WCAG 2.2 AA by axe, no sideways scrolling at a width of 320 pixels, which is a zoom
     * of 400 % on a desktop, no error of a script, and nothing that the content security policy has blocked.
     */
    void inspect(String name) throws IOException {
        Files.createDirectories(SCREENSHOTS);
        String file = name + "-" + screen.name().toLowerCase(Locale.ROOT);
        script("scrollTo(0, 0)");
        Files.write(SCREENSHOTS.resolve(file + ".png"), driver.getScreenshotAs(OutputType.BYTES));
        List<Object> findings = new ArrayList<>();
        if (!Boolean.TRUE.equals(script("return 'axe' in window"))) {
            try (InputStream axe = Objects.requireNonNull(Chromium.class.getResourceAsStream("/axe.min.js"))) {
                script(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        findings.addAll((List<?>) Objects.requireNonNull(driver.executeAsyncScript(AXE)));
        size(320, screen.height);
        if (Boolean.TRUE.equals(script("return document.documentElement.scrollWidth > 320"))) {
            findings.add("it scrolls sideways");
        }
        size(screen.width, screen.height);
        driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                // Tests stop controllers and send wrong input on purpose.
                .filter(message -> !message.contains("Failed to load resource"))
                .forEach(findings::add);
        findings.forEach(finding -> faults.add(file + ": " + finding));
    }

    /** Fails for everything that {@link #inspect} has found. */
    @Override
    public void close() {
        driver.quit();
        assertThat(faults).isEmpty();
    }
}

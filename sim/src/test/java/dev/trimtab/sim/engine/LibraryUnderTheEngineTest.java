package dev.trimtab.sim.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.sim.replay.Expectations;
import dev.trimtab.sim.replay.References;
import dev.trimtab.sim.replay.Replays;
import dev.trimtab.sim.replay.Script;
import dev.trimtab.sim.replay.ScriptReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs every script of the library with the product's defaults. No setting is tuned for a script. */
class LibraryUnderTheEngineTest {
    /**
     * In this script users who return to cold caches load the origin just before the next CDN fails, which the oracle
     * does not plan for.
     */
    private static final String RETURN_TOO_SOON = "two-cdns-one-after-another";

    /**
     * One script of each kind: a CDN fails, a part of one fails, the cloud provider fails, the DNS provider's API
     * fails, and a probe gives false results.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "aws-2025-10-20",
                "cloudflare-api-2023-11-02",
                "fastly-2021-06-08",
                "partial-region-brownout",
                "route53-healthcheck-liar"
            })
    @Tag("slow")
    void every_expectation_passes_under_the_defaults(String id) {
        replay(id);
    }

    /** {@code make sim} runs {@code nothing-happens-30d}, because a month takes too long for a test. */
    @ParameterizedTest
    @Tag("decisions")
    @ValueSource(
            strings = {
                "akamai-edgedns-2021-07-22",
                "azure-front-door-2025-10-29",
                "both-edges-at-once",
                "bunny-2021-06-22",
                "changes-spent-then-a-cdn-dies",
                "closed-origin-and-a-sorry-page",
                "cloudflare-2022-10-25",
                "cloudflare-2025-06-12",
                "cloudflare-2025-11-18",
                "cloudflare-2025-12-05",
                "cloudfront-nxdomain",
                "drained-then-the-other-cdn-dies",
                "gclb-2021-11-16",
                "le-root-2021-09-30",
                "level3-2020-08-30",
                "two-cdns-in-turns",
                "two-cdns-one-after-another"
            })
    void every_other_script_passes_under_the_defaults(String id) {
        replay(id);
    }

    private static void replay(String id) {
        Script script = script(id);
        Replays.Result engine = Replays.run(script, Optional.empty(), EnginePolicy.under(EngineSettings.DEFAULT));

        assertThat(engine.expectations().stream()
                        .filter(one -> one.outcome() != Expectations.Outcome.PASS)
                        .map(Object::toString)
                        .toList())
                .isEmpty();
        assertThat(engine.score().invariantBrokenMinutes()).isZero();
        assertThat(engine.score().peakOriginLoadRatio()).isLessThanOrEqualTo(1);
        if (!id.equals(RETURN_TOO_SOON)) {
            Replays.Result oracle = Replays.run(script, Optional.empty(), References.ORACLE);
            assertThat(oracle.score().badUserMinutes())
                    .as("the oracle is at least as good")
                    .isLessThanOrEqualTo(engine.score().badUserMinutes() + 0.05);
        }
        if (MOVING.contains(id)) {
            Replays.Result naive = Replays.run(script, Optional.empty(), References.NAIVE);
            assertThat(engine.score().badUserMinutes())
                    .isLessThanOrEqualTo(1.05 * naive.score().badUserMinutes());
            assertThat(naive.passed())
                    .as("the naive policy passes, so the script proves nothing")
                    .isFalse();
        } else if (STAYING.contains(id)) {
            assertThat(engine.score().dnsWrites()).isZero();
        }
    }

    private static final List<String> MOVING = List.of(
            "akamai-edgedns-2021-07-22",
            "azure-front-door-2025-10-29",
            "bunny-2021-06-22",
            "cloudflare-2022-10-25",
            "cloudflare-2025-11-18",
            "cloudflare-2025-12-05",
            "cloudfront-nxdomain",
            "fastly-2021-06-08",
            "gclb-2021-11-16",
            "partial-region-brownout",
            "two-cdns-one-after-another");

    private static final List<String> STAYING = List.of(
            "both-edges-at-once",
            "cloudflare-2025-06-12",
            "cloudflare-api-2023-11-02",
            "le-root-2021-09-30",
            "level3-2020-08-30",
            "route53-healthcheck-liar");

    private static Script script(String id) {
        try (InputStream in = Objects.requireNonNull(
                LibraryUnderTheEngineTest.class.getResourceAsStream("/dev/trimtab/sim/incidents/" + id + ".yaml"),
                id)) {
            ScriptReader.Outcome read = ScriptReader.read(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            assertThat(read).isInstanceOf(ScriptReader.Read.class);
            return ((ScriptReader.Read) read).script();
        } catch (IOException broken) {
            throw new AssertionError(id, broken);
        }
    }
}

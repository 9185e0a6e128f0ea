package dev.trimtab.core.plan;

import static dev.trimtab.core.plan.PlanBench.A;
import static dev.trimtab.core.plan.PlanBench.B;
import static dev.trimtab.core.plan.PlanBench.ORIGIN;
import static dev.trimtab.core.plan.PlanBench.SORRY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.builder.Specs;
import dev.trimtab.core.health.Verdict.State;
import dev.trimtab.core.name.CdnId;
import dev.trimtab.core.name.RegionId;
import dev.trimtab.core.name.Shares;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Several regions get one answer, so targets are compared by their errors for all of these users. */
class SharedAnswerTest {
    private static final Duration MOMENT = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(10);

    private final PlanBench bench = new PlanBench();

    @Test
    void users_do_not_leave_an_outage_in_a_small_region_for_more_errors_elsewhere() {
        startWithoutOrigin();
        bench.downFor(A, 0.1);
        worksExceptFor(B, 0.2);

        bench.after(LONG);

        assertThat(bench.share(A)).isEqualTo(7_000);
        assertThat(bench.because).contains("20 % of all requests fail at b, 10 % of all requests fail at a");
    }

    @Test
    void users_of_a_dead_cdn_wait_one_ttl_for_a_cdn_that_is_down_for_some() {
        assertThat(secondsOnDeadCdn(0.3)).isEqualTo(30);
    }

    @Test
    void a_long_ttl_makes_them_wait_two_minutes_at_most() {
        bench.name.ttl(Duration.ofHours(1));

        assertThat(secondsOnDeadCdn(0.3)).isEqualTo(120);
    }

    @Test
    void they_wait_two_minutes_if_it_is_down_for_most() {
        assertThat(secondsOnDeadCdn(0.7)).isEqualTo(120);
    }

    @Test
    void nobody_gets_the_sorry_page_while_other_regions_are_served() {
        bench.sorryPage(State.UNKNOWN);
        startWithoutOrigin();
        bench.downFor(A, 0.3);
        bench.downFor(B, 0.3);

        bench.after(LONG);

        assertThat(bench.share(SORRY)).isZero();
    }

    @Test
    void drained_users_go_to_a_cdn_that_is_down_for_fewer_of_them() {
        startWithoutOrigin();
        bench.downFor(A, 0.6);
        bench.downFor(B, 0.3);
        bench.drain(A);

        bench.after(MOMENT);

        assertThat(bench.share(B)).isEqualTo(Shares.WHOLE);
    }

    @Test
    void users_return_only_when_the_cdn_works_in_all_regions() {
        startWithoutOrigin();
        worksExceptFor(B, 0);
        bench.downFor(A, 1);
        bench.after(MOMENT);

        worksExceptFor(A, 0.1);
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isZero();
        assertThat(bench.because).contains("it is down for 10 % of the users who get this answer");

        worksExceptFor(A, 0);
        bench.after(Duration.ofHours(1));
        assertThat(bench.share(A)).isEqualTo(7_000);
    }

    @Test
    void a_small_origin_keeps_its_room_for_the_misses_of_a_cold_cdn_that_is_down_for_some() {
        bench.edge(B, 0);
        bench.cdn(Specs.edge(B).hitRatios(0.95, 0.4));
        bench.round();
        bench.after(LONG);
        worksExceptFor(ORIGIN, 0);
        bench.downFor(B, 0.3);
        bench.downFor(A, 1);

        bench.after(LONG);

        assertThat(bench.share(B)).isGreaterThan(5_000);
        assertThat(bench.share(A)).isZero();
    }

    private long secondsOnDeadCdn(double downAtOther) {
        startWithoutOrigin();
        bench.downFor(B, downAtOther);
        bench.after(LONG);
        assertThat(bench.share(A)).isEqualTo(Shares.WHOLE);

        bench.downFor(A, 1);
        long seconds = 0;
        while (bench.share(A) > 0 && seconds < LONG.toSeconds()) {
            bench.after(MOMENT);
            seconds += MOMENT.toSeconds();
        }
        return seconds;
    }

    private void startWithoutOrigin() {
        bench.cdns.remove(ORIGIN);
        bench.verdicts.get(RegionId.DEFAULT).remove(ORIGIN);
        bench.round();
    }

    /** HEALTHY by the agents that decide, and down for this part of the users. */
    private void worksExceptFor(CdnId cdn, double users) {
        bench.says(cdn, State.HEALTHY, 0);
        bench.affects(cdn, users);
    }
}

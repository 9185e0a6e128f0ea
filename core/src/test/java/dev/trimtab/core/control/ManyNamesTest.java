package dev.trimtab.core.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.spec.Fact;
import dev.trimtab.core.spec.SafetyRuleSpec;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The change of one name depends on the others. */
class ManyNamesTest extends ManyNames {
    @Test
    @Tag("decisions")
    void a_failure_of_few_names_delays_most_of_their_failovers_for_a_minute() {
        run(Duration.ofSeconds(10));
        failing = 8;
        run(Duration.ofSeconds(20));

        assertThat(left()).isEqualTo(3);
        assertThat(heldBy("names-at-once")).isEqualTo(5);

        run(Duration.ofSeconds(38));
        assertThat(left()).isEqualTo(3);
        run(Duration.ofSeconds(4));
        assertThat(left()).as("60 s after the verdict").isEqualTo(8);
    }

    @Test
    void all_names_leave_a_cdn_within_two_seconds_when_it_fails_for_all() {
        run(Duration.ofSeconds(10));
        failing = NAMES;
        run(Duration.ofSeconds(2));

        assertThat(left()).isEqualTo(NAMES);
        assertThat(names().stream()
                        .map(name -> view(name).publication().orElseThrow().at())
                        .distinct())
                .as("in one round, so that no name is reported as held")
                .hasSize(1);
    }

    /**
     * The probe of edge-a is wrong for one name after the other. Edge-b then fails under the load of the moved users.
     */
    @Test
    @Tag("decisions")
    void a_failover_that_overloads_its_destination_stops_and_is_reversed() {
        carriesNames = NAMES / 2;
        run(Duration.ofSeconds(10));
        failing = NAMES / 2 + 1;
        run(Duration.ofSeconds(10));
        assertThat(left()).isEqualTo(failing);

        failing = NAMES;
        run(Duration.ofMinutes(10));
        assertThat(left()).as("no further name follows").isEqualTo(NAMES / 2 + 1);

        failing = 0;
        run(Duration.ofSeconds(15));
        assertThat(left()).as("long before the hold-down is over").isZero();
        run(Duration.ofMinutes(10));
        assertThat(left()).as("no users are moved away again").isZero();
    }

    @Test
    @Tag("decisions")
    void each_failover_between_two_alternately_failing_cdns_counts_for_the_hourly_limit() {
        run(Duration.ofSeconds(10));
        failing = NAMES;
        run(Duration.ofSeconds(10));
        failing = 0;
        run(Duration.ofSeconds(15));
        carriesNames = 0;
        run(Duration.ofSeconds(15));
        assertThat(left()).as("edge-b has failed").isZero();
        carriesNames = NAMES;
        run(Duration.ofSeconds(15));
        failing = NAMES;
        run(Duration.ofSeconds(15));

        assertThat(left()).isEqualTo(NAMES);
        assertThat(view(names().getFirst()).changes())
                .as("the first plan and three failovers")
                .hasSize(4);
    }

    @Test
    @Tag("slow")
    void a_configured_rule_with_a_duration_delays_writes() {
        own.add(new SafetyRuleSpec(
                "see-well",
                Fact.NETWORKS_REPORTING,
                Optional.empty(),
                SafetyRuleSpec.Bound.AT_LEAST,
                3,
                Duration.ofSeconds(30)));
        run(Duration.ofSeconds(20));
        assertThat(provider.applied()).isEmpty();
        assertThat(heldBy("see-well")).isEqualTo(NAMES);

        run(Duration.ofSeconds(30));
        assertThat(provider.applied()).hasSize(NAMES);
    }

    @Test
    @Tag("slow")
    void failovers_that_wait_in_the_queue_are_withdrawn_when_the_outage_ends() {
        run(Duration.ofSeconds(10));
        lanes.providerIsSlow = true;
        failing = NAMES;
        run(Duration.ofSeconds(10));
        assertThat(left()).isEqualTo(NAMES);
        failing = 0;
        run(Duration.ofSeconds(130));

        lanes.providerIsSlow = false;
        run(Duration.ofSeconds(2));

        assertThat(left()).isZero();
        assertThat(provider.applied())
                .allSatisfy(set -> assertThat(set.shares().of(World.A)).isEqualTo(5_000));
    }

    @Test
    void failovers_that_wait_in_the_queue_are_written_despite_a_short_recovery() {
        run(Duration.ofSeconds(10));
        lanes.providerIsSlow = true;
        failing = NAMES;
        run(Duration.ofSeconds(10));
        failing = 0;
        run(Duration.ofSeconds(10));

        lanes.providerIsSlow = false;
        run(Duration.ofSeconds(2));

        assertThat(provider.applied())
                .hasSize(2 * NAMES)
                .filteredOn(set -> set.shares().of(World.A) == 0)
                .hasSize(NAMES);
    }
}

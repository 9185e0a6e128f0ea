package dev.trimtab.provider.route53;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.port.Priority;
import dev.trimtab.provider.adapter.CallBudget;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ChangeBudgetTest {
    private final AtomicLong nanos = new AtomicLong();
    private final ChangeBudget budget = new ChangeBudget(100, nanos::get);

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void failovers_may_use_the_changes_that_returns_leave() {
        assertThat(budget.free(Priority.FAILOVER)).isEqualTo(1_400);
        assertThat(budget.free(Priority.ORDINARY)).isEqualTo(1_000);

        budget.spend(1_300);

        assertThat(budget.free(Priority.FAILOVER)).isEqualTo(100);
        assertThat(budget.free(Priority.ORDINARY)).isZero();
        assertThat(budget.wait(300, Priority.FAILOVER)).isEqualTo(Duration.ofSeconds(2));
        pass(Duration.ofSeconds(2));
        assertThat(budget.wait(300, Priority.FAILOVER)).isZero();
        pass(Duration.ofHours(1));
        assertThat(budget.free(Priority.FAILOVER)).isEqualTo(1_400);
    }

    @Test
    void a_refused_large_batch_makes_the_next_one_smaller() {
        budget.refused(50);
        assertThat(budget.free(Priority.FAILOVER)).isEqualTo(1_400);

        budget.refused(1_000);
        assertThat(budget.free(Priority.FAILOVER)).isEqualTo(500);
    }

    @Test
    void a_higher_rate_leaves_as_many_changes_as_before() {
        budget.spend(1_000);

        budget.resize(1_400, 400, Duration.ofMillis(1));

        assertThat(budget.free(Priority.FAILOVER)).isEqualTo(400);
        pass(Duration.ofMillis(100));
        assertThat(budget.free(Priority.FAILOVER)).isEqualTo(500);
    }

    @Test
    void zones_of_one_account_share_their_changes() {
        CallBudget account = new CallBudget(8);

        ChangeBudget.of(account, 1).spend(1_400);

        assertThat(ChangeBudget.of(account, 1).free(Priority.ORDINARY)).isZero();
        assertThat(ChangeBudget.of(new CallBudget(8), 1).free(Priority.ORDINARY))
                .isEqualTo(1_000);
    }
}

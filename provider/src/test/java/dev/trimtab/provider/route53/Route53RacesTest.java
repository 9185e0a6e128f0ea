package dev.trimtab.provider.route53;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.name.SteeredName;
import dev.trimtab.core.records.Change;
import dev.trimtab.core.records.WriteResult;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two concurrent writers, and races with many names. */
class Route53RacesTest extends Route53TestCase {
    @Test
    void the_slower_of_two_writers_gets_a_conflict_and_writes_of_other_names_do_not_interfere() {
        try (Route53Provider rival = Route53Adapters.provider(vertx, service.endpoint(), keyFile)) {
            write(set(OTHER, 1, 10_000));
            Change late = planned(provider, set(NAME, 1, 10_000));

            assertThat(rival.apply(planned(rival, set(NAME, 2, 0, 10_000)), LONG))
                    .isEqualTo(new WriteResult.Accepted());

            assertThat(provider.apply(late, LONG)).isInstanceOf(WriteResult.Conflict.class);

            assertThat(read(provider, NAME).mark())
                    .contains(set(NAME, 2, 10_000).mark());
            Change mine = planned(provider, set(OTHER, 3, 5_000, 5_000));
            assertThat(rival.apply(planned(rival, set(NAME, 4, 10_000)), LONG)).isEqualTo(new WriteResult.Accepted());
            assertThat(provider.apply(mine, LONG)).as("only a neighbour moved").isEqualTo(new WriteResult.Accepted());
            assertThat(read(provider, OTHER).holds(mine.wanted())).isTrue();
        }
    }

    @Test
    @Tag("slow")
    void the_older_generation_never_wins_in_two_hundred_races() throws Exception {
        try (Route53Provider rival = Route53Adapters.provider(vertx, service.endpoint(), keyFile);
                ExecutorService both = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 200; i++) {
                SteeredName name = SteeredName.of("r" + i + "." + Route53Adapters.ZONE);
                if (i % 2 == 0) {
                    write(set(name, 1, 10_000));
                }
                Change older = planned(provider, set(name, 2, 6_000, 4_000));
                Change newer = planned(rival, set(name, 3, 3_000, 7_000));
                List<Callable<WriteResult>> race =
                        List.of(() -> provider.apply(older, LONG), () -> rival.apply(newer, LONG));
                List<Future<WriteResult>> results = both.invokeAll(race);
                long won = 0;
                for (Future<WriteResult> result : results) {
                    assertThat(result.get()).isInstanceOfAny(WriteResult.Accepted.class, WriteResult.Conflict.class);
                    won += result.get() instanceof WriteResult.Accepted ? 1 : 0;
                }
                assertThat(won)
                        .as("race %d: %s", i, service.zone().look(name.value()))
                        .isEqualTo(1);
            }
        }
    }

    @Test
    void a_deleted_zone_mark_is_created_again() {
        write(set(NAME, 1, 10_000));
        service.zone().remove("_trimtab." + Route53Adapters.ZONE);

        assertThat(write(set(NAME, 2, 0, 10_000))).isEqualTo(new WriteResult.Accepted());
        assertThat(service.zone().look("_trimtab." + Route53Adapters.ZONE)).contains("trimtab v=1 batch=");
    }
}

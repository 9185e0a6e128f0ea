package dev.trimtab.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.control.ManyNames;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The message about names that do not follow others to a CDN that failed under their users. */
class OverloadedDestinationTest extends ManyNames {
    @Test
    @Tag("decisions")
    void the_message_names_the_overloaded_cdn_and_the_command_that_returns_users() {
        carriesNames = NAMES / 2;
        run(Duration.ofSeconds(10));
        failing = NAMES / 2 + 1;
        run(Duration.ofSeconds(10));
        failing = NAMES;
        run(Duration.ofMinutes(10));

        assertThat(RoundProblems.blocked(loop.orElseThrow().view().orElseThrow()))
                .anySatisfy(blocked -> {
                    assertThat(blocked.pages()).isTrue();
                    assertThat(blocked.sentence())
                            .contains("edge-b failed after taking the users of edge-a")
                            .contains("trimtab pin n00.steer.example.com edge-a=100");
                });
    }
}

package dev.trimtab.controller.signin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.controller.signin.SignInMarks.Mark;
import dev.trimtab.file.SmallFile;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SignInMarksTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void marks_count_while_the_disk_hangs_and_are_all_stored_afterwards(@TempDir Path folder) {
        Path file = folder.resolve("sign-ins.json");
        CompletableFuture<Boolean> recovered = new CompletableFuture<>();
        SignInMarks.Disk hanging = (path, content) -> {
            recovered.join();
            SmallFile.write(path, content);
        };
        try (SignInMarks marks = new SignInMarks(file, hanging, CLOCK, mark -> {})) {
            for (int i = 0; i < 5; i++) {
                marks.add(List.of(new Mark(SignInMarks.SIGNED_OUT, "session-" + i, "anna", 60, "")));
            }
            assertThat(marks.of(SignInMarks.SIGNED_OUT)).hasSize(5);
            recovered.complete(true);
        }
        try (SignInMarks restarted = new SignInMarks(file, SmallFile::write, CLOCK, mark -> {})) {
            assertThat(restarted.of(SignInMarks.SIGNED_OUT)).hasSize(5);
        }
    }
}

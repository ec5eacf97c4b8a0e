package io.moorage.cli.workload.prepare;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentLocksTest {
    private static final Instant START = Instant.parse("2026-01-05T10:00:00Z");

    @TempDir
    private Path home;

    @Test
    void shouldKeepALockForItsInputsForADay() {
        var directory = home.resolve("locks");
        new RecentLocks(directory, START).put("flask", "flask 3");
        var soon = new RecentLocks(directory, START.plusSeconds(60));
        var late = new RecentLocks(directory, START.plus(RecentLocks.KEPT_FOR));

        assertThat(soon.find("flask")).contains("flask 3");
        assertThat(soon.find("django")).isEmpty();
        assertThat(late.find("flask")).isEmpty();

        late.put("django", "django 5");

        assertThat(directory.toFile().list()).hasSize(1);
    }
}

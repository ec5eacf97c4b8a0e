package io.moorage.master.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupHealthTest {
    private long nanos;
    private final BackupHealth health = new BackupHealth(() -> Duration.ofHours(1), () -> nanos);

    @Test
    void shouldReportABackupThatStaysDue() {
        health.due();
        nanos += BackupHealth.LATE.toNanos() - 1;
        health.due();
        assertThat(health.problem()).isEmpty();
        nanos++;
        assertThat(health.problem().orElseThrow()).contains("late");
        health.succeeded(List.of());
        assertThat(health.problem()).isEmpty();
    }

    @Test
    void shouldRetryAFailureLongBeforeTheNextInterval() {
        health.failed("down");
        assertThat(health.mayAttempt()).isFalse();
        nanos += BackupHealth.RETRY.toNanos();
        assertThat(health.mayAttempt()).isTrue();
        assertThat(health.problem()).contains("down");
    }
}

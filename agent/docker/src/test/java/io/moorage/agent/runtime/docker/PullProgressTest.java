package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PullProgressTest {
    private final AtomicLong clock = new AtomicLong();
    private final AtomicLong anyPull = new AtomicLong();
    private final PullProgress pull = new PullProgress(clock::get, anyPull);

    @Test
    void shouldNeverStallWhileBytesArriveOrAreExtracted() {
        for (var status : new String[] {"Downloading", "Extracting"}) {
            for (long megabytes = 1; megabytes <= 100; megabytes++) {
                passMinute();
                pull.record("layer", status, megabytes << 20, 100L << 20);
                assertThat(pull.stalledFor()).isZero();
            }
        }
        assertThat(pull.describe()).isEqualTo("100 of 100 MiB");
    }

    @Test
    void shouldNotCountRepetitionsAndRetries() {
        pull.record("layer", "Downloading", 5, 100);
        passMinute();
        pull.record("layer", "Downloading", 5, 100);
        pull.record("layer", "Retrying in 3 seconds", 0, 0);

        assertThat(pull.stalledFor()).hasMinutes(1);
    }

    @Test
    void shouldWaitInTheEnginesQueueOnlyWhileAnotherPullAdvances() {
        var other = new PullProgress(clock::get, anyPull);
        var stuck = new PullProgress(clock::get, anyPull);
        pull.record("queued", "Waiting", 0, 0);
        stuck.record("stuck", "Downloading", 1, 100);

        passMinute();
        other.record("large", "Downloading", 1, 100);
        assertThat(pull.stalledFor()).isZero();
        assertThat(stuck.stalledFor()).hasMinutes(1);

        passMinute();
        assertThat(pull.stalledFor()).hasMinutes(1);
    }

    private void passMinute() {
        clock.addAndGet(Duration.ofMinutes(1).toNanos());
    }
}

package io.moorage.master.usage.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.master.usage.UsageFixture;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UsageRecorderTest {
    private long now = 4_000;
    private final UsageFixture cluster = new UsageFixture();
    private final UsageRecorder recorder = new UsageRecorder(() -> Instant.ofEpochMilli(now));

    @BeforeEach
    void lead() {
        recorder.released(cluster.launch("t", "job", Resources.of(1, 32, 0)));
    }

    @Test
    void shouldCutAtIntervalsAndRecordOnlyWhileLeading() {
        now = 23_000;
        recorder.ended();
        now = 48_000;
        recorder.released(cluster.turn());
        now = 51_000;

        assertThat(cpuSeconds()).containsExactly(6.0, 10.0, 3.0, 2.0);
    }

    @Test
    void shouldCountPostponedTurnsFromTheirOwnTimes() {
        recorder.postponeWhile(() -> true);
        now = 7_000;
        recorder.released(cluster.launch("u", "job", Resources.of(2, 32, 0)));
        now = 12_000;
        recorder.released(cluster.launch("v", "job", Resources.of(4, 32, 0)));
        now = 13_000;
        recorder.ended();

        assertThat(cpuSeconds()).containsExactly(6.0 + 2 * 3, 3.0 + 2 * 3 + 4);
    }

    @Test
    void shouldSkipASuspensionAndNotRepeatTimeWhenTheClockGoesBack() {
        now = 605_000;
        assertThat(cpuSeconds()).isEmpty();
        now = 590_000;
        assertThat(cpuSeconds()).isEmpty();
        now = 611_000;
        assertThat(cpuSeconds()).containsExactly(5.0);
    }

    @Test
    void shouldResumeAtTheTrueTimeAfterTheClockWasADayAhead() {
        now = 86_404_000;
        recorder.drain();
        now = 24_000;
        recorder.drain();
        now = 41_000;

        assertThat(cpuSeconds()).containsExactly(6.0, 10.0);
    }

    @Test
    void shouldLimitTheBlocksThatWaitForTheDisk() {
        while (now < 500_000) {
            now += 10_000;
            recorder.released(cluster.turn());
        }

        assertThat(recorder.drain()).hasSize(UsageRecorder.PENDING_MAX);
    }

    private List<Double> cpuSeconds() {
        return recorder.drain().stream()
                .flatMap(block -> block.sums().workloads().values().stream())
                .map(usage -> usage.allocated().cpus())
                .toList();
    }
}

package io.moorage.workload.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.Start;
import io.moorage.workload.launch.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ClockCorrectionTest {
    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);
    private static final List<StoredTime> TIMES = List.of(new StoredTime("t:", "/at", json -> Duration.ofMinutes(1)));

    private final ClockCorrection correction = new ClockCorrection();

    @Test
    void shouldLimitFutureTimesAndLeaveEverythingElse() {
        var stored = new TreeMap<>(Map.of(
                "t:far",
                at(NOW.plus(DAY)),
                "t:near",
                at(NOW.plusSeconds(30)),
                "other",
                at(NOW.plus(DAY)),
                "t:broken",
                Blob.utf8("{9999999999999,")));

        var corrected = correction.correct(start(stored), TIMES);

        stored.put("t:far", at(NOW.plusSeconds(60)));
        assertThat(corrected).isEqualTo(stored);
        assertThat(correction.warning(NOW)).isPresent();
    }

    @Test
    void shouldStoreShiftedTimesWithoutOverwritingLaterChanges() {
        var old = at(NOW.minus(DAY));
        correction.correct(start(Map.of("t:a", old, "t:b", old)).withClockStep(DAY), TIMES);
        var delete = new SchedulerCall.Delete("t:a");

        assertThat(correction.addWrites(Batch.of(delete), NOW).calls())
                .containsExactly(delete, new SchedulerCall.Put("t:b", at(NOW)));
        assertThat(correction.addWrites(Batch.NOTHING, NOW).calls()).isEmpty();
    }

    @Test
    void shouldCorrectTimesThatAreStoredAsText() {
        var stored = Map.of(
                "t:far",
                text(NOW.plus(DAY)),
                "t:past",
                text(NOW.minus(DAY)),
                "t:never",
                text(Instant.MAX),
                "t:word",
                text("2999-soon-T, or later"));

        var limited = correction.correct(start(stored), TIMES);
        var shifted = new ClockCorrection().correct(start(stored).withClockStep(DAY.negated()), TIMES);

        var expected = new TreeMap<>(stored);
        expected.put("t:far", text(NOW.plusSeconds(60)));
        assertThat(limited).isEqualTo(expected);
        expected.put("t:far", text(NOW));
        expected.put("t:past", text(NOW.minus(DAY).minus(DAY)));
        assertThat(shifted).isEqualTo(expected);
    }

    private static Blob text(Object time) {
        return Blob.utf8("{\"at\":\"%s\"}".formatted(time));
    }

    @Test
    void shouldSpreadManyWritesOverTurns() {
        var stored = new TreeMap<String, Blob>();
        for (int i = 0; i < 15_000; i++) {
            stored.put("t:" + i, at(NOW.plus(DAY)));
        }
        correction.correct(start(stored), TIMES);

        var first = correction.addWrites(Batch.NOTHING, NOW).calls();

        assertThat(first).endsWith(new SchedulerCall.SetTimer(ClockCorrection.TIMER, NOW));
        assertThat(correction.addWrites(Batch.NOTHING, NOW).calls()).hasSize(15_000 - (first.size() - 1));
    }

    @Test
    void shouldNotWaitForABackoffThatBeganInTheFuture() {
        assertThat(new Backoff(Duration.ofMinutes(1), NOW.plus(DAY), 1).due(NOW))
                .isTrue();
        assertThat(new Backoff(Duration.ofMinutes(1), NOW.plusSeconds(60), 1).due(NOW))
                .isFalse();
    }

    private static Blob at(Instant time) {
        return Blob.utf8("{\"at\":%d}".formatted(time.toEpochMilli()));
    }

    private static Start start(Map<String, Blob> stored) {
        return new Start(
                new Incarnation(new Epoch(new ClusterId("test"), 1), 2), new TreeMap<>(stored), NOW, 0, Map.of());
    }
}

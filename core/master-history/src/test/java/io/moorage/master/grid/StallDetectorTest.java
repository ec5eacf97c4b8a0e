package io.moorage.master.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private static final long LIMIT = StallDetector.CHECKS_MIN;

    private final StallDetector detector = new StallDetector();

    @Test
    void shouldWaitTwiceAsLongAfterEachStallUntilTheCopyCatchesUp() {
        assertThat(stalls(check -> detector.stalled(true, 0))).containsExactly(LIMIT, 3 * LIMIT);
        assertThat(detector.stalled(false, 0)).isFalse();
        assertThat(stalls(check -> detector.stalled(true, 0))).containsExactly(LIMIT, 3 * LIMIT);
    }

    @Test
    void shouldAcceptAnIdleLeaderAndASlowCopy() {
        assertThat(stalls(check -> detector.stalled(false, 0))).isEmpty();
        assertThat(stalls(check -> detector.stalled(true, check / 100))).isEmpty();
    }

    private static long[] stalls(LongPredicate check) {
        return LongStream.rangeClosed(1, 4 * LIMIT).filter(check).toArray();
    }
}

package io.moorage.api.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffPolicyTest {
    private static final BackoffPolicy POLICY = BackoffPolicy.doubling(Duration.ofSeconds(1), Duration.ofSeconds(5));

    @Test
    void shouldDoubleUpToTheMaximum() {
        assertThat(Stream.iterate(POLICY.first(), POLICY::after).limit(5).map(Duration::toSeconds))
                .containsExactly(1L, 2L, 4L, 5L, 5L);
        assertThat(Stream.of(Integer.MIN_VALUE, 1, 2, 3, 4, 65, Integer.MAX_VALUE)
                        .map(failures -> POLICY.delay(failures).toSeconds()))
                .containsExactly(1L, 1L, 2L, 4L, 5L, 5L, 5L);
    }

    @Test
    void shouldSpreadADelayOverItsSecondHalfAlsoAtTheMaximum() {
        assertThat(Stream.of(0.0, 0.5, 1.0)
                        .map(random -> POLICY.delay(9, random).toMillis()))
                .containsExactly(2500L, 3750L, 5000L);
    }
}

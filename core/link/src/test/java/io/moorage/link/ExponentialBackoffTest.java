package io.moorage.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExponentialBackoffTest {
    @Test
    void shouldDoubleUpToTheMaximum() {
        var backoff = new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

        assertThat(Stream.iterate(backoff.first(), backoff::after).limit(5).map(Duration::toSeconds))
                .containsExactly(1L, 2L, 4L, 5L, 5L);
    }
}

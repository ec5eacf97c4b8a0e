package io.moorage.plugin.ec2;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaunchPaceTest {
    @Test
    void shouldSpaceLaunchesAfterABurstInEachRegion() {
        var pace = new LaunchPace();

        assertThat(IntStream.range(0, 6).mapToObj(i -> pace.reserve("a", -5).toMillis()))
                .containsExactly(0L, 0L, 0L, 0L, 650L, 1300L);
        assertThat(pace.reserve("b", 0)).isZero();
        assertThat(pace.reserve("a", Duration.ofSeconds(2).toNanos())).isZero();
    }
}

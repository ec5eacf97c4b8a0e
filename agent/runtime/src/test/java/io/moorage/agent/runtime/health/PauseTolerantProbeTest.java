package io.moorage.agent.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseTolerantProbeTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the task hangs, 2000, 0, 9, 1, false",
        "the task fails at once after a pause, 0, 1000, 9, 1, false",
        "the agent was paused once, 0, 5000, 1, 2, true",
        "the task hangs and the agent stays starved, 500, 1500, 9, 3, false"
    })
    void shouldRepeatOnlyATimeoutDuringAPauseOfTheAgent(
            String situation, long runningMillis, long pausedMillis, int failures, int attempts, boolean works) {
        var millis = new AtomicLong();
        var made = new AtomicInteger();
        try (var timer = Executors.newSingleThreadScheduledExecutor()) {
            var probe = new PauseTolerantProbe(timer, () -> millis.get() * 1_000_000);

            var result = probe.run(Duration.ofSeconds(2), () -> {
                for (long ran = 0; ran < runningMillis; ran += 100) {
                    millis.addAndGet(100);
                    probe.tick();
                }
                millis.addAndGet(pausedMillis);
                return made.incrementAndGet() > failures ? ProbeResult.exited(0) : ProbeResult.noExit("failed");
            });

            assertThat(made).as(situation).hasValue(attempts);
            assertThat(result.works()).isEqualTo(works);
        }
    }
}

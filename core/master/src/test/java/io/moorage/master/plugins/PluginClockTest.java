package io.moorage.master.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginClockTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "blocked, 200, 0, false, false, 0, 200",
        "spinning, 200, 200, true, false, 0, 200",
        "waiting for a CPU, 200, 20, true, false, 0, 20",
        "spinning in a process on a loaded host, 240, 5, true, false, 0, 80",
        "process suspended, 30000, 0, false, false, 0, 250",
        "deadlocked but runnable, 240, 0, true, false, 0, 4",
        "loading classes on a slow CPU, 240, 240, true, true, 0, 4",
        "blocked while others load classes, 200, 0, false, true, 0, 200",
        "large state, 200, 200, true, false, 48, 50",
    })
    void shouldCountOnlyThePluginsOwnTime(
            String situation,
            long elapsedMillis,
            long cpuMillis,
            boolean runnable,
            boolean loading,
            long stateMib,
            long countedMillis) {
        var clock = new PluginClock();

        clock.advance(
                new PluginClock.Sample(elapsedMillis * 1_000_000, cpuMillis * 1_000_000, runnable, loading),
                stateMib << 20,
                situation.contains("in a process"));

        assertThat(Duration.ofNanos(clock.nanos())).as(situation).hasMillis(countedMillis);
    }
}

package io.moorage.agent.daemon.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.FrameworkId;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskUsage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UsageMeterTest {
    private static final TaskKey A = new TaskKey(new FrameworkId("f"), new TaskId("a"));
    private static final TaskKey B = new TaskKey(new FrameworkId("f"), new TaskId("b"));

    private final UsageMeter meter = new UsageMeter();

    @Test
    void shouldSplitTheRateSinceTheLastReadingAmongAContainersTasks() {
        assertThat(measure(100)).isEmpty();
        assertThat(measure(105)).containsExactly(new TaskUsage(A, 0.25, 512), new TaskUsage(B, 0.25, 512));
    }

    @Test
    void shouldSkipAReadingWhoseCounterFell() {
        measure(100);

        assertThat(measure(40)).isEmpty();
        assertThat(measure(60)).extracting(TaskUsage::cpus).containsExactly(1.0, 1.0);
    }

    private List<TaskUsage> measure(double cpuSeconds) {
        Map<String, Number> counters = Map.of(
                "cpus_user_time_secs", cpuSeconds / 2, "cpus_system_time_secs", cpuSeconds / 2, "mem_rss_bytes", 1024);
        return meter.measure(Map.of(7L, List.of(A, B)), pid -> counters, Duration.ofSeconds(10));
    }
}

package io.moorage.agent.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.CommandInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.link.LaunchTerms;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TaskMetricsTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @Test
    void shouldReportUsageAndOnlyFiniteLimits() {
        var text = scrape(List.of(
                container("plain", 10, Optional.empty()),
                container("burst", 10, Optional.of(3_000_000L)),
                container("free", 10, Optional.of(TaskLimits.UNBOUNDED))));

        assertThat(text)
                .containsPattern("cpu_seconds_total.*role=\"eng\",task_id=\"plain\".* 3.5\n")
                .containsPattern("memory_limit_bytes.*\"plain\".* 2097152.0\n")
                .containsPattern("memory_limit_bytes.*\"burst\".* 3000000.0\n")
                .doesNotContainPattern("memory_limit_bytes.*\"free\"")
                .doesNotContain("throttled");
    }

    @Test
    void shouldOmitYoungTasksAndTheNewestBeyondTheLimit() {
        var text = scrape(IntStream.rangeClosed(9, 10 + TaskMetrics.TASKS_MAX)
                .mapToObj(age -> container("t" + age, age, Optional.empty()))
                .toList());

        assertThat(text).contains("moorage_agent_tasks_omitted 1.0", "\"t11\"").doesNotContain("\"t9\"", "\"t10\"");
    }

    private static TaskMetrics.Container container(String id, int ageSeconds, Optional<Long> memLimit) {
        var task = TaskInfo.builder(new TaskId(id), new AgentId("a"))
                .name("web")
                .resources(Resources.of(1, 2, 0))
                .command(CommandInfo.shell("true", new TreeMap<>()))
                .build()
                .with(new TaskLimits(Optional.empty(), memLimit));
        var terms = new LaunchTerms(Optional.of(new Role("eng")), false, Optional.empty(), false, Optional.empty());
        return new TaskMetrics.Container(new FrameworkId("f"), id, task, terms, 7, NOW.minusSeconds(ageSeconds));
    }

    private static String scrape(List<TaskMetrics.Container> containers) {
        var scrape = new Scrape();
        Map<String, Number> usage = Map.of("cpus_user_time_secs", 3, "cpus_system_time_secs", 0.5);
        TaskMetrics.collect(scrape, containers, pid -> usage, NOW);
        return new String(scrape.encode(false), StandardCharsets.UTF_8);
    }
}

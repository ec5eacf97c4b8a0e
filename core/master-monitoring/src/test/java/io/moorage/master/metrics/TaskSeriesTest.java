package io.moorage.master.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.endpoints.metrics.Scrape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TaskSeriesTest {
    private final TaskSeries series = new TaskSeries(labels -> "red".equals(labels.get("role")));

    @Test
    void shouldKeepEqualTasksOfTwoAgentsApartUnderOneHeader() throws IOException {
        series.add("A0", scrape("web"));
        series.add("A1", scrape("web"));

        assertThat(text(series).lines())
                .containsExactly(
                        "# HELP moorage_task_threads Threads.",
                        "# TYPE moorage_task_threads gauge",
                        "moorage_task_threads{agent_id=\"A0\",role=\"red\",workload=\"web\"} 1.0",
                        "moorage_task_threads{agent_id=\"A1\",role=\"red\",workload=\"web\"} 1.0");
    }

    @Test
    void shouldReadAnyNameAsOneLabel() throws IOException {
        var pieces = List.of("\",role=\"red", "\\", "n", "\n", "\r", "}", "é", "$1", "moorage_task_x{");
        for (int seed = 0; seed < 200; seed++) {
            var name = new Random(seed)
                    .ints(6, 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            var own = new TaskSeries(Map.of("role", "red", "workload", name)::equals);

            own.add("A0", scrape(name));

            assertThat(text(own)).as("seed %d", seed).endsWith("} 1.0\n").doesNotContain("blue");
        }
    }

    @Test
    void shouldLimitTheResponse() {
        var large = scrape("x".repeat(1 << 20));

        assertThatThrownBy(() ->
                        IntStream.range(0, TaskSeries.CHARS_MAX >> 20).forEach(agent -> series.add("A" + agent, large)))
                .hasMessageContaining("Select a role or a workload");
    }

    private static String scrape(String workload) {
        var scrape = new Scrape();
        scrape.gauge("moorage_agent_tasks", "Tasks.", 2, "role", "red");
        scrape.gauge("moorage_task_threads", "Threads.", 1, "role", "red", "workload", workload);
        scrape.gauge("moorage_task_threads", "Threads.", 2, "role", "blue", "workload", workload);
        return new String(scrape.encode(false), StandardCharsets.UTF_8);
    }

    private static String text(TaskSeries series) throws IOException {
        var bytes = new ByteArrayOutputStream();
        series.writeTo(bytes);
        return bytes.toString(StandardCharsets.UTF_8);
    }
}

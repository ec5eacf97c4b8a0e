package io.moorage.master.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.endpoints.metrics.Scrape;
import io.moorage.link.PluginTraits;
import io.moorage.master.workloads.WorkloadCensus;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.workload.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WorkloadMetricsTest {
    @Test
    void shouldKeepProblemsWithinTheLimitAndOmitWhatSucceeded() {
        var healthy = IntStream.range(0, WorkloadCensus.SAMPLES_MAX)
                .mapToObj(index -> row("job" + index, "scheduled", "succeeded"));
        var others = Stream.of(row("done", "succeeded", "succeeded"), row("rerun", "running", "failed"));
        var scrape = new Scrape();
        var census = new WorkloadCensus();
        Stream.concat(healthy, others).forEach(census::add);

        WorkloadMetrics.collect(scrape, census);

        assertThat(new String(scrape.encode(false), StandardCharsets.UTF_8))
                .contains("moorage_workloads_omitted 1.0", "status=\"failed\",workload=\"rerun\"} 1.0")
                .doesNotContain("\"done\"", "\"job9999\"");
    }

    private static WorkloadRow row(String id, String status, String lastResult) {
        var details = JsonText.object().put("lastResult", lastResult);
        return new WorkloadRow(
                "cron",
                PluginTraits.NONE,
                id,
                Role.DEFAULT,
                status,
                "",
                0,
                0,
                JsonText.object(),
                details,
                List.of(),
                JsonText.object());
    }
}

package io.moorage.master.lists;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.plugins.status.PluginState;
import io.moorage.master.plugins.status.PluginStatus;
import io.moorage.master.workloads.WorkloadIndex;
import io.moorage.master.workloads.WorkloadRow;
import io.moorage.protocol.api.MembershipApi;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemFinderTest {
    private static final Instant NOW = Instant.parse("2027-01-10T00:00:00Z");

    @Test
    void shouldRankCausesFirstAndDropOldFailures() {
        var workloads = List.of(
                row("batch", "old", "failed", 25),
                row("batch", "new", "failed", 1),
                row("service", "/big", "unschedulable", 25),
                row("service", "/fine", "ready", 1),
                row("pod", "/loop", "crashing", 25));
        var masters = Stream.of("LEADS", "STANDS_BY", "SILENT")
                .map(state -> new MembershipApi.Master("m:5050", state, Optional.empty(), Optional.empty(), List.of()))
                .toList();
        var plugin = new PluginStatus(
                "crew", "1", "", false, "", "master", PluginState.FAILED, "", List.of(), "", 0, 0, List.of());

        var problems = new ProblemFinder()
                .workloads(new WorkloadIndex.Result(workloads, List.of("crew")), row -> row, NOW)
                .plugins(List.of(plugin))
                .masters(masters)
                .problems();

        assertThat(Problem.LIST.parse(Map.of()).page(problems, Problem::toJson).findValuesAsText("title"))
                .containsExactly(
                        "Master m:5050 is not responding",
                        "Plugin 'crew' has failed",
                        "Pod '/loop' is in a crash loop",
                        "Some workloads cannot be checked",
                        "Service '/big' cannot be placed",
                        "Batch job 'new' failed");
    }

    @ParameterizedTest
    @CsvSource({
        "service, unhealthy, 0, true",
        "service, unhealthy, 1, false",
        "pod, unschedulable, 0, true",
        "engine, unhealthy, 0, true",
        "batch, unschedulable, 0, false",
        "batch, failed, 0, false"
    })
    void shouldRateAnOutageAsCritical(String kind, String status, int ready, boolean critical) {
        var json = JsonText.object()
                .put("id", "db")
                .put("status", status)
                .put("ready", ready)
                .put("desired", 2);
        var rows = new WorkloadIndex.Result(List.of(Rows.read(kind, json)), List.of());

        assertThat(new ProblemFinder().workloads(rows, row -> row, NOW).problems())
                .map(Problem::critical)
                .containsExactly(critical);
    }

    @ParameterizedTest
    @CsvSource({"crashing", "stuck", "unschedulable", "unhealthy", "starting"})
    void shouldDateTheProblemOfAWorkload(String status) {
        var json = JsonText.object().put("id", "/web").put("status", status).put("desired", 1);
        json.put("sinceMillis", NOW.minusSeconds(90).toEpochMilli());
        var rows = new WorkloadIndex.Result(List.of(Rows.read("service", json)), List.of());

        assertThat(new ProblemFinder().workloads(rows, row -> row, NOW).problems())
                .map(Problem::since)
                .containsExactly(Optional.of(NOW.minusSeconds(90)));
    }

    @Test
    void shouldNotCallAWorkingServiceFailedForAnUpdateThatWasRolledBack() {
        var json = JsonText.object().put("id", "/web").put("status", "ready");
        json.putObject("details").put("failedAt", NOW.toString()).put("failure", "It was rolled back.");
        json.putArray("events").addObject().put("atMillis", NOW.toEpochMilli());
        var rows = new WorkloadIndex.Result(List.of(Rows.read("service", json)), List.of());

        assertThat(new ProblemFinder().workloads(rows, row -> row, NOW).problems())
                .extracting(problem -> problem.title() + ": " + problem.message())
                .containsExactly("Service '/web' could not be updated: It was rolled back.");
    }

    private static WorkloadRow row(String kind, String id, String status, int ageHours) {
        var json = JsonText.object().put("id", id).put("status", status);
        json.putArray("events")
                .addObject()
                .put("atMillis", NOW.minus(Duration.ofHours(ageHours)).toEpochMilli());
        return Rows.read(kind, json);
    }
}

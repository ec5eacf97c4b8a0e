package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import org.junit.jupiter.api.Test;

class JobListEntryTest {
    private static final String KIND = "/moorage/v1/workloads/cron";

    private final SchedulerHost host = new SchedulerHost(new CronSchedulerFactory(), 1);

    private void submit(String definition) {
        host.addAgent("a", 4);
        assertThat(host.request("POST", KIND, definition).status()).isEqualTo(201);
        host.settle(5);
    }

    private JsonNode row(String status) {
        var row = host.get(KIND + "?view=rows&id=nightly").at("/workloads/0");
        assertThat(row.path("status").asText()).as("%s", row).isEqualTo(status);
        return row;
    }

    private void failTask() {
        host.update(host.live().getFirst().info().taskId(), TaskState.TASK_FAILED);
    }

    @Test
    void shouldReportTheLastFailureAndTheNextRun() {
        submit("{'name':'nightly','command':'work','schedule':'R/2026-01-01T00:00:01Z/P1D','retries':0}");
        row("running");
        failTask();
        host.settle(2);
        var details = row("failed").path("details");
        assertThat(details.path("lastResult").asText()).isEqualTo("failed");
        assertThat(details.path("nextRunAt").asText()).startsWith("2026-01-02T00:00:01");
    }

    @Test
    void shouldReportARunThatDoesNotFit() {
        submit("{'name':'nightly','command':'work','schedule':'R/2026-01-01T00:00:01Z/P1D','cpus':9}");
        assertThat(row("unschedulable").path("message").asText()).contains("cpus");
    }
}

package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import org.junit.jupiter.api.Test;

class BatchListEntryTest {
    private static final String KIND = "/moorage/v1/workloads/batch";

    private final SchedulerHost host = new SchedulerHost(new BatchSchedulerFactory(), 1);

    private void submit(String definition) {
        host.addAgent("a", 4);
        assertThat(host.request("POST", KIND, definition).status()).isEqualTo(201);
        host.settle(5);
    }

    private JsonNode row(String status) {
        var row = host.get(KIND + "?view=rows&id=sweep").at("/workloads/0");
        assertThat(row.path("status").asText()).as("%s", row).isEqualTo(status);
        return row;
    }

    private void failTask() {
        host.update(host.live().getFirst().info().taskId(), TaskState.TASK_FAILED);
    }

    @Test
    void shouldNotTreatAQueueAsAProblemButReportFailures() {
        submit("{'id':'sweep','tasks':['a','b'],'cpus':3}");
        for (int task = 0; task < 2; task++) {
            row("running");
            failTask();
            host.settle(8);
        }
        assertThat(row("failed").path("message").asText()).startsWith("2 of 2 failed.");
    }

    @Test
    void shouldReportAWorkflowWhoseStepDoesNotFit() {
        submit("{'id':'sweep','steps':[{'name':'a','command':'work','cpus':9}]}");
        assertThat(row("unschedulable").at("/details/type").asText()).isEqualTo("workflow");
    }
}

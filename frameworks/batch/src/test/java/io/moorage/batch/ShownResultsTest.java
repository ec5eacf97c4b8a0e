package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the list and the page report about failed and retried work. */
class ShownResultsTest {
    private static final String KIND = "/moorage/v1/workloads/batch";
    private static final String FLOW =
            "{'id':'a','command':'x','steps':[{'name':'build','outputs':['dist']},{'name':'test','after':['build']}]}";

    private final BatchHost host = new BatchHost(1);

    @BeforeEach
    void addAgent() {
        host.addAgent("a", 8);
    }

    @Test
    void shouldBlameAMissingOutputAndNotTheCommand() {
        host.submit(FLOW);
        host.start();
        var task = host.live().getFirst();
        host.world()
                .send(new TaskStatus(
                        task.id(),
                        TaskState.TASK_FAILED,
                        StatusSource.AGENT,
                        Optional.of(StatusReason.CONTAINER_LIMITATION),
                        "The command succeeded, but its outputs cannot be saved: 'dist' does not exist.",
                        Optional.of(task.info().agentId()),
                        host.world().now(),
                        Optional.of(new StatusUuid("end")),
                        Optional.empty(),
                        Optional.of(new ExitStatus.Exited(1))));

        var cause = "Step build: Task 0 ran to its end, but its outputs cannot be saved";
        assertThat(page().at("/failure/cause").asText()).isEqualTo(cause + ": 'dist' does not exist.");
        assertThat(table("Steps").findValuesAsText("type")).doesNotContain("outputs");

        host.world().restart();
        assertThat(page().at("/failure/cause").asText()).isEqualTo(cause + ".");
        var result = host.get("/a/results").at("/results/0");
        assertThat(result.path("outcome").asText()).isEqualTo("missing_output");
        assertThat(result.has("exitCode")).isFalse();
    }

    @Test
    void shouldNameTheFailedStepInTheListAlsoAfterAFailover() {
        host.submit(FLOW);
        host.start();
        host.exit(host.live().getFirst(), 2);
        assertThat(message()).contains("Step build: Task 0 exited with code 2");

        host.world().restart();
        assertThat(message()).contains("Step build: Task 0 exited with code 2");
    }

    @Test
    void shouldOfferOutputsBesideTheirStepAndTask() {
        host.submit(FLOW);
        host.runAll();

        assertThat(table("Steps").findValuesAsText("type")).containsOnlyOnce("outputs");
        assertThat(table("Tasks").findValuesAsText("type")).containsOnlyOnce("outputs");
    }

    @Test
    void shouldCountTheAttemptsAndTheTimeBeforeARetry() {
        host.submit("{'id':'a','command':'x','array':1}");
        host.start();
        host.world().advance(Duration.ofMinutes(10));
        host.exit(host.live().getFirst(), 2);
        host.request("POST", "/a/retry", "");
        host.runAll();
        host.world().restart();

        assertThat(table("Tasks").at("/items/0/cells/3/0/text").asText()).isEqualTo("2");
        assertThat(host.get("/a/results").at("/results/0/launches").asInt()).isEqualTo(2);
        assertThat(page().at("/cards/0/lines/0/2/text").asInt()).isGreaterThanOrEqualTo(600);
    }

    private String message() {
        return host.world()
                .get(KIND + "?view=rows&id=a")
                .at("/workloads/0/message")
                .asText();
    }

    private JsonNode page() {
        return host.world().get(KIND + "/a?view=page").get("page");
    }

    private JsonNode table(String title) {
        return host.world().get(KIND + "/a?view=table&table=" + title);
    }
}

package io.moorage.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchActionsTest {
    private static final String KIND = "/moorage/v1/workloads/batch";
    private static final String WORKFLOW = """
            {'moorage': 1, 'kind': 'workflow', 'id': 'j', 'steps': {'a': {'command': 'a'},
             'b': {'command': '%s', 'after': 'a'}, 'c': {'command': 'c', 'after': 'b'}}}""";

    private final SchedulerHost host = new SchedulerHost(new BatchSchedulerFactory(), 1);

    BatchActionsTest() {
        host.allowHeldOffers();
        host.addAgent("a", 8);
    }

    private void send(String method, String path, String body) {
        var response = host.request(method, path, body);
        assertThat(response.status()).as(response.body().toUtf8()).isBetween(200, 201);
        host.settle(5);
    }

    private void act(String action, String arguments) {
        send("POST", KIND + "/j?action=" + action, arguments);
    }

    private List<String> commands() {
        return host.live().stream().map(task -> task.info().command().value()).toList();
    }

    private void finishTasks() {
        host.live().forEach(task -> host.update(task.info().taskId(), TaskState.TASK_FINISHED));
        host.settle(5);
    }

    private String state() {
        return host.get(KIND + "/j").path("state").asText();
    }

    @Test
    void shouldStartNoFurtherStepWhilePaused() {
        send("PUT", KIND, WORKFLOW.formatted("b"));
        act("pause", "");
        host.restart();
        finishTasks();
        assertThat(commands()).isEmpty();
        assertThat(host.get(KIND + "?view=rows&id=j").at("/workloads/0/status").asText())
                .isEqualTo("paused");
        assertThat(host.get("/moorage/v1/workloads/batch")
                        .at("/workloads/0/columns/STATE")
                        .asText())
                .isEqualTo("paused");

        act("resume", "");
        assertThat(commands()).containsExactly("b");
    }

    @Test
    void shouldKeepAKilledWorkflowAndRetryOnlyItsUnfinishedSteps() {
        send("PUT", KIND, WORKFLOW.formatted("b"));
        finishTasks();
        act("kill", "");
        host.advance(Duration.ofDays(2));
        assertThat(commands()).isEmpty();
        assertThat(state()).isEqualTo("FAILED");

        act("retry", "");
        assertThat(commands()).containsExactly("b");
        finishTasks();
        finishTasks();
        assertThat(state()).isEqualTo("SUCCEEDED");
    }

    @Test
    void shouldContinueAKilledWorkflowThatIsCorrected() {
        send("PUT", KIND, WORKFLOW.formatted("b"));
        finishTasks();
        act("kill", "");

        send("PUT", KIND, WORKFLOW.formatted("better"));
        assertThat(commands()).containsExactly("better");
        finishTasks();
        assertThat(commands()).containsExactly("c");
    }

    @Test
    void shouldUseNoAttemptForARestartThatSpansAFailover() {
        send("PUT", KIND, "{'moorage': 1, 'kind': 'job', 'id': 'j', 'command': 'work'}");
        var before = host.live().getFirst().info().taskId();

        host.request("POST", KIND + "/j?action=restart", "");
        host.restart();
        host.settle(5);

        assertThat(host.live()).map(task -> task.info().taskId()).hasSize(1).doesNotContain(before);
        finishTasks();
        assertThat(state()).isEqualTo("SUCCEEDED");
    }

    @Test
    void shouldDispatchAndRollBackADefinitionWithParameters() {
        var stored = "{'moorage': 1, 'kind': 'job', 'id': 'j', 'command': '%s', 'parameters': {'DAY': {}}}";
        send("PUT", KIND, stored.formatted("one"));
        send("PUT", KIND, stored.formatted("two"));
        assertThat(host.request("POST", KIND + "/j?action=kill", "").status()).isEqualTo(409);

        act("rollback", "");
        act("dispatch", "{'parameters': {'DAY': 'monday'}}");

        assertThat(commands()).containsExactly("one");
        assertThat(host.live().getFirst().info().command().environment()).containsEntry("DAY", "monday");
    }

    @Test
    void shouldRecordAJobInTheOlderSyntaxUntilItExpires() {
        send("POST", "/moorage/v1/batch", "{'id': 'j', 'command': 'work', 'forgetAfterSeconds': 1}");
        var version = host.get(KIND + "/j?view=versions").at("/versions/0");
        assertThat(version.has("at")).isTrue();
        assertThat(version.at("/definition/command").asText()).isEqualTo("work");
        finishTasks();
        host.advance(Duration.ofSeconds(5));

        assertThat(host.committed()).isEmpty();
    }
}

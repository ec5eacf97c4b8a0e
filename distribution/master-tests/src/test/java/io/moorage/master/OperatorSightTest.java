package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.TaskId;
import io.moorage.api.TaskState;
import io.moorage.testing.Await;
import io.moorage.wire.Encoding;
import io.moorage.wire.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Mesos' operator API tells those who may not see everything. */
class OperatorSightTest {
    private static TwoTenants tenants;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        tenants = new TwoTenants(data);
    }

    @AfterAll
    static void end() {
        tenants.close();
    }

    private static List<String> of(String type, List<Message> events) {
        return events.stream()
                .filter(event -> MesosOperator.type(event).equals(type))
                .map(Message::toString)
                .toList();
    }

    private static void order(String call) {
        var answer = tenants.ops.ask(
                "POST",
                "/api/v1",
                "{\"type\":\"%s\",\"%s\":{\"agent_id\":{\"value\":\"%s\"}}}"
                        .formatted(call, call.toLowerCase(java.util.Locale.ROOT), tenants.agentId()));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    @Test
    void shouldTellEachOfWhatTheyMaySeeAlone() {
        try (var ops = MesosOperator.subscribe(tenants.ops, Encoding.JSON);
                var red = MesosOperator.subscribe(tenants.red, Encoding.JSON);
                var clerk = MesosOperator.subscribe(tenants.clerk, Encoding.PROTOBUF)) {
            // given
            assertThat(ops.next().toString()).contains("red-framework", "red-task", "hidden-framework", "hidden-task");
            assertThat(red.next().toString())
                    .contains("SUBSCRIBED", "red-framework", "red-task", tenants.agentId())
                    .doesNotContain(TwoTenants.OF_BLUE);
            assertThat(clerk.next().toString())
                    .contains("red-framework", "hidden-framework")
                    .doesNotContain("red-task", "hidden-task");

            // when: each tenant's framework launches a task that ends, another comes, is changed and goes; an agent's
            // standing changes
            tenants.launchMore("-more");
            tenants.agent.update(new TaskId(TwoTenants.OF_BLUE + "-more"), TaskState.TASK_FINISHED);
            tenants.agent.update(new TaskId("red-more"), TaskState.TASK_FINISHED);
            tenants.redFramework.acknowledge(tenants.redId, tenants.redFramework.awaitStatus("TASK_FINISHED"));
            shouldShowNoTaskThatIsOverToWhoMaySeeNone();
            tenants.comeAndGo("-guest");
            order("DEACTIVATE_AGENT");
            order("REACTIVATE_AGENT");
            FakeAgent.registered(tenants.master.port(), "guest", Asker.OF_AGENT).close();

            // then
            var all = ops.through("AGENT_REMOVED");
            for (var type : List.of(
                    "TASK_ADDED", "TASK_UPDATED", "FRAMEWORK_ADDED", "FRAMEWORK_UPDATED", "FRAMEWORK_REMOVED")) {
                assertThat(of(type, all))
                        .as(type)
                        .anyMatch(event -> event.contains(TwoTenants.OF_BLUE))
                        .anyMatch(event -> !event.contains(TwoTenants.OF_BLUE));
            }
            assertThat(of("AGENT_ADDED", all)).hasSize(3).anyMatch(event -> event.contains(TwoTenants.OF_BLUE));

            var own = red.through("AGENT_REMOVED");
            assertThat(own)
                    .noneMatch(event -> event.toString().contains(TwoTenants.OF_BLUE)
                            || event.toString().contains(tenants.blueId));
            assertThat(own.stream().map(MesosOperator::type))
                    .containsExactly(
                            "TASK_ADDED",
                            "TASK_UPDATED",
                            "TASK_UPDATED",
                            "FRAMEWORK_ADDED",
                            "FRAMEWORK_UPDATED",
                            "FRAMEWORK_REMOVED",
                            "AGENT_ADDED",
                            "AGENT_ADDED",
                            "AGENT_ADDED",
                            "AGENT_REMOVED");

            assertThat(clerk.through("AGENT_REMOVED").stream().map(MesosOperator::type))
                    .containsExactlyElementsOf(all.stream()
                            .map(MesosOperator::type)
                            .filter(type -> !type.startsWith("TASK_"))
                            .toList());
        }
    }

    /** Of the task that is over by then. */
    private static void shouldShowNoTaskThatIsOverToWhoMaySeeNone() {
        Await.eventually(
                "the task is over",
                () -> tenants.ops
                        .ask("POST", "/api/v1", "{\"type\":\"GET_TASKS\"}")
                        .body()
                        .contains("completed_tasks\":[{\"name\":\"red-more"));
        for (var path : List.of("/state", "/frameworks", "/tasks")) {
            var seen = tenants.clerk.ask("GET", path, "");
            assertThat(seen.statusCode()).isEqualTo(200);
            assertThat(seen.body()).as(path).doesNotContain("red-more");
        }
        for (var call : List.of("GET_TASKS", "GET_STATE")) {
            assertThat(tenants.clerk
                            .ask("POST", "/api/v1", "{\"type\":\"%s\"}".formatted(call))
                            .body())
                    .as(call)
                    .contains("\"type\":\"%s\"".formatted(call))
                    .doesNotContain("red-more");
        }
    }

    @Test
    void shouldTagOnlyWhatEverybodyIsShown() {
        // given
        var paths = List.of("/state", "/frameworks?limit=1", "/roles", "/quota");
        for (var path : paths) {
            var tag = tenants.ops.ask("GET", path, "").headers().firstValue("etag");
            assertThat(tag).as(path).isPresent();

            // when
            var seen = tenants.master.send(
                    tenants.red.request("GET", path, "").header("If-None-Match", tag.orElseThrow()));

            // then
            assertThat(seen.statusCode()).as(path).isEqualTo(200);
            assertThat(seen.headers().firstValue("etag")).as(path).isEmpty();
        }
        // These change without a decision, or never.
        for (var path : List.of("/metrics/snapshot", "/version", "/flags")) {
            assertThat(tenants.ops.ask("GET", path, "").headers().firstValue("etag"))
                    .as(path)
                    .isEmpty();
        }
    }
}

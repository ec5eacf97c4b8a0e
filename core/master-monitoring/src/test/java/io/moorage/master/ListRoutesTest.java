package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListRoutesTest {
    private static final String ROOT = "/moorage/v1/";

    @TempDir
    private static Path data;

    private static TwoTenants tenants;

    @BeforeAll
    static void start() throws IOException {
        tenants = new TwoTenants(data);
    }

    @AfterAll
    static void stop() {
        tenants.close();
    }

    private static List<String> column(Asker user, String list, String field) {
        return user.json(ROOT + "lists/" + list).getJsonArray("items").stream()
                .map(row -> String.valueOf(((JsonObject) row).getValue(field)))
                .toList();
    }

    @Test
    void shouldListAndCountOnlyWhatTheCallerMaySee() {
        assertThat(column(tenants.ops, "tasks?phase=active&sort=-id", "id")).containsExactly("red-task", "hidden-task");
        assertThat(column(tenants.ops, "tasks?phase=active&role=red&q=HOST1&agent=" + tenants.agentId(), "id"))
                .containsExactly("red-task");
        assertThat(column(tenants.red, "tasks?phase=active", "id")).containsExactly("red-task");
        assertThat(column(tenants.clerk, "tasks", "id")).isEmpty();
        assertThat(column(tenants.red, "frameworks", "name")).containsExactly("red-framework");
        assertThat(column(tenants.red, "roles", "role")).containsExactly("red");
        assertThat(tenants.red.json(ROOT + "summary").getJsonObject("tasks")).isEqualTo(JsonObject.of("running", 1));
        assertThat(tenants.red
                        .json(ROOT + "agents/" + tenants.agentId())
                        .getJsonObject("total")
                        .getDouble("cpus"))
                .isEqualTo(15);
        assertThat(tenants.red
                        .ask("GET", ROOT + "tasks/%s/hidden-task".formatted(tenants.blueId), "")
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void shouldDescribeTheAgentsWithoutTheirTasksOnRequest() {
        var whole = tenants.ops.json(ROOT + "state").getJsonArray("agents").getJsonObject(0);
        var small = tenants.ops
                .json(ROOT + "state?omitTasks=true")
                .getJsonArray("agents")
                .getJsonObject(0);

        assertThat(whole.fieldNames()).containsAll(small.fieldNames()).hasSize(small.size() + 1);
        assertThat(small.fieldNames()).doesNotContain("tasks");
        assertThat(tenants.red
                        .json(ROOT + "agents?brief=true")
                        .getJsonArray("agents")
                        .getJsonObject(0)
                        .fieldNames())
                .containsExactly("id", "hostname", "standing", "since", "connected");
    }

    @Test
    void shouldFindATaskByItsIdOnlyForThoseWhoMaySeeIt() {
        assertThat(tenants.ops.json("/tasks?task_id=hidden-task").getJsonArray("tasks"))
                .hasSize(1);
        assertThat(tenants.red.json("/tasks?task_id=red-task").getJsonArray("tasks"))
                .hasSize(1);
        assertThat(tenants.red.json("/tasks?task_id=hidden-task").getJsonArray("tasks"))
                .isEmpty();
        assertThat(tenants.ops.json("/tasks?task_id=").getJsonArray("tasks")).isEmpty();
    }

    @Test
    void shouldShowTheShareQuotaAndChangesOfARole() {
        assertThat(column(tenants.blue, "roles", "share")).containsExactly("0.00625");
        assertThat(column(tenants.blue, "roles", "limits")).containsExactly("{\"cpus\":12.0}");
        assertThat(column(tenants.blue, "changes?type=role&limit=1", "message"))
                .containsExactly("The weight of role 'hidden' was set to 2.0.");
        assertThat(column(tenants.red, "changes?type=role", "message")).isEmpty();
    }

    @Test
    void shouldKeepEndedTasksWithTheirEvents() {
        tenants.launchMore("-short");
        var kill = "{\"framework_id\":{\"value\":\"%s\"},\"type\":\"KILL\",\"kill\":{\"task_id\":{\"value\":\"%s\"}}}";
        tenants.redFramework.call(kill.formatted(tenants.redId, "red-short"));
        tenants.blueFramework.call(kill.formatted(tenants.blueId, "hidden-short"));

        Await.eventually(
                "both have ended",
                () -> column(tenants.ops, "tasks?phase=ended", "status").equals(List.of("killed", "killed")));
        assertThat(tenants.red
                        .json(ROOT + "tasks/%s/red-short".formatted(tenants.redId))
                        .getJsonArray("events")
                        .encode())
                .containsSubsequence("TASK_RUNNING", "TASK_KILLED");
    }

    @Test
    void shouldReportALostAgentUntilItIsMarkedGone() {
        String id;
        try (var agent = FakeAgent.registered(tenants.master.port(), "host2", Resources.of(0, 1, 0))) {
            id = agent.agentId.orElseThrow().value();
        }
        Await.eventually(
                "it is a problem",
                () -> column(tenants.red, "problems", "title").equals(List.of("Agent 'host2' is disconnected")));

        tenants.ops.ask("POST", ROOT + "agents/" + id + "/gone", "");

        assertThat(column(tenants.ops, "problems", "title")).isEmpty();
        assertThat(column(tenants.ops, "agents?q=host2", "status")).containsExactly("gone");
        assertThat(column(tenants.ops, "changes?sort=at&agent=" + id, "message"))
                .startsWith("Agent 'host2' joined the cluster.", "Agent 'host2' disconnected.");
    }

    @Test
    void shouldRejectInvalidParameters() {
        Map.of("tasks?role=-x", "Role '-x'", "agents?sort=x", "sort key", "workloads?limit=x", "'limit'")
                .forEach((list, message) -> {
                    var response = tenants.ops.ask("GET", ROOT + "lists/" + list, "");
                    assertThat(response.statusCode() + response.body())
                            .startsWith("400")
                            .contains(message);
                });
    }

    @Test
    void shouldCompressOnRequest() throws Exception {
        var request = tenants.ops.request("GET", ROOT + "lists/agents", "").header("accept-encoding", "gzip");
        try (var body = new GZIPInputStream(RunningMaster.HTTP
                .send(request.build(), HttpResponse.BodyHandlers.ofInputStream())
                .body())) {
            assertThat(new String(body.readAllBytes(), StandardCharsets.UTF_8)).contains("host1");
        }
    }
}

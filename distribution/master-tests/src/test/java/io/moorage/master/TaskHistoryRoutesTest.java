package io.moorage.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.master.identity.Acls;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The task history of real masters. */
class TaskHistoryRoutesTest {
    private static final String HISTORY = "/moorage/v1/history/";

    @Test
    void shouldShowTenantsOnlyTheirOwnTasksAndFilesAfterARestart(@TempDir Path data) throws IOException {
        String redFiles;
        String blueFiles;
        try (var tenants = new TwoTenants(data)) {
            redFiles = "/moorage/v1/tasks/%s/red-task/files".formatted(tenants.redId);
            blueFiles = "/moorage/v1/tasks/%s/%s-task/files".formatted(tenants.blueId, TwoTenants.OF_BLUE);
        }
        var acls = Acls.parse("""
                {"view_tasks":[{"principals":{"values":["red"]},"users":{"values":["red"]}},
                               {"principals":{"values":["red"]},"users":{"type":"NONE"}}]}""");

        try (var master = Asker.start(data, acls, "ops", "red")) {
            var ops = Asker.basic(master, "ops");
            var issued = ops.ask(
                    "POST", "/moorage/v1/tokens", "{\"principal\":\"ann\",\"roles\":[\"red\"],\"ttlSeconds\":600}");
            var confined = Asker.bearer(master, new JsonObject(issued.body()).getString("token"));

            Await.eventually(
                    "the tasks of the missing agent are lost",
                    () -> ops.json(HISTORY + "tasks?failed=true")
                                    .getJsonArray("tasks")
                                    .size()
                            == 2);
            assertThat(ops.json(HISTORY + "capacity").encode()).contains("host1", "\"limit.cpus\":12", "\"weight\":2");
            for (var tenant : List.of(Asker.basic(master, "red"), confined)) {
                for (var path :
                        List.of("tasks", "tasks.csv", "tasks?workload=red-framework/red-task&kind=mesos&since=1h")) {
                    assertThat(tenant.ask("GET", HISTORY + path, "").body())
                            .contains("red-task")
                            .doesNotContain(TwoTenants.OF_BLUE);
                }
                assertThat(tenant.json(HISTORY + "tasks?task=" + TwoTenants.OF_BLUE)
                                .getJsonArray("tasks"))
                        .isEmpty();
                assertThat(tenant.ask("GET", HISTORY + "capacity", "").statusCode())
                        .isEqualTo(403);
                assertThat(tenant.ask("GET", redFiles, "").body())
                        .contains(
                                "the agent is not connected",
                                "is unreachable",
                                "has no archive",
                                "\"agentState\":\"unreachable\"");
            }
            assertThat(confined.ask("GET", blueFiles, "").statusCode()).isEqualTo(403);
            assertThat(master.get("/moorage/v1/peer/history").statusCode()).isEqualTo(404);
            for (var query : List.of(
                    "since=soon",
                    "limit=0",
                    "limit=5001",
                    "failed=yes",
                    "cursor=x",
                    "cursor=9999999999999999999.1",
                    "role=a//b")) {
                assertThat(ops.ask("GET", HISTORY + "tasks?" + query, "").statusCode())
                        .as(query)
                        .isEqualTo(400);
            }
        }
    }
}

package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SimTask;
import java.util.List;
import org.junit.jupiter.api.Test;

class DetailRoutesTest extends CronScenario {
    private static final String WORKLOADS = "/moorage/v1/workloads/cron/";
    private static final String YEARLY = "'schedule':'0 0 1 6 *'";

    @Test
    void shouldKeepCountersAndRejectAStaleEdit() {
        assertThat(post("definition", body("a", YEARLY)).status()).isEqualTo(204);
        var edit = "definition?revision="
                + host.get("/v1/scheduler/definition/a").get("revision").asText();
        run("a", TaskState.TASK_FINISHED);
        host.restart();

        assertThat(post("definition", body("a", YEARLY)).status()).isEqualTo(412);
        assertThat(post(edit + "&dryRun=true", body("a", YEARLY + ",'mem':50")).status())
                .isEqualTo(200);
        assertThat(post(edit, body("a", YEARLY + ",'mem':60")).status()).isEqualTo(204);
        assertThat(post(edit, body("a", YEARLY + ",'mem':70")).status()).isEqualTo(412);

        assertThat(job("a").get("mem").asInt()).isEqualTo(60);
        assertThat(job("a").get("successCount").asInt()).isEqualTo(1);
    }

    @Test
    void shouldLimitTheGraphToTheNearestJobs() {
        create("j0", YEARLY);
        create("unrelated", YEARLY);
        for (int i = 1; i < 120; i++) {
            depend("j" + i, "'parents':['j%d']".formatted(i - 1));
        }

        var graph = page("j5").at("/tabs/1");

        assertThat(graph.get("nodes").findValuesAsText("id")).hasSize(100).contains("j0", "j99");
        assertThat(graph.get("lines").toString()).contains("nearest 100 jobs");
    }

    @Test
    void shouldHideAnotherTenantsJobs() {
        create("a", YEARLY + ",'role':'blue'");
        depend("b", "'parents':['a'],'role':'red'");
        host.actAs(Requester.of(List.of(new Role("blue")), LaunchPolicy.NONE));

        assertThat(page("a").get("tabs").findValuesAsText("id")).containsExactly("runs");
        assertThat(host.request("GET", WORKLOADS + "b?view=page", "").status()).isEqualTo(404);
        assertThat(status("GET", "definition/b")).isEqualTo(400);
        assertThat(post("definition", body("b", YEARLY)).status()).isEqualTo(409);
    }

    @Test
    void shouldKillOneOfSeveralRuns() {
        create("a", EVERY_MINUTE + ",'concurrent':true");
        create("b", YEARLY);
        host.advance(MINUTE);
        var first = onlyTask("a").info().taskId();
        host.advance(MINUTE);
        assertThat(launched("a")).hasSize(2);

        assertThat(status("DELETE", "task/kill/b/" + first.value())).isEqualTo(400);
        assertThat(status("DELETE", "task/kill/a/" + first.value())).isEqualTo(204);

        assertThat(host.live("a"))
                .filteredOn(SimTask::killWanted)
                .extracting(task -> task.info().taskId())
                .containsExactly(first);
    }

    @Test
    void shouldKillARunThroughTheCommonRouteOnlyWithForce() {
        create("a", EVERY_MINUTE);
        host.advance(MINUTE);
        var path = WORKLOADS + "a?replace=" + onlyTask("a").info().taskId().value();

        assertThat(host.request("POST", path, "").status()).isEqualTo(422);
        assertThat(onlyTask("a").killWanted()).isFalse();
        assertThat(host.request("POST", path + "&force=true", "").status()).isEqualTo(200);

        assertThat(host.live("a")).singleElement().matches(SimTask::killWanted);
    }

    private JsonNode page(String id) {
        return host.get(WORKLOADS + id + "?view=page").get("page");
    }
}

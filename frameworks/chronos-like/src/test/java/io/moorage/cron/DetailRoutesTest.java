package io.moorage.cron;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.testkit.SimTask;
import java.util.List;
import org.junit.jupiter.api.Test;

class DetailRoutesTest extends CronScenario {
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

        var status = host.get("/v1/scheduler/status/j5");

        assertThat(status.get("graph").findValuesAsText("name")).hasSize(100).contains("j0", "j99");
        assertThat(status.get("graphTruncated").asBoolean()).isTrue();
    }

    @Test
    void shouldHideAnotherTenantsJobs() {
        create("a", YEARLY + ",'role':'blue'");
        depend("b", "'parents':['a'],'role':'red'");
        host.actAs(Requester.of(List.of(new Role("blue")), LaunchPolicy.NONE));

        assertThat(host.get("/v1/scheduler/status/a").get("graph")).hasSize(1);
        assertThat(status("GET", "status/b")).isEqualTo(400);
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
}

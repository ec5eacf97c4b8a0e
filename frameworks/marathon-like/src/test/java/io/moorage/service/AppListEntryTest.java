package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskState;
import io.moorage.testkit.SchedulerHost;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AppListEntryTest {
    private static final String KIND = "/moorage/v1/workloads/service";

    private final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    private void submit(String definition) {
        host.addAgent("a", 4);
        assertThat(host.request("POST", KIND, definition).status()).isEqualTo(201);
        host.settle(5);
    }

    private JsonNode row(String status) {
        var row = host.get(KIND + "?view=rows&id=/web").at("/workloads/0");
        assertThat(row.path("status").asText()).as("%s", row).isEqualTo(status);
        return row;
    }

    private void failTask() {
        host.update(host.live().getFirst().info().taskId(), TaskState.TASK_FAILED);
    }

    @Test
    void shouldNameTheResourceThatDoesNotFit() {
        submit("{'id':'web','cmd':'serve','cpus':9}");
        assertThat(row("unschedulable").path("message").asText()).contains("cpus");
    }

    @Test
    void shouldReportACrashLoopUntilTheAppHasRunForAMinute() {
        submit("{'id':'web','cmd':'serve'}");
        for (int exits = 0; exits < 3; exits++) {
            row("ready");
            failTask();
            row(exits < 2 ? "waiting" : "crashing");
            host.settle(6);
        }
        assertThat(row("crashing").path("ready").asInt()).isOne();
        host.advance(Duration.ofMinutes(1));
        row("ready");
    }

    @Test
    void shouldNotCallRepeatedEvictionsACrashLoop() {
        submit("{'id':'web','cmd':'serve'}");

        for (int exits = 0; exits < 3; exits++) {
            host.evict(host.live().getFirst().info().taskId(), TaskState.TASK_KILLED);
            host.settle(6);
        }

        row("ready");
    }

    @Test
    void shouldCountKillsWithoutAKnownCause() {
        submit("{'id':'web','cmd':'serve'}");

        for (int exits = 0; exits < 3; exits++) {
            host.update(host.live().getFirst().info().taskId(), TaskState.TASK_KILLED);
            host.settle(6);
        }

        row("crashing");
    }

    @Test
    void shouldReportADeploymentThatMissesItsDeadline() {
        submit("{'id':'web','cmd':'serve','cpus':9,'upgradeStrategy':{'progressDeadlineSeconds':10}}");
        host.settle(10);
        assertThat(row("stuck").at("/details/deployment").asText()).isNotEmpty();
    }

    @Test
    void shouldTellTheCliOfTheUnreachableInstanceThatMakesAnAppUnhealthy() {
        submit("{'id':'web','cmd':'serve','container':{'volumes':[{'containerPath':'d','persistent':{'size':1}}]}}");

        host.agentDown(host.agentIds().getFirst());

        row("unhealthy");
        assertThat(host.get("/v2/apps?embed=moorage.explain").findValue("unreachableTasks"))
                .hasSize(1);
        assertThat(host.get(KIND).at("/workloads/0/columns/STATE").asText()).isEqualTo("unhealthy");
    }

    @Test
    void shouldListItsChanges() {
        submit("{'id':'web','cmd':'serve'}");
        host.request("PATCH", KIND + "/web", "{'count':0}");
        host.settle(4);
        assertThat(row("suspended").findValuesAsText("text")).containsExactly("was created", "was scaled to 0");
    }

    @Test
    void shouldRepeatADroppedLaunchWithoutRecordingAFailure() {
        var cluster = new SchedulerHost(new ServiceSchedulerFactory(), 1);
        cluster.addAgent("a", 8);
        cluster.request("POST", "/v2/apps", "{'id':'web','cmd':'x'}");
        for (int i = 0; i < 3; i++) {
            cluster.voidNextOffers();
            cluster.settle(1);
        }
        cluster.settle(3);

        assertThat(cluster.live()).hasSize(1);
        assertThat(cluster.get("/v2/apps/web?embed=app.lastTaskFailure")
                        .get("app")
                        .has("lastTaskFailure"))
                .isFalse();
        assertThat(cluster.get("/moorage/v1/workloads/service?view=rows&id=/web")
                        .at("/workloads/0/status")
                        .asText())
                .isEqualTo("ready");
    }
}

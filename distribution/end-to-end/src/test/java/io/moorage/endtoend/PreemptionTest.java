package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskState;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.EngineConfig;
import io.moorage.master.MasterConfig;
import io.moorage.master.RunningMaster;
import io.moorage.master.TestFramework;
import io.moorage.testing.Await;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Two frameworks of different roles, an agent in a process of its own, and real tasks: one is ended for the other's guarantee. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("system")
class PreemptionTest {
    private static final Resources HALF = Resources.of(1, 64, 0);

    private final ToldFramework low = new ToldFramework("low", new Role("low"));
    private final ToldFramework high = new ToldFramework("high", new Role("high"));

    @TempDir
    private Path home;

    private RunningMaster master;
    private MoorProcess agent;

    @BeforeEach
    void start() throws IOException {
        var usual = MasterConfig.Limits.DEFAULT;
        var preempting = new MasterConfig.Limits(
                EngineConfig.DEFAULT.preemptingAfter(Duration.ofSeconds(1)),
                usual.agentLinks(),
                usual.callbackTimeout(),
                usual.answerTimeout(),
                usual.commitTimeout(),
                usual.eventTurnsMax(),
                usual.eventChangesMax(),
                usual.ring());
        master = RunningMaster.start(
                RunningMaster.config(home.resolve("m"), Map.of("low", low.scheduler, "high", high.scheduler))
                        .withLimits(preempting));
        agent = new MoorProcess(
                home,
                "agent",
                "agent",
                "--master",
                "127.0.0.1:" + master.port(),
                "--http",
                "127.0.0.1:0",
                "--hostname",
                "host-1",
                "--runtime",
                "process",
                "--resources",
                "cpus:2;mem:128;disk:10000",
                "--data",
                home.resolve("a").toString());
    }

    /** The frameworks' tasks end with them. */
    @AfterEach
    void end() throws Exception {
        for (var name : List.of("low", "high")) {
            var id = master.framework(name).getString("id");
            master.send(HttpRequest.newBuilder(master.uri("/moorage/v1/frameworks/" + id))
                    .DELETE());
        }
        Await.eventually("nothing runs", () -> shown().getJsonArray("tasks").isEmpty());
        agent.stop();
        Keepers.endBelow(home);
        master.close();
    }

    private JsonObject shown() {
        return master.agent("host-1");
    }

    private static TaskInfo task(String id, Offer offer) {
        return TestFramework.task(id, offer.agentId(), HALF, "exec sleep 600");
    }

    private void put(String path, String body) {
        var answer = master.send(HttpRequest.newBuilder(master.uri(path)).PUT(BodyPublishers.ofString(body)));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    private JsonObject explained(String framework) {
        var path =
                "/moorage/v1/explain/frameworks/" + master.framework(framework).getString("id");
        return new JsonObject(
                        master.send(HttpRequest.newBuilder(master.uri(path))).body())
                .getJsonArray("claimants")
                .getJsonObject(0);
    }

    @Test
    void shouldEndOneTaskForTheOthersGuarantee() {
        // given
        high.does(master, new SchedulerCall.Suppress(Set.of()));
        low.does(master, new SchedulerCall.Revive(Set.of()));
        var offer = low.offer(made -> made.resources().units("cpus") == 2);
        var launch = new SchedulerCall.Launch(List.of(task("low-1", offer), task("low-2", offer)));
        low.does(master, new SchedulerCall.Accept(List.of(offer.id()), List.of(launch), Filters.NONE));
        low.scheduler.awaitUpdates(TaskState.TASK_RUNNING, "low-1", "low-2");

        // when
        put("/moorage/v1/priorities/low", "{\"priority\": -1, \"preemptible\": true}");
        put("/moorage/v1/quota/high", "{\"guarantees\": {\"cpus\": 1}}");
        high.does(master, new SchedulerCall.Revive(Set.of()));

        // then
        var killed = low.scheduler.await(
                SchedulerEvent.Update.class, update -> update.status().state() == TaskState.TASK_KILLED);
        assertThat(killed.status().reason()).contains(StatusReason.CONTAINER_PREEMPTED);
        assertThat(killed.status().message())
                .startsWith("Preempted for role 'high' (priority 0), which is 1 cpus short of its guarantee");

        // and
        var freed = high.offer(made -> made.resources().units("cpus") == 1);
        assertThat(explained("low").getJsonArray("lately").encode()).contains("Preempted for role 'high'");
        var use = new SchedulerCall.Launch(List.of(task("high-1", freed)));
        high.does(master, new SchedulerCall.Accept(List.of(freed.id()), List.of(use), Filters.NONE));
        high.scheduler.awaitUpdate("high-1", TaskState.TASK_RUNNING);
        assertThat(shown().getJsonArray("tasks").stream()
                        .map(JsonObject.class::cast)
                        .filter(task -> task.getString("state").equals("TASK_RUNNING")))
                .hasSize(2);
    }
}

package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.api.FrameworkId;
import io.moorage.link.ToAgent;
import io.moorage.testing.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the agent's Mesos API reports of task groups, status updates, removed frameworks and drains. */
class AgentReportsTest {
    private static final FrameworkId FRAMEWORK = new FrameworkId("f");

    private RunningAgent agent;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        agent = new RunningAgent(directory);
    }

    @AfterEach
    void stop() throws Exception {
        agent.close();
    }

    @Test
    void shouldListATaskGroupOnceWithTheUsageOfAllMembers() throws Exception {
        var executor = agent.launchGroup(FRAMEWORK, "a", "b")
                .parent()
                .orElseThrow()
                .containerId()
                .value();

        for (var path : new String[] {"/monitor/statistics", "/containers"}) {
            var listed = new JsonArray(agent.get(path).body());
            assertThat(listed).hasSize(1);
            assertThat(at(listed, "/0/statistics/cpus_user_time_secs")).isEqualTo("1.0");
            assertThat(at(listed, "/0/statistics/mem_rss_bytes")).isEqualTo("" + 2 * 142_278_656L);
            assertThat(at(listed, "/0/statistics/mem_limit_bytes")).isEqualTo("" + (96 << 20));
        }
        assertThat(at(new JsonArray(agent.get("/containers").body()), "/0/container_id"))
                .isEqualTo(executor);
        assertThat(containers(false)).hasSize(1);

        var nested = containers(true);
        assertThat(nested).hasSize(3);
        assertThat(nested.getJsonObject(0).getString("executor_name")).isNotNull();
        assertThat(at(nested, "/0/resource_statistics/mem_limit_bytes")).isEqualTo("" + (96 << 20));
        assertThat(at(nested, "/2/resource_statistics/mem_limit_bytes")).isEqualTo("" + (32 << 20));
        assertThat(at(nested, "/2/container_status/container_id/parent/value")).isEqualTo(executor);
    }

    @Test
    void shouldReportTheLastStatusUpdateOfATask() throws Exception {
        agent.launch(FRAMEWORK, "t", Map.of());

        var task = call("GET_TASKS")
                .getJsonObject("get_tasks")
                .getJsonArray("launched_tasks")
                .getJsonObject(0);

        assertThat(task.getString("status_update_state")).isEqualTo("TASK_RUNNING");
        assertThat(task.getString("status_update_uuid")).isEqualTo(at(task, "/statuses/0/uuid"));
    }

    @Test
    void shouldListTheTasksOfARemovedFrameworkAsCompleted() throws Exception {
        var running = agent.launch(FRAMEWORK, "running", Map.of());

        agent.receive(new ToAgent.ShutdownFramework(FRAMEWORK));

        var state = Await.until(
                "the framework is completed",
                this::state,
                now -> !now.getJsonArray("completed_frameworks").isEmpty());
        var executor = "/completed_frameworks/0/completed_executors/0";
        assertThat(at(state, executor + "/directory")).isEqualTo(running.sandbox());
        assertThat(at(state, executor + "/completed_tasks/0/state")).isEqualTo("TASK_KILLED");
        assertThat(at(state, executor + "/completed_tasks/0/statuses/0/state")).isEqualTo("TASK_RUNNING");
    }

    @Test
    void shouldReportWhenADrainBegan() throws Exception {
        var field = "estimated_drain_start_time_seconds";
        assertThat(state().fieldNames()).doesNotContain(field);
        var before = Instant.now();

        agent.receive(new ToAgent.Drain(Optional.of(new DrainConfig(Optional.empty(), false)), List.of()));

        long seconds = Await.until("the agent drains", this::state, now -> now.containsKey(field))
                .getLong(field);
        var precise = Instant.EPOCH.plusNanos(
                Long.parseLong(at(call("GET_AGENT"), "/get_agent/estimated_drain_start_time/nanoseconds")));
        assertThat(precise).isBetween(before, Instant.now());
        assertThat(seconds).isEqualTo(precise.getEpochSecond());
    }

    private JsonObject state() throws Exception {
        return new JsonObject(agent.get("/state").body());
    }

    private JsonObject call(String type) throws Exception {
        return new JsonObject(agent.call(JsonObject.of("type", type).encode()).body());
    }

    private JsonArray containers(boolean nested) throws Exception {
        var call = JsonObject.of("type", "GET_CONTAINERS", "get_containers", JsonObject.of("show_nested", nested));
        return new JsonObject(agent.call(call.encode()).body())
                .getJsonObject("get_containers")
                .getJsonArray("containers");
    }

    private static String at(Object json, String pointer) {
        return String.valueOf(JsonPointer.from(pointer).queryJson(json));
    }
}

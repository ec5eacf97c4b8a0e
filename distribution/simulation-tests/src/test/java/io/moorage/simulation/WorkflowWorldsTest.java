package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.AgentId;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskId;
import io.moorage.batch.BatchSchedulerFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A workflow with a matrix and a gang on the production engines, with faults and lost outputs. */
@Tag("simulation")
class WorkflowWorldsTest {
    private static final String BUNDLE = "sha256:" + "a".repeat(64);
    private static final String WORKFLOW = """
            {"id":"w","workdir":"%s","cpus":0.5,"mem":32,"command":"exit 0 40","retry":{"attempts":50},
             "unreachableTimeoutSeconds":20,"retryUnreachable":true,"steps":[
              {"name":"build","outputs":["bin"]},
              {"name":"test","after":["build"],"matrix":{"A":[1,2],"B":[1,2,3]},"outputs":["log"]},
              {"name":"ring","after":["build"],"array":3,"gang":true,"priority":1,"outputs":["sum"]},
              {"name":"pack","after":["test","ring"]},
              {"name":"alert","afterFailure":["pack"]}]}""".formatted(BUNDLE);
    private static final Map<String, Integer> INPUTS = Map.of("w--build", 0, "w--test", 1, "w--ring", 1, "w--pack", 9);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Seeds.count(2, 30));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldStartEachTaskOnlyWithCompleteInputsAndSucceed(long seed) {
        var cluster = cluster(seed).withAgentOperator().boot();
        var launched = new HashMap<TaskId, AgentId>();
        var lost = new HashSet<TaskId>();
        cluster.agents()
                .forEach(agent -> agent.host().failLaunches(config -> {
                    var task = config.task();
                    var inputs = task.files().orElseThrow().inputs();
                    assertThat(inputs)
                            .hasSize(INPUTS.get(task.name()))
                            .allMatch(
                                    input -> input.required() && input.agentId().equals(launched.get(input.taskId())));
                    launched.put(task.taskId(), task.agentId());
                    if (lost.size() < 4 && cluster.world().chance(0.3)) {
                        lost.add(task.taskId());
                    }
                    return inputs.stream()
                            .filter(input -> lost.contains(input.taskId()))
                            .findFirst()
                            .map(TaskFiles.Input::lostMessage);
                }));
        submit(cluster, WORKFLOW);

        var weather = new Weather(cluster);
        weather.blow(Duration.ofMillis(100), Duration.ofSeconds(40));
        cluster.run(Duration.ofMinutes(5));
        weather.calm();
        for (int minute = 0; minute < 40 && !get(cluster, "w").contains("\"w\",\"state\":\"succeeded\""); minute++) {
            cluster.run(Duration.ofMinutes(1));
        }

        assertThat(get(cluster, "w")).contains("\"succeeded\":11,\"failed\":0,\"skipped\":1");
        assertThat(cluster.world().reached().get("bundle served")).isGreaterThanOrEqualTo(11);
        cluster.converge(Duration.ofMinutes(10));
    }

    @Test
    void shouldStartATaskOnceTheNextLeaderHasServedItsBundle() {
        var cluster = cluster(1).boot();
        cluster.run(Duration.ofSeconds(3));
        var job = "{\"id\":\"j\",\"command\":\"run\",\"workdir\":\"%s\"}".formatted(BUNDLE);
        cluster.request(BatchWatch.BATCH, Http.request("POST", "/moorage/v1/batch", job), response -> {});
        cluster.runUntil(
                "an agent has the task",
                Duration.ofSeconds(10),
                () -> cluster.agents().stream().anyMatch(WorkflowWorldsTest::holdsTask));
        assertThat(cluster.world().reached()).doesNotContainKey("bundle served");

        cluster.master().losePower();
        cluster.run(Duration.ofSeconds(20));
        assertThat(busy(cluster)).isEmpty();
        cluster.heal();

        cluster.runUntil(
                "the task runs", Duration.ofMinutes(2), () -> busy(cluster).size() == 1);
        assertThat(cluster.world().reached()).containsEntry("bundle served", 1L);
    }

    private static boolean holdsTask(SimAgent agent) {
        return !agent.image().containers().isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKillAnAbandonedAttemptWhenItsAgentReturns(boolean failover) {
        var cluster = cluster(1).boot();
        submit(cluster, "{\"id\":\"j\",\"tasks\":[\"run\"],\"unreachableTimeoutSeconds\":5,\"retryUnreachable\":true}");
        cluster.run(Duration.ofSeconds(5));
        var first = busy(cluster).getFirst();

        first.kill();
        cluster.runUntil(
                "the retry runs", Duration.ofMinutes(5), () -> busy(cluster).size() == 2);
        if (failover) {
            cluster.master().losePower();
        }
        cluster.heal();
        cluster.run(Duration.ofMinutes(2));

        assertThat(busy(cluster)).hasSize(1).doesNotContain(first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRelayAnInputAfterAFailoverOrRerunItsStepIfItWasDeleted(boolean deleted) {
        var cluster = cluster(1).boot();
        var source = cluster.agents().getFirst();
        submit(cluster, """
    {"id":"w","cpus":0.5,"mem":32,"command":"exit 0 10","steps":[
      {"name":"build","outputs":["bin"],"constraints":[["hostname","IS","%1$s"]]},
      {"name":"wait","after":["build"],"constraints":[["hostname","UNLIKE","%1$s"]]},
      {"name":"use","after":["build","wait"],"constraints":[["hostname","UNLIKE","%1$s"]]}]}""".formatted(source.name()));
        var reached = cluster.world().reached();
        cluster.runUntil("the second step starts", Duration.ofMinutes(2), () -> reached.containsKey("input relayed"));

        source.kill();
        cluster.run(Duration.ofSeconds(30));
        assertThat(busy(cluster)).isEmpty();
        cluster.master().losePower();
        if (deleted) {
            source.host().deleteOutputs();
        }
        cluster.heal();
        cluster.run(Duration.ofMinutes(3));

        assertThat(get(cluster, "w")).contains("\"w\",\"state\":\"succeeded\"");
        assertThat(reached).containsEntry("input relayed", 2L);
        assertThat(reached.containsKey("remote input lost")).isEqualTo(deleted);
    }

    @Test
    void shouldEnforceTheTimeLimitWithoutAMaster() {
        var cluster = cluster(1).boot();
        submit(cluster, "{\"id\":\"j\",\"tasks\":[\"run\"],\"timeoutSeconds\":30}");
        cluster.runUntil(
                "the task runs", Duration.ofSeconds(10), () -> busy(cluster).size() == 1);

        cluster.master().losePower();
        cluster.runUntil(
                "the agent kills it",
                Duration.ofSeconds(40),
                () -> busy(cluster).isEmpty());
        cluster.heal();
        cluster.run(Duration.ofMinutes(1));

        assertThat(get(cluster, "j")).contains("\"timed_out\":1");
    }

    private static List<SimAgent> busy(SimCluster cluster) {
        return cluster.agents().stream()
                .filter(agent -> !agent.host().running().isEmpty())
                .toList();
    }

    private static SimCluster cluster(long seed) {
        return new SimCluster(seed, 3).host(BatchWatch.BATCH, new BatchSchedulerFactory());
    }

    private static void submit(SimCluster cluster, String definition) {
        cluster.run(Duration.ofSeconds(3));
        assertThat(Http.send(cluster, BatchWatch.BATCH, "POST", "/moorage/v1/batch", definition)
                        .status())
                .isEqualTo(201);
    }

    private static String get(SimCluster cluster, String id) {
        return Http.send(cluster, BatchWatch.BATCH, "GET", "/moorage/v1/batch/" + id, "")
                .body()
                .toUtf8();
    }
}

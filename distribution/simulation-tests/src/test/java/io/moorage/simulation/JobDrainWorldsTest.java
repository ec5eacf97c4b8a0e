package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.DrainConfig;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.cron.CronSchedulerFactory;
import io.moorage.engine.command.Command;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a drain does to a job that has 24 s of work left, on the production engines. */
class JobDrainWorldsTest {
    private static final String BATCH = "/moorage/v1/batch";

    private SimCluster cluster;

    @ParameterizedTest
    @CsvSource({
        // kind, defaults, deadline in seconds, event during the drain, seconds until the task has left
        "batch,  600, none, 24",
        "batch,  600, failover, 24",
        "batch,  600, cancel, 6",
        "batch,  10, none, 10",
        "batch,  0, none, 0",
        "cron,  600, none, 24",
        "cron,  600, failover, 24",
        "cron,  10, none, 10",
    })
    void shouldLetAJobUseTheTimeUntilTheDeadline(String kind, int deadline, String event, int left) {
        // given
        start();
        if (kind.equals("batch")) {
            submit("'command':'exit 0 30'");
        } else {
            var job = "{\"name\":\"job\",\"command\":\"exit 0 30\",\"cpus\":0.1,\"mem\":16,\"schedule\":\"R1//PT1H\"}";
            assertThat(Http.send(cluster, CronWatch.CRON, "POST", "/v1/scheduler/iso8601", job)
                            .status())
                    .isEqualTo(204);
        }
        var agent = busyAgent();
        cluster.run(Duration.ofSeconds(6));

        // when
        var drainedAt = cluster.world().now();
        drain(agent, deadline);
        if (!event.equals("none")) {
            cluster.run(Duration.ofSeconds(6));
        }
        if (event.equals("failover")) {
            cluster.master().kill();
            cluster.heal();
        } else if (event.equals("cancel")) {
            Http.send(cluster, BatchWatch.BATCH, "DELETE", BATCH + "/sweep", "");
        }

        // then
        cluster.runUntil("the task has left", Duration.ofMinutes(1), () -> isIdle(agent));
        assertThat(Duration.between(drainedAt, cluster.world().now()))
                .isBetween(Duration.ofSeconds(left - 1), Duration.ofSeconds(left + 3));
        cluster.runUntil(
                "the drain is complete",
                Duration.ofSeconds(5),
                () -> cluster.master()
                        .image()
                        .decided()
                        .agent(agent.agentId().orElseThrow())
                        .flatMap(admitted -> admitted.drain())
                        .filter(drain -> drain.state().name().equals("DRAINED"))
                        .isPresent());
    }

    @Test
    void shouldStopASlotAfterItsCurrentIndex() {
        // given
        start();
        var slots = new SimSlots(cluster, index -> Duration.ofSeconds(10));
        submit("'command':'x','array':8,'reuse':true,'concurrency':1");
        var agent = busyAgent();
        cluster.run(Duration.ofSeconds(2));

        // when
        drain(agent, 600);

        // then
        cluster.runUntil("the slot has left", Duration.ofSeconds(12), () -> isIdle(agent));
        cluster.runUntil("the job is over", Duration.ofMinutes(5), new BatchWatch(cluster)::ended);
        assertThat(slots.runs.values()).hasSize(8).containsOnly(1);
    }

    private void start() {
        cluster = new SimCluster(1, 2)
                .host(BatchWatch.BATCH, new BatchSchedulerFactory())
                .host(CronWatch.CRON, new CronSchedulerFactory())
                .boot();
        cluster.run(Duration.ofSeconds(3));
    }

    private void submit(String fields) {
        var job = "{'id':'sweep','cpus':1,'mem':32,%s}".formatted(fields).replace('\'', '"');
        assertThat(Http.send(cluster, BatchWatch.BATCH, "POST", BATCH, job).status())
                .isEqualTo(201);
    }

    private SimAgent busyAgent() {
        cluster.runUntil(
                "a task runs",
                Duration.ofSeconds(10),
                () -> !cluster.agents().stream().allMatch(JobDrainWorldsTest::isIdle));
        return cluster.agents().stream()
                .filter(agent -> !isIdle(agent))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isIdle(SimAgent agent) {
        return agent.host().running().isEmpty();
    }

    private void drain(SimAgent agent, int deadlineSeconds) {
        cluster.master()
                .operate(
                        ticket -> new Command.DrainAgent(
                                ticket,
                                agent.agentId().orElseThrow(),
                                new DrainConfig(Optional.empty(), false),
                                Duration.ofSeconds(deadlineSeconds)),
                        () -> {});
    }
}

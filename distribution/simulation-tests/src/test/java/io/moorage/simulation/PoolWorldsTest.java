package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.service.ServiceSchedulerFactory;
import io.moorage.simulation.PoolWorld.Pool;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pools plugin and the batch framework on the production engines, with a faulty provider. */
@Tag("simulation")
@Tag("slow")
class PoolWorldsTest {
    private static final int TASKS = 24;
    private static final PluginId SERVICE = new PluginId("service");

    static LongStream seeds() {
        var one = Long.getLong("moorage.simulation.seed");
        return one != null ? LongStream.of(one) : LongStream.rangeClosed(1, Seeds.count(1, 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldFinishAllWorkAndLeakNoMachine(long seed) {
        runWithFaults(new PoolWorld(seed, 1));
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldLeakNoMachineWithFreshSeeds() {
        Seeds.fresh(Duration.ofSeconds(10)).forEach(seed -> runWithFaults(new PoolWorld(seed, 3)));
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldDrainAMachineThatJoinsAfterItsDeletionWasRequested() {
        runWithFaults(new PoolWorld(11621749703515L, 3));
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldDetectTheLeakOfAnUntaggedMachine() {
        assertThatThrownBy(() -> {
                    for (long seed = 1; seed <= 10; seed++) {
                        var pools = new PoolWorld(seed, 1);
                        var pool = new Pool("plain", false, 0, 1000, 10_000, 10);
                        pools.provider.seed(Bug.TAGS_MACHINES_LATE);
                        pools.define(pool);
                        pools.provider.injectFaults();
                        pools.batch.create("exit 0 100", TASKS);
                        pools.batch.awaitEnd(Duration.ofHours(2));
                        pools.provider.heal();
                        pools.requireNoLeak(pool);
                    }
                })
                .hasMessageStartingWith("I26: pool 'plain' has leaked a machine");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("full")
    @Tag("simulation")
    void shouldTerminateNothingUntilARestoreIsConfirmed(long seed) {
        // given a backup that lacks the newest machines
        var pools = new PoolWorld(seed, 1);
        var cluster = pools.cluster;
        var pool = new Pool("plain", false, 0, 6, 15, 60);
        pools.define(pool);
        pools.provider.injectFaults();
        assertThat(pools.batch.create("exit 0 100", 12)).isEqualTo(201);
        pools.batch.run(pools.world.between(Duration.ZERO, Duration.ofMinutes(2)));
        var backup = BackupCommands.of(
                        cluster.master().released().orElseThrow(),
                        pools.world.now(),
                        new CountingCodec(pools.world, change -> false))
                .toList();
        pools.burst();
        pools.burst();

        // when it is restored and stays on hold for longer than every timeout of the pool
        cluster.masters().restore(ClusterLineage.successor(PoolWorld.ID, pools.world.now()), backup);
        pools.provider.invariant().restored();
        pools.forgetBursts();
        cluster.run(PoolWorld.JOIN_TIMEOUT);
        cluster.master().depose();
        pools.provider.heal();
        cluster.run(PoolWorld.JOIN_TIMEOUT.multipliedBy(2));
        var code = RestoreHold.confirmationCode(cluster.master().released().orElseThrow());
        cluster.master().operate(ticket -> new Command.ConfirmRestore(ticket, code), () -> {});
        cluster.run(Duration.ofMinutes(1));
        pools.terminateUnknown(pool);

        // then
        pools.awaitJobs();
        pools.requireNoLeak(pool);
    }

    @ParameterizedTest
    @ValueSource(ints = {-30, 30})
    void shouldChargeOnlyElapsedTimeAcrossAStepOfTheClock(int days) {
        // given a machine that costs 2 per hour
        var pools = new PoolWorld(1, 1);
        pools.define(new Pool("plain", false, 1, 1, 2, 60));
        pools.cluster.run(Duration.ofMinutes(6));

        // when
        pools.cluster.stepClock(Duration.ofDays(days));
        pools.cluster.run(Duration.ofMinutes(6));

        // then
        var path = "/moorage/v1/pools/costs?from=2000-01-01T00:00:00Z&to=2100-01-01T00:00:00Z";
        var costs = Http.require(pools.cluster, PoolWorld.POOLS, "GET", path, "", 200);
        assertThat(CronWatch.json(costs.body().toUtf8()).at("/rows/0/cost").asDouble())
                .isBetween(0.39, 0.4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldConvergeToALoweredMaximumWithoutKillingATask(long seed) {
        var pools = new PoolWorld(seed, 1);
        pools.define(new Pool("plain", false, 0, 3, 9, 300));
        submit(pools, "'id':'job','command':'exit 0 20','array':500,'cpus':1");
        pools.cluster.run(Duration.ofSeconds(90));
        assertThat(machines(pools)).hasSize(3);

        pools.restrict(new Pool("plain", false, 0, 1, 9, 300));
        pools.cluster.master().depose();
        pools.cluster.run(Duration.ofSeconds(60));

        assertThat(machines(pools)).hasSize(1);
        assertThat(pools.provider.cloud().all()).hasSize(4); // With the foreign machine.
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldReturnAMachineThatRunsOnlyRevocableTasks(long seed) {
        var pools = new PoolWorld(seed, 1);
        pools.define(new Pool("plain", false, 0, 1, 9, 60));
        submit(pools, "'id':'job','command':'exit 0 20','cpus':1");
        submit(pools, "'id':'spare','command':'exit 0 5','array':500,'cpus':1,'revocable':true");

        pools.cluster.runUntil(
                "a revocable task runs",
                Duration.ofMinutes(3),
                () -> machines(pools).stream()
                        .flatMap(machine -> machine.agent.stream())
                        .flatMap(agent -> agent.runningTasks().stream())
                        .anyMatch(task -> task.task().resources().anyRevocable()));
        pools.cluster.run(Duration.ofSeconds(100));

        assertThat(machines(pools)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldRentOneMachineForATaskThatNoMachineCanTake(long seed) {
        var pools = withService(seed, "'requirePorts':true,'portDefinitions':[{'port':31501}]");

        pools.cluster.run(Duration.ofMinutes(15));

        assertThat(pools.provider.cloud().all()).hasSize(2); // With the foreign machine.
        assertThat(machines(pools)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepEveryInstanceThroughAnInterruptionAndADrain(long seed) {
        var pools = withService(seed, "'instances':2,'portDefinitions':[]");
        var cluster = pools.cluster;
        cluster.run(Duration.ofSeconds(90));
        var first = machines(pools).getFirst();
        assertThat(first.agent.orElseThrow().runningTasks()).hasSize(2);

        pools.provider.cloud().interrupt(first, Duration.ofMinutes(2));
        awaitMove(pools, first);
        cluster.run(Duration.ofSeconds(10));
        var second = machines(pools).getFirst();
        cluster.agentOperator()
                .orElseThrow()
                .move(second.agent.flatMap(SimAgent::agentId).orElseThrow(), Duration.ofMinutes(5));
        awaitMove(pools, second);
    }

    private static void awaitMove(PoolWorld pools, SimCloud.Instance from) {
        pools.cluster.runUntil("the instances have moved", Duration.ofSeconds(90), () -> {
            assertThat(pools.cluster.running("web")).isGreaterThanOrEqualTo(2);
            return from.agent.orElseThrow().runningTasks().isEmpty();
        });
    }

    /** Returns a pool of interruptible machines, and an app that the owned agent is too small for. */
    private static PoolWorld withService(long seed, String fields) {
        var cluster = new SimCluster(seed, 0, 1, PoolWorld.ID)
                .host(SERVICE, new ServiceSchedulerFactory())
                .withAgentOperator();
        var pools = new PoolWorld(cluster, Resources.of(0.1, 256, 256));
        pools.define(new Pool("plain", true, 0, 4, 9, 60));
        var app = "{'id':'web','cmd':'run','cpus':0.5,'mem':64,'interruptible':true,%s}".formatted(fields);
        Http.require(cluster, SERVICE, "POST", "/v2/apps", app, 201);
        return pools;
    }

    private static void submit(PoolWorld pools, String fields) {
        var job = "{%s,'mem':64}".formatted(fields);
        Http.require(pools.cluster, BatchWatch.BATCH, "POST", "/moorage/v1/batch", job, 201);
    }

    private static List<SimCloud.Instance> machines(PoolWorld pools) {
        return pools.provider.invariant().of("plain");
    }

    private static void runWithFaults(PoolWorld pools) {
        var world = pools.world;
        var weather = new Weather(pools.cluster);
        var spot = new Pool("spot", true, 0, 2, 3, 5 + world.below(60));
        var plain = new Pool("plain", false, world.below(2), 3, 7, 5 + world.below(60));
        pools.define(spot);
        pools.define(plain);
        assertThat(pools.batch.createMixed(TASKS)).isEqualTo(201);
        pools.provider.injectFaults();
        weather.blow(Duration.ofSeconds(1), Duration.ofSeconds(90));
        for (int round = 0; round < 12; round++) {
            pools.burst();
            if (round == 2) {
                pools.define(new Pool("plain", false, 0, 5, 12, 10));
            } else if (round == 5) {
                pools.restrict(plain);
            } else if (round > 6 && world.chance(0.15)) {
                pools.remove(spot);
            }
        }
        weather.calm();
        pools.provider.heal();
        pools.awaitJobs();
        assertThat(pools.batch.checkMixed(TASKS)).as("observed exit codes").isPositive();
        pools.requireNoLeak(spot, plain);
    }
}

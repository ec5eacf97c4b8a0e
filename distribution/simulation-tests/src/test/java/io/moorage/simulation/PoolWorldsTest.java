package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ClusterLineage;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.simulation.PoolWorld.Pool;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pools plugin and the batch framework on the production engines, with a faulty provider. */
@Tag("simulation")
class PoolWorldsTest {
    private static final int TASKS = 24;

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

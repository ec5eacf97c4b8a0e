package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.PluginId;
import io.moorage.api.Resources;
import io.moorage.service.ServiceSchedulerFactory;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An update leaves a service on a rented machine, although the owned agent has room again. */
@Tag("simulation")
class RebalanceWorldsTest {
    private static final PluginId SERVICE = new PluginId("service");
    private static final PoolWorld.Pool POOL = new PoolWorld.Pool("plain", false, 0, 5, 100, 10);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Seeds.count(2, 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldReturnTheMachineThroughFailoversWithoutRentingAnother(long seed) {
        var pools = afterUpdate(seed);
        var cluster = pools.cluster;
        int started = pools.provider.cloud().all().size();

        if (seed % 2 == 0) {
            Http.require(cluster, SERVICE, "POST", "/v2/rebalance", "", 200);
        } else {
            optIn(cluster, POOL);
        }
        for (int i = 0; i < 3; i++) {
            var until = pools.world.now().plus(pools.world.between(Duration.ZERO, Duration.ofSeconds(20)));
            runServing(cluster, () -> pools.world.now().isAfter(until));
            cluster.master().kill();
            cluster.heal();
        }

        runServing(cluster, () -> pools.provider.invariant().of(POOL.id()).isEmpty());
        cluster.run(Duration.ofMinutes(2));
        assertThat(cluster.running("web")).isEqualTo(1);
        assertThat(pools.provider.cloud().all()).hasSize(started);
    }

    @Test
    void shouldLeaveAMachineThatTheMinimumKeeps() {
        var pools = afterUpdate(1);
        optIn(pools.cluster, new PoolWorld.Pool("plain", false, 1, 5, 100, 10));
        pools.cluster.run(Duration.ofMinutes(2));
        assertThat(pools.cluster.agents().getFirst().host().running()).isEmpty();
    }

    private static void optIn(SimCluster cluster, PoolWorld.Pool pool) {
        Http.require(
                cluster,
                PoolWorld.POOLS,
                "POST",
                "/moorage/v1/workloads/pool",
                pool.json().replace("'min'", "'rebalance':true,'min'"),
                200);
    }

    private static void runServing(SimCluster cluster, BooleanSupplier done) {
        cluster.runUntil("the step is complete", Duration.ofMinutes(5), () -> {
            assertThat(cluster.running("web")).isBetween(1L, 2L);
            return done.getAsBoolean();
        });
    }

    private static PoolWorld afterUpdate(long seed) {
        var cluster = new SimCluster(seed, 0, 1, PoolWorld.ID).host(SERVICE, new ServiceSchedulerFactory());
        var pools = new PoolWorld(cluster, Resources.of(1, 256, 256));
        pools.define(POOL);
        Http.require(cluster, SERVICE, "POST", "/v2/apps", "{'id':'web','cmd':'run','cpus':0.9,'ports':[]}", 201);
        cluster.run(Duration.ofSeconds(10));
        Http.require(cluster, SERVICE, "PUT", "/v2/apps/web", "{'env':{'VERSION':'2'}}", 200);
        cluster.run(Duration.ofMinutes(5));
        assertThat(pools.provider.invariant().of(POOL.id())).hasSize(1);
        assertThat(cluster.agents().getFirst().host().running()).isEmpty();
        return pools;
    }
}

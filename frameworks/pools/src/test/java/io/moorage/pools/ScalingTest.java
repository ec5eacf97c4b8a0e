package io.moorage.pools;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.MachineAttributes;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import io.moorage.api.machine.SupplyNote;
import io.moorage.api.scheduler.SchedulerCall;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ScalingTest {
    private final PoolHost pools = new PoolHost();

    @Test
    void shouldDoNothingWithoutAPool() {
        pools.waiting = 5;
        pools.run(60);
        assertThat(pools.host.takeCalls()).containsExactly(new SchedulerCall.Suppress(Set.of()));
    }

    @Test
    void shouldCountStartingMachinesAsSupplyAcrossAFailover() {
        pools.waiting = 2;
        pools.start("'max': 5, 'attributes': {'rack': 7}");
        pools.host.restart();
        pools.run(30);
        assertThat(pools.creates).hasSize(2);
        assertThat(pools.creates.getFirst().attributes())
                .containsEntry("rack", "7")
                .containsEntry(MachineAttributes.POOL, "p");
        assertThat(pools.host.capacity().notes()).singleElement().matches(SupplyNote::starting);
        assertThat(pools.machines().findValuesAsText("state")).containsExactly("STARTING", "STARTING");
    }

    @Test
    void shouldKeepTheMachinesOfAPoolWithAPathAcrossAFailover() {
        pools.waiting = 1;
        assertThat(pools.submit("shop/../gpu", PoolHost.SMALL, "'max': 5").status())
                .isEqualTo(422);
        assertThat(pools.submit("shop/gpu", PoolHost.SMALL, "'max': 5").status())
                .isEqualTo(201);
        pools.run(10);
        pools.host.restart();
        pools.run(30);

        assertThat(pools.creates).hasSize(1);
        assertThat(pools.creates.getFirst().machineId()).startsWith("shop-gpu-small-");
        assertThat(pools.creates.getFirst().attributes()).containsEntry(MachineAttributes.POOL, "shop/gpu");
        assertThat(pools.host
                        .get("/moorage/v1/workloads/pool/shop/gpu")
                        .path("id")
                        .asText())
                .isEqualTo("shop/gpu");
    }

    @Test
    void shouldReportHowLongMachinesTookToJoin() {
        pools.waiting = 1;
        pools.start("'max': 1");
        pools.run(20);
        assertThat(pools.host.get("/moorage/v1/pools/machines").path("bootSeconds"))
                .isEmpty();

        pools.agent(pools.creates.getFirst().machineId(), RentedAgent.State.ACTIVE, false);
        pools.run(6);
        assertThat(pools.host
                        .get("/moorage/v1/pools/machines")
                        .at("/bootSeconds/p")
                        .asDouble())
                .isBetween(20.0, 25.0);
    }

    @Test
    void shouldReportMachinesAndCostsThroughTheRoutesOfEveryKind() {
        var kind = "/moorage/v1/workloads/pool";
        pools.waiting = 1;
        pools.start("'max': 1");
        pools.run(120);

        assertThat(pools.host.get(kind + "/p?include=details").at("/tables/0/rows/0/0"))
                .isEqualTo(pools.machines().at("/0/id"));
        assertThat(pools.host.get(kind + "/p?view=output&command=describe").at("/output/machines"))
                .hasSize(1)
                .isEqualTo(pools.machines());
        assertThat(pools.host.get(kind + "?view=costs").at("/rows/0/workload").asText())
                .isEqualTo("p");
    }

    @Test
    void shouldNotRentAgainWhileANewAgentIsAdmittedButNotConnected() {
        pools.waiting = 1;
        pools.start("'max': 5");
        pools.agent(pools.creates.getFirst().machineId(), RentedAgent.State.DISCONNECTED, false);
        pools.run(20);
        assertThat(pools.creates).hasSize(1);
        pools.run(20);
        assertThat(pools.creates).hasSize(2);
    }

    @Test
    void shouldDeleteAnIdleMachineOnlyOnceItsAgentIsGone() {
        var id = pools.startWithMachine();
        pools.agent(id, RentedAgent.State.ACTIVE, true);
        pools.run(58);
        assertThat(pools.retirements()).isEmpty();
        pools.run(8);
        assertThat(pools.retirements()).containsExactly(Retirement.IF_IDLE);
        pools.agent(id, RentedAgent.State.RETIRING, true);
        pools.run(20);
        assertThat(pools.deletes).isEmpty();
        pools.agents.clear();
        pools.run(4);
        assertThat(pools.deletes).containsExactly(id);
        assertThat(pools.machines()).isEmpty();
    }

    @Test
    void shouldKeepTheMinimumAndMachinesWithData() {
        pools.start("'min': 1, 'max': 3, 'idleSeconds': 10");
        var first = pools.creates.getFirst().machineId();
        assertThat(pools.field("state")).isEqualTo("STARTING");
        pools.agent(first, RentedAgent.State.ACTIVE, true);
        pools.run(120);
        assertThat(pools.field("state")).isEqualTo("READY");
        assertThat(pools.retirements()).isEmpty();
        pools.agent(first, RentedAgent.State.ACTIVE, true, "volume 'db'");
        pools.start("'max': 3, 'idleSeconds': 10");
        pools.run(120);
        assertThat(pools.retirements()).isEmpty();
        assertThat(pools.machines().at("/0/keptBy/0").asText()).isEqualTo("volume 'db'");
    }

    @Test
    void shouldKeepAGangsMachinesWhileTheRestBoot() {
        pools.gang = true;
        pools.waiting = 2;
        pools.start("'max': 3, 'idleSeconds': 1");
        pools.agent(pools.creates.get(0).machineId(), RentedAgent.State.ACTIVE, true);
        pools.waiting = 1;
        pools.run(120);
        pools.agent(pools.creates.get(1).machineId(), RentedAgent.State.ACTIVE, true);
        pools.waiting = 0;
        pools.run(20);
        assertThat(pools.retirements()).isEmpty();
        pools.run(30);
        assertThat(pools.retirements()).containsExactly(Retirement.IF_IDLE);
    }

    @Test
    void shouldPauseForDemandThatNeverUsesItsMachines() {
        pools.start("'max': 1, 'idleSeconds': 1");
        for (int round = 1; round <= 2; round++) {
            pools.waiting = 1;
            pools.run(10);
            assertThat(pools.creates).hasSize(round);
            pools.waiting = 0;
            pools.agent(pools.creates.getLast().machineId(), RentedAgent.State.ACTIVE, true);
            pools.run(44);
            pools.agents.clear();
        }
        pools.waiting = 1;
        pools.run(240);
        assertThat(pools.creates).hasSize(2);
        assertThat(pools.host.capacity().notes().getFirst().message()).contains("were not used");
        pools.run(70);
        assertThat(pools.creates).hasSize(3);
    }

    @Test
    void shouldUseTheNextTypeWhenOneHasNoCapacity() {
        pools.fault = call -> Optional.of(ProviderException.Kind.NO_CAPACITY)
                .filter(kind -> call.call() instanceof ProviderCall.CreateMachine create
                        && create.type().name().equals("small"));
        pools.waiting = 1;
        pools.submit("p", PoolHost.SMALL + "," + PoolHost.LARGE, "'max': 1");
        pools.run(10);
        assertThat(pools.creates).extracting(create -> create.type().name()).containsExactly("small", "large");
        assertThat(pools.deletes).isEmpty();
    }

    @Test
    void shouldUseTheNextPoolAndReportAFailingProviderOnlyToOperators() {
        pools.failCalls(ProviderCall.CreateMachine.class, ProviderException.Kind.REJECTED);
        pools.waiting = 1;
        pools.start("'max': 3");
        pools.run(100);
        assertThat(pools.creates).hasSize(4);
        assertThat(pools.host.capacity().notes().getFirst().message())
                .contains("provider is failing")
                .doesNotContain("1234");
        var row = pools.host.get(PoolHost.PATH + "?view=rows&id=p").at("/workloads/0");
        assertThat(row.path("status").asText()).isEqualTo("unhealthy");
        assertThat(row.path("message").asText()).contains("1234");
        assertThat(pools.host.io().metrics())
                .anyMatch(metric -> "rejected".equals(metric.labels().get("kind")) && metric.value() == 4);
        pools.fault = call -> Optional.empty();
        pools.submit("q", PoolHost.LARGE, "'max': 1");
        pools.run(4);
        assertThat(pools.cloud.keySet()).singleElement().asString().startsWith("q-large-");
    }

    @Test
    void shouldSplitCostsByRoleWithFewWritesAndLoseNoneInAFailover() {
        var id = pools.startWithMachine();
        pools.host.takeCalls();
        pools.run(1000);
        pools.host.restart();
        pools.run(2600);
        assertThat(pools.host.takeCalls())
                .filteredOn(SchedulerCall.Put.class::isInstance)
                .hasSizeLessThan(35);
        pools.agents.remove(id);
        pools.run(600);
        pools.host.restart();
        var rows = pools.host.get("/moorage/v1/pools/costs").path("rows");
        assertThat(rows.at("/0/role").isNull()).isTrue();
        assertThat(rows.at("/1/role").asText()).isEqualTo("shop");
        assertThat(rows.at("/1/machineHours").asDouble()).isBetween(0.46, 0.505);
        assertThat(rows.at("/0/cost").asDouble() + rows.at("/1/cost").asDouble())
                .isBetween(0.5, 0.503);
        assertThat(pools.host
                        .get("/moorage/v1/pools/costs?to=2000-01-01T00:00:00Z")
                        .path("rows"))
                .isEmpty();
        assertThat(pools.host
                        .request("GET", "/moorage/v1/pools/costs?from=today", "")
                        .status())
                .isEqualTo(400);
    }
}

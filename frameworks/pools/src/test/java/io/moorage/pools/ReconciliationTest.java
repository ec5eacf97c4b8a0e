package io.moorage.pools;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.Machine;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.NodeProvider;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.RentedAgent;
import io.moorage.api.machine.Retirement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ReconciliationTest {
    private final PoolHost pools = new PoolHost();

    @Test
    void shouldRepeatTheSameCallAfterAnUnknownOutcomeOrAFailover() {
        pools.failCalls(ProviderCall.CreateMachine.class, ProviderException.Kind.UNKNOWN);
        pools.waiting = 1;
        pools.start("'max': 3");
        pools.run(6);
        pools.host.restart();
        pools.fault = call -> Optional.empty();
        pools.run(30);
        assertThat(pools.creates).hasSize(3).containsOnly(pools.creates.getFirst());
        assertThat(pools.cloud).hasSize(1);
    }

    @Test
    void shouldRentNoReplacementWhileAMachineThatAppearedAfterItsDeletionExists() {
        pools.failCalls(ProviderCall.CreateMachine.class, ProviderException.Kind.UNKNOWN);
        pools.waiting = 1;
        pools.start("'max': 1");
        for (int i = 0; i < 60 && pools.deletes.isEmpty(); i++) {
            pools.run(2);
        }
        var late = pools.deletes.getFirst();

        pools.failCalls(ProviderCall.DeleteMachine.class, ProviderException.Kind.UNKNOWN);
        pools.cloud.put(late, Machine.State.RUNNING);
        pools.host.restart();
        pools.run(60);

        assertThat(pools.cloud).containsOnlyKeys(late);
    }

    @Test
    void shouldDeleteAMachineThatAppearsAfterItsPoolWasRemoved() {
        pools.failCalls(ProviderCall.CreateMachine.class, ProviderException.Kind.UNKNOWN);
        pools.waiting = 1;
        pools.start("'max': 3");
        pools.host.request("DELETE", PoolHost.PATH + "/p", "");
        pools.run(120);
        assertThat(pools.host.get(PoolHost.PATH).path("workloads")).isEmpty();
        pools.host.restart();
        pools.cloud.put(pools.creates.getFirst().machineId(), Machine.State.RUNNING);
        pools.run(40);
        assertThat(pools.cloud).isEmpty();
        pools.run(600);
        assertThat(pools.host.committed().keySet())
                .noneMatch(key -> key.startsWith("pool/") || key.startsWith("machine/"));
        assertThat(pools.host.io().metrics()).isEmpty();
    }

    @Test
    void shouldTerminateAMachineThatNeverJoinsAndBackOff() {
        pools.waiting = 1;
        pools.start("'max': 3, 'joinTimeoutSeconds': 60");
        pools.run(70);
        assertThat(pools.cloud).isEmpty();
        assertThat(pools.field("message")).contains("did not join within 'joinTimeout'");
        pools.run(30);
        assertThat(pools.creates)
                .extracting(ProviderCall.CreateMachine::machineId)
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void shouldShowWhyTheProviderEndedANewMachine() {
        pools.waiting = 1;
        pools.start("'max': 1");
        pools.reason = "Volume limit exceeded";
        pools.cloud.put(pools.creates.getFirst().machineId(), Machine.State.TERMINATED);
        pools.run(10);
        assertThat(pools.field("message"))
                .endsWith("ended before it joined. The provider reports: Volume limit exceeded");
    }

    @Test
    void shouldApplyAShorterJoinTimeoutToAMachineThatIsStarting() {
        pools.waiting = 1;
        pools.start("'max': 1, 'joinTimeoutSeconds': 600");
        pools.run(70);
        assertThat(pools.deletes).isEmpty();
        pools.start("'max': 1, 'joinTimeoutSeconds': 60");
        pools.run(10);
        assertThat(pools.deletes).containsExactly(pools.creates.getFirst().machineId());
    }

    @Test
    void shouldAdoptUnknownMachinesThatJoinedOnlyAfterACompleteSurvey() {
        pools.complete = false;
        pools.cloud.put("p-small-aaaaaaaaaaaa", Machine.State.RUNNING);
        pools.agent("p-small-aaaaaaaaaaaa", RentedAgent.State.ACTIVE, false);
        pools.start("'max': 2, 'joinTimeoutSeconds': 60");
        pools.run(200);
        assertThat(pools.machines()).isEmpty();

        pools.complete = true;
        pools.run(70);

        assertThat(pools.deletes).isEmpty();
        assertThat(pools.machines().findValuesAsText("type")).containsExactly("small");
    }

    @Test
    void shouldMarkTheAgentOfAnUnknownMachineGoneOnlyIfItIsLostAndNoListShowsIt() {
        pools.agent("p-small-aaaaaaaaaaaa", RentedAgent.State.ACTIVE, true);
        pools.start("'max': 2, 'idleSeconds': 10");
        pools.run(400);
        pools.agent("p-small-aaaaaaaaaaaa", RentedAgent.State.DISCONNECTED, false);
        pools.run(280);
        assertThat(pools.retirements()).isEmpty();
        pools.run(60);
        assertThat(pools.retirements()).containsExactly(Retirement.GONE);
    }

    @Test
    void shouldCountAMachineTowardsTheMaximumWhileItsCreateCallMayTakeEffect() {
        pools.failCalls(ProviderCall.CreateMachine.class, ProviderException.Kind.UNKNOWN);
        pools.waiting = 1;
        pools.start("'max': 1");
        pools.run((int) NodeProvider.TIMEOUT.toSeconds());
        assertThat(pools.deletes).hasSize(1);
        assertThat(pools.creates).containsOnly(pools.creates.getFirst());
        pools.fault = call -> Optional.empty();
        pools.run(60);
        assertThat(pools.cloud).hasSize(1);
    }

    @Test
    void shouldDrainAnInterruptedMachineAndMarkItGoneWhenItEnds() {
        var id = pools.startWithMachine();
        pools.cloud.put(id, Machine.State.INTERRUPTED);
        pools.run(36);
        assertThat(pools.retirements()).containsExactly(Retirement.DRAIN);
        pools.agent(id, RentedAgent.State.RETIRING, false);
        pools.cloud.put(id, Machine.State.TERMINATED);
        pools.run(12);
        assertThat(pools.retirements()).containsExactly(Retirement.GONE);
    }

    @Test
    void shouldDrainAnInterruptedMachineWhileOtherAgentsAreMissing() {
        var id = pools.startWithMachine();
        pools.complete = false;
        pools.cloud.put(id, Machine.State.INTERRUPTED);
        pools.run(36);
        assertThat(pools.retirements()).containsExactly(Retirement.DRAIN);
    }

    @Test
    void shouldWarnOfMachinesThatAnotherAccountWouldLeak() {
        var id = pools.startWithMachine();
        var changed = pools.submit("p", PoolHost.SMALL, "'max': 3, 'role': 'cloud', 'secrets': {'key': 'other'}");
        assertThat(changed.status()).isEqualTo(409);
        pools.cloud.clear();
        pools.run(400);
        assertThat(pools.field("message")).contains("does not list '%s'".formatted(id));
    }

    @Test
    void shouldRentALargerTypeFirstIfEveryAgentServicesLeaveTooLittle() {
        pools.waiting = 1;
        pools.overhead = Map.of("p/small", Resources.of(0.1, 32, 0), "p/large", Resources.of(0.1, 32, 0));
        pools.submit("p", PoolHost.SMALL + "," + PoolHost.LARGE, "'max': 3");
        pools.run(10);
        assertThat(pools.creates).extracting(create -> create.type().name()).containsExactly("large");
        assertThat(pools.creates.getLast().type().resources().units("cpus")).isEqualTo(4);
    }

    @Test
    void shouldDescribeAttributesAsTheTextThatTheAgentGets() {
        var seen = new ArrayList<MachineTemplate>();
        pools.host.capacity().respondWith(templates -> {
            seen.addAll(templates);
            return new CapacitySurvey(true, List.of(), List.of(), Map.of());
        });
        pools.start("'max': 1, 'attributes': {'version': '1.10'}");
        assertThat(seen.getLast().agent().attributes()).containsEntry("version", new Value.Text("1.10"));
    }

    @Test
    void shouldTrustAListThatLacksAMachineOnlyIfItsAgentIsLost() {
        var id = pools.startWithMachine();
        pools.cloud.clear();
        pools.run(400);
        pools.cloud.put(id, Machine.State.RUNNING);
        pools.run(36);
        pools.agent(id, RentedAgent.State.DISCONNECTED, false);
        pools.cloud.clear();
        pools.run(20);
        assertThat(pools.retirements()).isEmpty();
        pools.run(30);
        assertThat(pools.retirements()).containsExactly(Retirement.GONE);
    }

    @Test
    void shouldTerminateALongDisconnectedMachineUnlessItHoldsData() {
        var id = pools.startWithMachine();
        pools.agent(id, RentedAgent.State.DISCONNECTED, false, "volume 'db'");
        pools.run(1000);
        assertThat(pools.deletes).isEmpty();
        pools.agent(id, RentedAgent.State.DISCONNECTED, false);
        pools.run(4);
        assertThat(pools.deletes).containsExactly(id);
        assertThat(pools.retirements()).isEmpty();
        pools.run(70);
        assertThat(pools.retirements()).containsExactly(Retirement.GONE);
    }

    @Test
    void shouldStayStoppingUntilTheProviderListsNoMachine() {
        var id = pools.startWithMachine();
        pools.agent(id, RentedAgent.State.ACTIVE, false, "volume 'db'");
        pools.host.request("DELETE", PoolHost.PATH + "/p", "");
        pools.run(10);
        assertThat(pools.retirements()).isEmpty();
        assertThat(pools.field("message")).contains("volume 'db'", "--purge");
        assertThat(pools.host
                        .request("DELETE", PoolHost.PATH + "/p?purge=true", "")
                        .status())
                .isEqualTo(409);
        pools.host.request("DELETE", PoolHost.PATH + "/p?purge=true&lose=" + id, "");
        assertThat(pools.retirements()).containsExactly(Retirement.DRAIN);
        pools.agents.clear();
        pools.failCalls(ProviderCall.DeleteMachine.class, ProviderException.Kind.UNKNOWN);
        pools.run(20);
        assertThat(pools.field("state")).isEqualTo("STOPPING");
        pools.fault = call -> Optional.empty();
        pools.run(40);
        assertThat(pools.cloud).isEmpty();
        assertThat(pools.host.get(PoolHost.PATH).path("workloads")).isEmpty();
    }

    @Test
    void shouldForgetAPoolByForceOnlyWhenItsProviderCannotList() {
        pools.startWithMachine();
        pools.host.request("DELETE", PoolHost.PATH + "/p", "");
        pools.host.request("DELETE", PoolHost.PATH + "/p?force=true", "");
        assertThat(pools.field("state")).isEqualTo("STOPPING");
        pools.fault = call -> Optional.of(ProviderException.Kind.REJECTED);
        pools.run(10);
        pools.host.request("DELETE", PoolHost.PATH + "/p?force=true", "");
        assertThat(pools.host.get(PoolHost.PATH).path("workloads")).isEmpty();
    }
}

package io.moorage.pools;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.RentedAgent;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OwnershipTest {
    private static final String OTHERS = "p-small-aaaaaaaaaaaa";

    private final PoolHost pools = new PoolHost();

    @Test
    void shouldNeitherTerminateNorCountAMachineOfAClusterWithTheSameTag() {
        pools.cloud.put(OTHERS, Machine.State.RUNNING);
        pools.start("'max': 1, 'joinTimeoutSeconds': 60");
        pools.run(1000);
        pools.waiting = 1;
        pools.run(10);

        assertThat(pools.deletes).isEmpty();
        assertThat(pools.creates).hasSize(1);
        assertThat(pools.field("message")).contains(OTHERS, "another ID", "terminateUnknown");
    }

    @Test
    void shouldLeaveTheMachinesOfTheOriginalClusterToItAlsoWhenACopyIsPurged() {
        var id = pools.startWithMachine();
        pools.agent(id, RentedAgent.State.DISCONNECTED, false);
        pools.cloud.put(OTHERS, Machine.State.RUNNING);
        pools.restore();
        pools.run(2000);
        assertThat(pools.field("message")).contains("2 in all");

        pools.host.request("DELETE", PoolHost.PATH + "/p?purge=true", "");
        pools.run(100);
        assertThat(pools.field("message")).contains("moor rm p --force");
        pools.host.request("DELETE", PoolHost.PATH + "/p?force=true", "");

        assertThat(pools.host.get(PoolHost.PATH).path("workloads")).isEmpty();
        assertThat(pools.deletes).isEmpty();
    }

    @Test
    void shouldNotTerminateAMachineFromTheBackupThatListsLackedForAWhile() {
        var id = pools.startWithMachine();
        pools.agent(id, RentedAgent.State.DISCONNECTED, false);
        pools.cloud.clear();
        pools.restore();
        pools.run(100);
        pools.agents.clear();
        pools.run(10);
        pools.cloud.put(id, Machine.State.RUNNING);
        pools.run(1000);

        assertThat(pools.deletes).isEmpty();
        assertThat(pools.field("message")).contains(id);
    }

    @Test
    void shouldNotTerminateAMachineThatItOnlyFoundAndThatTheFirstListsLacked() {
        pools.failCalls(ProviderCall.ListMachines.class, ProviderException.Kind.UNKNOWN);
        pools.start("'max': 1, 'joinTimeoutSeconds': 60");
        pools.agent(OTHERS, RentedAgent.State.DISCONNECTED, false);
        pools.run(10);
        pools.agents.clear();
        pools.run(100);
        assertThat(pools.host.committed()).containsKey("machine/" + OTHERS);

        pools.fault = call -> Optional.empty();
        pools.run(600);
        pools.cloud.put(OTHERS, Machine.State.RUNNING);
        pools.run(600);

        assertThat(pools.deletes).isEmpty();
        assertThat(pools.field("message")).contains(OTHERS);
    }

    @Test
    void shouldOwnAMachineWhoseAgentFollowedTheRestoreAlsoAfterAFailover() {
        var id = pools.startWithMachine();
        pools.restore();
        pools.run(10);
        pools.agent(id, RentedAgent.State.DISCONNECTED, false);
        pools.host.restart();
        pools.run(1000);

        assertThat(pools.deletes).containsExactly(id);
    }

    @Test
    void shouldTerminateAMachineThatARestoredClusterRequestedAndThatNeverJoins() {
        pools.restore();
        pools.waiting = 1;
        pools.start("'max': 1, 'joinTimeoutSeconds': 60");
        pools.run(70);

        assertThat(pools.deletes).containsExactly(pools.creates.getFirst().machineId());
    }

    @Test
    void shouldCountUnknownMachinesAfterARestoreUntilTheOperatorTerminatesThemOnce() {
        pools.cloud.put(OTHERS, Machine.State.RUNNING);
        pools.restore();
        pools.waiting = 1;
        pools.start("'max': 1");
        pools.run(20);
        assertThat(pools.creates).isEmpty();

        pools.start("'max': 1, 'terminateUnknown': true");
        pools.run(20);
        assertThat(pools.creates).hasSize(1);
        pools.cloud.put("p-later", Machine.State.RUNNING);
        pools.run(100);

        assertThat(pools.deletes).containsExactly(OTHERS);
        assertThat(pools.host.get(PoolHost.PATH + "/p").path("definition").toString())
                .contains("max")
                .doesNotContain("terminateUnknown");
    }
}

package io.moorage.pools;

import static io.moorage.api.machine.RentedAgent.State.ACTIVE;
import static io.moorage.api.machine.RentedAgent.State.DEACTIVATED;
import static io.moorage.api.machine.RentedAgent.State.RETIRING;
import static io.moorage.pools.PoolHost.LARGE;
import static io.moorage.pools.PoolHost.SMALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.machine.Machine;
import io.moorage.api.machine.ProviderCall;
import io.moorage.api.machine.ProviderException;
import io.moorage.api.machine.Retirement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changed limits, wrong types and broken types cost no more than they must, and block no work. */
final class SpendingTest {
    private final PoolHost pools = new PoolHost();

    private List<String> startBusy(int count) {
        pools.waiting = count;
        pools.start("'max': " + count);
        var ids = List.copyOf(pools.cloud.keySet());
        ids.forEach(id -> pools.agent(id, ACTIVE, false));
        pools.run(4);
        return ids;
    }

    @ParameterizedTest
    @ValueSource(strings = {"'max': 1", "'max': 3, 'budgetPerHour': 0.9"})
    void shouldCloseSurplusMachinesWithoutDataAndReopenThemWhenTheLimitRises(String limits) {
        var ids = startBusy(3);
        pools.agent(ids.get(2), ACTIVE, false, "volume 'db'");

        pools.start(limits);
        assertThat(pools.retirementsByMachine())
                .isEqualTo(Map.of(ids.get(0), Retirement.WHEN_IDLE, ids.get(1), Retirement.WHEN_IDLE));
        assertThat(pools.field("message")).contains("1 busy, 2 draining", "exceeds its maximum or budget");

        pools.agent(ids.get(0), DEACTIVATED, false);
        pools.agent(ids.get(1), DEACTIVATED, false);
        pools.host.restart();
        pools.start("'max': 2");
        assertThat(pools.retirementsByMachine())
                .isEqualTo(Map.of(ids.get(0), Retirement.CANCEL, ids.get(1), Retirement.WHEN_IDLE));
        assertThat(pools.creates).hasSize(3);
    }

    @Test
    void shouldLeaveAMachineThatAnOperatorDeactivated() {
        pools.agent(startBusy(1).getFirst(), DEACTIVATED, true);
        pools.start("'max': 0");
        pools.start("'max': 1");
        assertThat(pools.retirements()).isEmpty();
    }

    @Test
    void shouldTerminateStartingMachinesBeyondALoweredMaximum() {
        pools.waiting = 3;
        pools.start("'max': 3");
        pools.start("'max': 1");
        pools.run(10);
        assertThat(pools.cloud).containsOnlyKeys(pools.creates.getFirst().machineId());
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 2"})
    void shouldRentNoMoreForWorkThatItsMachinesCouldNotTake(boolean gang, int tasks) {
        pools.gang = gang;
        pools.waiting = tasks;
        pools.submit("p", SMALL + "," + LARGE, "'max': 9, 'idleSeconds': 10");
        pools.run(4);
        pools.cloud.keySet().forEach(id -> pools.agent(id, ACTIVE, true));
        pools.run(40);
        assertThat(pools.retirements()).containsExactly(Retirement.IF_IDLE);
        pools.agents.clear();

        pools.run(1700);
        assertThat(pools.creates).hasSize(tasks);
        assertThat(pools.note()).contains("could not take it", "ports");

        pools.run(120);
        assertThat(pools.creates).hasSize(2 * tasks);
    }

    @Test
    void shouldRentNoMoreForAMisfitWhoseMachineOtherWorkUsedFirst() {
        pools.waiting = 1;
        pools.start("'max': 1, 'idleSeconds': 10");
        var machine = pools.creates.getFirst().machineId();
        pools.agent(machine, ACTIVE, false);
        pools.run(20);
        pools.agent(machine, ACTIVE, true);
        pools.run(40);
        assertThat(pools.retirements()).containsExactly(Retirement.IF_IDLE);
        pools.agents.clear();

        pools.run(600);

        assertThat(pools.creates).hasSize(1);
    }

    @Test
    void shouldRentAgainForAMisfitThatIsSubmittedAgain() {
        pools.waiting = 1;
        pools.start("'max': 9");
        pools.agent(pools.creates.getFirst().machineId(), ACTIVE, true);
        pools.run(40);
        assertThat(pools.creates).hasSize(1);
        pools.since = pools.host.now();
        pools.run(4);
        assertThat(pools.creates).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 600})
    void shouldTryEveryTypeBeforeRepeatingOneThatDidNotJoin(int timeout) {
        pools.waiting = 1;
        var types = IntStream.rangeClosed(1, 6)
                .mapToObj(i -> SMALL.replace("small", "t" + i).replace("0.5", i + ".0"))
                .collect(Collectors.joining(","));
        pools.submit("p", types, "'max': 1, 'joinTimeoutSeconds': " + timeout);
        pools.run(6 * timeout + 50);
        assertThat(pools.createdTypes()).containsExactly("t1", "t2", "t3", "t4", "t5", "t6", "t1");
    }

    @Test
    void shouldNotSpendTheBudgetOfAnUntriedTypeOnOnesThatDidNotJoin() {
        var types = String.join(
                ",",
                SMALL.replace("small", "t1"),
                SMALL.replace("small", "t2"),
                SMALL.replace("small", "dear").replace("0.5", "2.0"));
        pools.waiting = 1;
        pools.submit("p", types, "'max': 9, 'budgetPerHour': 2, 'joinTimeoutSeconds': 60");
        pools.run(20);
        pools.waiting = 2;

        pools.run(240);

        assertThat(pools.createdTypes()).contains("dear");
    }

    @Test
    void shouldReachTheMinimumWithAnotherTypeWhenOneIsRejected() {
        pools.fault = call -> Optional.of(ProviderException.Kind.REJECTED)
                .filter(kind -> call.call() instanceof ProviderCall.CreateMachine create
                        && create.type().name().equals("small"));
        pools.submit("p", SMALL + "," + LARGE, "'min': 1, 'max': 1");
        pools.run(30);
        assertThat(pools.createdTypes()).containsExactly("small", "large");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'max': 1", "'max': 5, 'budgetPerHour': 1.6"})
    void shouldReplaceAnIdleMachineThatBlocksALargerOne(String limits) {
        pools.submit("p", SMALL + "," + LARGE, "'min': 1, " + limits);
        pools.run(4);
        var small = pools.creates.getFirst().machineId();
        pools.agent(small, ACTIVE, false);
        pools.cpus = 3;
        pools.waiting = 1;
        pools.run(60);
        assertThat(pools.retirements()).isEmpty();

        pools.agent(small, ACTIVE, true);
        pools.run(14);
        assertThat(pools.retirements()).containsExactly(Retirement.IF_IDLE);
        pools.agent(small, RETIRING, true);
        pools.run(10);
        pools.agents.clear();
        pools.run(10);
        assertThat(pools.createdTypes()).containsExactly("small", "large");
    }

    @Test
    void shouldKeepAnIdleMachineWhoseReturnWouldNotHelp() {
        pools.submit("p", SMALL + "," + LARGE, "'min': 1, 'max': 1, 'budgetPerHour': 1");
        pools.run(4);
        pools.agent(pools.creates.getFirst().machineId(), ACTIVE, true);
        pools.cpus = 3;
        pools.waiting = 1;
        pools.run(120);
        assertThat(pools.retirements()).isEmpty();
    }

    @Test
    void shouldReplaceAnIdleMachineWhoseTypeWasRemoved() {
        pools.start("'min': 1, 'max': 1");
        pools.agent(pools.creates.getFirst().machineId(), ACTIVE, true);
        pools.submit("p", LARGE, "'min': 1, 'max': 1, 'idleSeconds': 10");
        pools.run(40);
        assertThat(pools.retirements()).containsExactly(Retirement.IF_IDLE);
        pools.agents.clear();
        pools.run(10);
        assertThat(pools.createdTypes()).containsExactly("small", "large");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {"'max': 1 | 90", "'max': 1, 'noticeSeconds': 20 | 15"})
    void shouldLetServicesMoveForMostOfTheNotice(String fields, int seconds) {
        var id = startBusy(1).getFirst();
        pools.start(fields);
        pools.cloud.put(id, Machine.State.INTERRUPTED);
        pools.run(36);
        assertThat(pools.host.capacity().takeRetirements().getFirst().timeToMove())
                .contains(Duration.ofSeconds(seconds));
    }

    @Test
    void shouldRequestALargeScaleOutInSteps() {
        pools.waiting = 200;
        pools.start("'max': 200");
        assertThat(pools.machines().size()).isBetween(64, 100);
        pools.run(40);
        assertThat(pools.cloud).hasSize(200);
    }
}

package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.AgentId;
import io.moorage.api.DrainConfig;
import io.moorage.api.TaskKey;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.DrainInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an operator decides of agents is done, whatever dies meanwhile. */
class AgentOperatorWorldsTest {
    private static final int TASKS = 8;

    private final SimCluster cluster =
            new SimCluster(11, 3).keepRunning("steady", "run").withAgentOperator();
    private final AgentOperator operator = cluster.agentOperator().orElseThrow();

    /** The one that runs something. */
    private SimAgent busy() {
        return cluster.agents().stream()
                .filter(agent -> !agent.host().running().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private static AgentId id(SimAgent agent) {
        return agent.agentId().orElseThrow();
    }

    private void live() {
        cluster.boot();
        cluster.run(Duration.ofSeconds(3));
        cluster.want("steady", TASKS);
        cluster.runUntil("all run", Duration.ofMinutes(1), () -> cluster.running("steady") == TASKS);
    }

    private void killInTurns(SimAgent agent) {
        for (int round = 0; round < 10; round++) {
            cluster.run(Duration.ofMillis(200 + 113L * round));
            if (round % 3 != 0) {
                cluster.master().kill();
            }
            if (round % 3 != 1) {
                agent.kill();
            }
            cluster.run(Duration.ofMillis(300));
            cluster.heal();
        }
    }

    private boolean drained(AgentId id) {
        return cluster.master().released().stream()
                .flatMap(state -> state.decided().agent(id).stream())
                .flatMap(agent -> agent.drain().stream())
                .anyMatch(drain -> drain.state() == DrainInfo.State.DRAINED);
    }

    private void drain(SimAgent agent) {
        operator.drain(id(agent), new DrainConfig(Optional.of(Duration.ofSeconds(2)), false));
        cluster.run(Duration.ofSeconds(1));
    }

    @Test
    void shouldDeliverASignalAtMostOnceAndLeaveTheTaskRunning() {
        // given
        live();
        var agent = busy();
        var container = agent.host().running().getFirst();
        var task = new TaskKey(container.frameworkId(), container.task().taskId());
        var confirmed = new ArrayList<Integer>();
        cluster.run(Duration.ofSeconds(5)); // The master learns that the task is running.

        // when
        for (int signal : List.of(1, 15)) {
            operator.signal(task, signal, () -> confirmed.add(signal));
            cluster.run(Duration.ofSeconds(5));
        }
        operator.signal(task, 10, () -> {});
        killInTurns(agent);
        cluster.run(Duration.ofMinutes(1));

        // then
        assertThat(confirmed).containsExactly(1, 15);
        assertThat(agent.host().mainSignals()).startsWith(1, 15).doesNotHaveDuplicates();
        assertThat(agent.host().running()).contains(container);
        operator.signal(task, 9, () -> {});
        cluster.runUntil(
                "the task is replaced",
                Duration.ofMinutes(1),
                () -> !agent.host().running().contains(container) && cluster.running("steady") == TASKS);
    }

    @Test
    void shouldDrainWhateverDiesAndServeAgain() {
        // given
        live();
        var agent = busy();
        var id = id(agent);

        // when
        drain(agent);
        killInTurns(agent);

        // then
        cluster.runUntil("it is drained", Duration.ofMinutes(10), () -> drained(id));
        cluster.runUntil("others run its tasks", Duration.ofMinutes(10), () -> cluster.running("steady") == TASKS);
        assertThat(agent.host().running()).isEmpty();

        // when
        operator.reactivate(id);
        cluster.want("steady", 3 * TASKS);

        // then
        cluster.converge(Duration.ofMinutes(30));
        assertThat(agent.host().running()).isNotEmpty();
    }

    @Test
    void shouldReplaceWhatIsGoneWithItsAgentAndNeverTakeThatBack() {
        // given
        live();
        var agent = busy();
        var id = id(agent);

        // when
        operator.markGone(id);
        killInTurns(agent);

        // then
        cluster.converge(Duration.ofMinutes(30));
        assertThat(cluster.running("steady")).isEqualTo(TASKS);
        assertThat(id(agent)).isNotEqualTo(id);
        assertThat(cluster.master().image().decided().agent(id).filter(AdmittedAgent::gone))
                .isPresent();
    }

    private void takeDown(SimAgent agent) {
        operator.maintenance().schedule(List.of(agent));
        cluster.run(Duration.ofSeconds(1));
        operator.maintenance().down(agent);
        cluster.run(Duration.ofSeconds(1));
    }

    @Test
    void shouldTakeAMachineDownWhateverDiesAndBringItUpAgain() {
        // given
        live();
        var agent = busy();
        var id = id(agent);

        // when
        takeDown(agent);
        killInTurns(agent);

        // then
        cluster.runUntil("others run its tasks", Duration.ofMinutes(10), () -> cluster.running("steady") == TASKS);
        cluster.runUntil(
                "it runs nothing",
                Duration.ofMinutes(10),
                () -> agent.host().running().isEmpty());

        // when
        operator.maintenance().up(agent);
        cluster.want("steady", 3 * TASKS);

        // then
        cluster.converge(Duration.ofMinutes(30));
        assertThat(agent.host().running()).isNotEmpty();
        assertThat(id(agent)).isEqualTo(id);
    }

    @Test
    void shouldSeeARegistryThatForgetsWhichMachinesAreDown() {
        // given
        cluster.seed(Bug.FORGETS_DOWN_MACHINES);
        live();
        var agent = busy();

        // when, then
        assertThatThrownBy(() -> {
                    takeDown(agent);
                    killInTurns(agent);
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("I3: machine");
    }

    /** While the agent's process is dead, so that its tasks go on. */
    private void takeDownAndBringUp(SimAgent agent) {
        agent.kill();
        takeDown(agent);
        operator.maintenance().up(agent);
        cluster.run(Duration.ofSeconds(1));
        cluster.master().kill();
        cluster.heal();
        cluster.run(Duration.ofMinutes(5));
    }

    @Test
    void shouldTakeAnAgentBackOnlyAfterItsTasks() {
        // given
        live();
        var agent = busy();
        var id = id(agent);

        // when
        takeDownAndBringUp(agent);
        cluster.want("steady", 3 * TASKS);

        // then
        cluster.converge(Duration.ofMinutes(30));
        assertThat(agent.host().running()).isNotEmpty();
        assertThat(id(agent)).isEqualTo(id);
    }

    @Test
    void shouldSeeAgentsThatAreTakenBackWithTasksThatAreOver() {
        // given
        cluster.seed(Bug.FORGETS_AGENTS_TAKEN_DOWN);
        live();
        var agent = busy();

        // when, then
        assertThatThrownBy(() -> takeDownAndBringUp(agent))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("was already reported as terminal");
    }

    @Test
    void shouldSeeARegistryThatForgetsWhatDrains() {
        // given
        cluster.seed(Bug.FORGETS_DRAINS);
        live();
        var agent = busy();

        // when, then
        assertThatThrownBy(() -> {
                    drain(agent);
                    killInTurns(agent);
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("I3: agent '")
                .hasMessageContaining("although the master confirmed it");
    }

    @Test
    void shouldSeeAMasterThatDoesNotTellTheAgent() {
        // given
        cluster.seed(Bug.TELLS_NO_DRAIN);
        live();
        var agent = busy();

        // when
        drain(agent);

        // then
        assertThatThrownBy(() -> cluster.runUntil("it is drained", Duration.ofMinutes(10), () -> drained(id(agent))))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("Timed out")
                .hasMessageContaining("this condition: it is drained");
    }
}

package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskState;
import io.moorage.api.demand.AgentChoice;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.command.Command;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import io.moorage.engine.sharing.status.Remedy;
import io.moorage.link.ReclaimEstimate;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Roles share revocable resources. The agent has 8 CPUs. */
@Tag("slow")
class RevocableSharingTest {
    private static final Resources AGENT = Resources.of(8, 4096, 0);

    private final Pool pool = new Pool(0, EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(3)));
    private final FakeAgent agent = pool.addLending(AGENT);
    private final Team first = pool.revocableTeam("a");
    private final Team second = pool.revocableTeam("b");

    @Test
    void shouldEvictTheYoungestTasksAfterTheDelayUntilTheSharesAreFair() {
        reclaim(8, false);
        start(first, "old", 2, 2);
        start(first, "young", 2, 6);

        second.submit("late", 2, 8).revocable();
        pool.run(2.5);
        assertThat(evicted()).isEmpty();
        assertThat(shares().used(new Role("a"))).isEqualTo(1);
        assertThat(shares().fair(new Role("b"))).isCloseTo(0.5, within(1e-6));

        pool.run(60);
        assertThat(evicted()).containsExactly("young", "young");
        assertThat(List.of(first.cpus(), second.cpus())).containsExactly(4.0, 4.0);
    }

    @Test
    void shouldEvictNothingWithoutTheFlag() {
        var other = new Pool(0, EngineConfig.DEFAULT);
        other.addLending(AGENT);
        var holder = other.revocableTeam("a");
        holder.submit("early", 1, 8).revocable();
        other.run(1);

        other.revocableTeam("b").submit("late", 1, 8).revocable();
        other.run(30);

        assertThat(holder.cpus()).isEqualTo(8);
        assertThat(holder.stopped()).isZero();
    }

    @Test
    void shouldFollowWeightsAndIgnoreGuarantees() {
        pool.weight("b", 3);
        pool.guarantee("a", 8);
        start(first, "early", 1, 16);

        start(second, "late", 1, 16);
        pool.run(30);

        assertThat(List.of(first.cpus(), second.cpus())).containsExactly(2.0, 6.0);
        assertThat(evicted()).hasSize(6);
    }

    @Test
    void shouldEvictNoMoreThanTheLimitLeavesBesideRegularTasks() {
        pool.limit("b", 3);
        var regular = pool.team("b");
        regular.submit("service", 2, 1);
        pool.run(1);
        start(first, "early", 1, 16);

        start(second, "late", 1, 16);
        pool.run(30);

        assertThat(List.of(regular.cpus(), second.cpus())).containsExactly(2.0, 1.0);
        assertThat(evicted()).hasSize(1);
    }

    @Test
    void shouldKeepTheRoomUntilTheLastVictimHasGone() {
        start(first, "small", 1, 16);
        var large = second.submit("large", 3, 1).revocable();
        for (int step = 0; step < 40 && evicted().isEmpty(); step++) {
            pool.run(0.25);
        }
        assertThat(large.remedy().map(Remedy::kind)).contains(Remedy.Kind.PREEMPTING);

        var victim = agent.heard(ToAgent.Kill.class).getFirst();
        agent.says(victim.frameworkId(), victim.taskId(), TaskState.TASK_KILLED);
        pool.scene().advance(Duration.ofSeconds(2));

        assertThat(victim.gracePeriod()).contains(Duration.ofSeconds(3));
        assertThat(first.framework().offers())
                .noneMatch(offer -> offer.resources().anyRevocable());
        pool.run(30);
        assertThat(List.of(first.cpus(), second.cpus())).containsExactly(5.0, 3.0);
        assertThat(evicted()).hasSize(3);
    }

    @Test
    void shouldEvictNothingIfTheSharesWouldGetNoFairer() {
        start(first, "small", 1, 8);

        second.submit("huge", 8, 1).revocable();
        pool.run(30);

        assertThat(evicted()).isEmpty();
    }

    @Test
    void shouldEvictNothingForATaskThatNeedsAResourceThatNoAgentHas() {
        start(first, "early", 1, 8);

        second.submit("gpu", 1, 1).withGpus(1).revocable();
        start(second, "huge", 8, 1);
        pool.run(30);

        assertThat(evicted()).isEmpty();
    }

    @Test
    void shouldEvictOnlyOnAnAgentThatSuitsTheWaitingTask() {
        start(first, "old", 1, 8);
        var other = pool.addLending(AGENT);
        start(first, "young", 1, 8);

        second.submit("late", 1, 1).revocable().on(except(other));
        pool.run(30);

        assertThat(evicted()).containsExactly("old");
        assertThat(second.cpus()).isEqualTo(1);
    }

    @Test
    void shouldEvictNothingOnAnAgentThatHasPausedLending() {
        reclaim(8, false);
        start(first, "early", 1, 8);
        reclaim(8, true);

        start(second, "late", 1, 8);
        pool.run(30);

        assertThat(evicted()).isEmpty();
    }

    @Test
    void shouldPreferAnOlderTaskToAGang() {
        start(first, "single", 1, 5);
        first.submit("gang", 1, 3).revocable().together();
        pool.run(1);

        start(second, "late", 1, 1);
        pool.run(30);

        assertThat(evicted()).containsExactly("single");
    }

    @Test
    void shouldEvictAWholeGangOnlyIfItsRoleStaysAhead() {
        first.submit("small", 1, 3).revocable().together();
        first.submit("large", 1, 5).revocable().together();
        pool.run(1);

        start(second, "late", 1, 8);
        pool.run(30);

        assertThat(evicted()).containsExactly("small", "small", "small");
        assertThat(List.of(first.cpus(), second.cpus())).containsExactly(5.0, 3.0);
    }

    @Test
    void shouldMakeRoomForAllMembersOfAWaitingGang() {
        start(first, "early", 1, 16);

        second.submit("gang", 1, 4).revocable().together();
        pool.run(30);

        assertThat(evicted()).hasSize(4);
        assertThat(second.cpus()).isEqualTo(4);
    }

    @Test
    void shouldReturnUnusedRoomAndEvictNoMoreForThatFramework() {
        start(first, "early", 1, 8);

        second.submit("late", 1, 2).revocable().fussy();
        pool.run(60);

        assertThat(evicted()).hasSize(2);
        assertThat(first.cpus()).isEqualTo(8);
    }

    static LongStream seeds() {
        return LongStream.range(0, 12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldComeToRestWithTasksOfAnySize(long seed) {
        var random = new Random(seed);
        pool.addLending(AGENT);
        var teams = List.of(first, second, pool.revocableTeam("c/x"), pool.revocableTeam("c/y"));
        pool.weight("b", 1 + random.nextInt(3));
        for (var team : teams) {
            start(team, "one", 0.5 * (1 + random.nextInt(6)), 1 + random.nextInt(20));
            start(team, "two", 0.5 * (1 + random.nextInt(6)), 1 + random.nextInt(20));
        }
        pool.run(30);
        var settled = evicted();

        pool.run(15);

        assertThat(evicted()).isEqualTo(settled);
        assertThat(second.cpus()).isPositive();
        assertThat(pool.scene().leadership().sharing().remedies()).isEmpty();
    }

    private void start(Team team, String id, double cpus, int count) {
        team.submit(id, cpus, count).revocable();
        pool.run(1);
    }

    /** Fills the agent with a regular task that leaves the CPUs idle. */
    private void reclaim(double cpus, boolean paused) {
        if (pool.scene().live(agent.id()).used().isEmpty()) {
            pool.team("web").submit("service", cpus, 1);
            pool.run(1);
        }
        var idle = Resources.of(cpus, 0, 0);
        pool.scene()
                .submit(new Command.AgentEstimated(
                        agent.id(),
                        agent.session(),
                        new ReclaimEstimate(idle, idle, Optional.empty(), List.of(), false).withPaused(paused)));
    }

    private static AgentChoice except(FakeAgent excluded) {
        var any = AgentChoice.ANY;
        return new AgentChoice(
                any.constraints(), any.only(), List.of(excluded.id()), any.tasksPerAgentMax(), any.runtimes());
    }

    private FairShares shares() {
        var scene = pool.scene();
        return FairShares.ofRevocable(
                scene.state(),
                EngineConfig.DEFAULT.allocation(),
                scene.leadership().sharing().demands(),
                scene.now());
    }

    private List<String> evicted() {
        return pool.agents().stream()
                .flatMap(one -> one.heard(ToAgent.Kill.class).stream())
                .map(kill -> kill.taskId().value().replaceFirst("\\..*", ""))
                .toList();
    }

    @Test
    void shouldEvictASiblingThatHoldsAllOfTheParentsLimit() {
        var wide = new Pool(0, EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(3)));
        wide.addLending(Resources.of(8, 4096, 0));
        wide.addLending(Resources.of(8, 4096, 0));
        wide.limit("c", 8);
        var first = wide.revocableTeam("c/x");
        var second = wide.revocableTeam("c/y");
        first.submit("x", 1, 16).revocable();
        wide.run(1);

        second.submit("y", 1, 16).revocable();
        wide.run(30);

        assertThat(List.of(first.cpus(), second.cpus())).containsOnly(4.0);
        assertThat(first.stopped() + second.stopped()).isEqualTo(4);
    }
}

package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.engine.TestTier;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three masters that share a grid: scripted failovers, each with a seeded bug that it must catch, and random faults. */
@Tag("simulation")
class FailoverWorldsTest {
    private static final int SEEDS = TestTier.seeds(2, 12);
    private static final Duration SOON = Duration.ofSeconds(20);

    @Test
    void shouldHoldSequence5ADeposedLeaderWritesToTheGridAfterTheFailover() {
        // Depending on which late write arrives last, a standby has a wrong copy or none.
        check(Bug.WRITES_UNDER_NEWEST_TERM, "I18: the copy|the standbys follow", cluster -> {
            // given a leader that is paused with an append in flight and all pages to write
            cluster.want("app", 3);
            var old = cluster.master();
            var before = old.published();
            cluster.runUntil("a turn is released", SOON, () -> !old.published().equals(before));
            old.pause(Duration.ofSeconds(15));
            cluster.grid().orElseThrow().loseMember();
            awaitSuccessor(cluster, old);
            cluster.run(Duration.ofSeconds(3));
            cluster.want("app", 4);

            // when it resumes
            cluster.run(SOON);

            // then
            assertThat(cluster.world().reached())
                    .containsKeys("late grid append", "late grid page", "late grid manifest");
            settle(cluster, 4);
        });
    }

    @Test
    void shouldHoldSequence6ALeaderResumesAfter120SecondsWithQueuedEffects() {
        check(Bug.IGNORES_LEASE, "I18: the leader", cluster -> {
            // given a leader that is paused between a commit and its response
            var old = cluster.master();
            old.at(SimRegistry.Moment.COMMITTED, () -> old.pause(Duration.ofMinutes(2)));
            cluster.want("app", 1);
            awaitSuccessor(cluster, old);
            cluster.converge(SOON);
            assertThat(cluster.running("app"))
                    .as("the successor acts on the commit")
                    .isEqualTo(1);
            cluster.want("app", 4);
            cluster.run(SOON);
            var tasks = running(cluster);

            // when it resumes
            cluster.run(Duration.ofMinutes(2));

            // then the outdated response never arrives, and no task is touched
            assertThat(cluster.confirmed("app")).isEqualTo(4);
            settle(cluster, 4);
            assertThat(running(cluster)).isEqualTo(tasks);
        });
    }

    @Test
    void shouldServeNoTaskListAfterLosingTheGridUntilAllAgentsAreBack() {
        check(Bug.SERVES_INCOMPLETE_STATE, "I19", cluster -> {
            var tasks = running(cluster);

            cluster.masters().all().forEach(SimMaster::kill);
            cluster.grid().orElseThrow().loseEverything();
            cluster.heal();
            cluster.runUntil(
                    "a master leads", SOON, () -> cluster.master().published().isPresent());

            assertThat(cluster.master().published().orElseThrow().unknownAgents())
                    .hasSize(2);
            settle(cluster, 2);
            assertThat(running(cluster)).isEqualTo(tasks);
        });
    }

    @Test
    void shouldShowTheTasksOfAbsentAgentsThroughTwoFailoversUntilTheyAreUnreachable() {
        var cluster = start(cluster(1));
        var tasks = running(cluster);
        cluster.agents().forEach(agent -> cluster.network().cutOff(agent.name()));

        for (int failover = 0; failover < 2; failover++) {
            var old = cluster.master();
            old.kill();
            awaitSuccessor(cluster, old);

            assertThat(shown(cluster)).isEqualTo(tasks);
            assertThat(cluster.master().published().orElseThrow().offerableAgents())
                    .isEmpty();
            old.boot();
            cluster.runUntil("the standbys follow", SOON, cluster::followed);
        }
        cluster.run(Duration.ofSeconds(80));

        assertThat(shown(cluster)).isEmpty();
        assertThat(cluster.master().published()).isEqualTo(cluster.master().released());
        assertThat(cluster.followed()).isTrue();
    }

    @Test
    void shouldLetNoWriteThatWaitedInAPausedStandbyUndoALaterOne() {
        var reached = new HashSet<String>();
        for (long seed = 1; seed <= SEEDS; seed++) {
            var cluster = new SimCluster(seed, 1, 3).boot();
            new SimLateWrites(cluster).start();
            new Weather(cluster).blow(Duration.ofSeconds(10), Duration.ofSeconds(60));
            cluster.run(Duration.ofMinutes(2));
            reached.addAll(cluster.world().reached().keySet());
        }
        assertThat(reached).contains("late write rejected", "write forwarded");

        var broken = new SimCluster(1, 1, 3).boot();
        new SimLateWrites(broken).seed(Bug.FORWARDS_LATE_WRITES).start();
        assertThatThrownBy(() -> broken.run(Duration.ofMinutes(10))).hasMessageContaining("undid the confirmed");
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldKeepAllInvariantsUnderRandomFaults() {
        var reached = new HashSet<String>();

        for (long seed = 1; seed <= SEEDS; seed++) {
            reached.addAll(RandomWorld.withThreeMasters(seed).reached().keySet());
        }

        assertThat(reached).contains("warm failover", "cold failover", "fault leader paused", "fault grid lost");
    }

    private static void check(Bug bug, String violation, Consumer<SimCluster> script) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            script.accept(start(cluster(seed)));
        }
        var broken = start(cluster(1).seed(bug));
        assertThatThrownBy(() -> script.accept(broken))
                .satisfies(error -> assertThat(String.valueOf(error.getMessage())
                                .lines()
                                .findFirst()
                                .orElseThrow())
                        .containsPattern(violation));
    }

    private static SimCluster cluster(long seed) {
        return new SimCluster(seed, 2, 3).keepRunning("app", "run").withFollower();
    }

    private static SimCluster start(SimCluster cluster) {
        cluster.boot().run(Duration.ofSeconds(5));
        cluster.want("app", 2);
        settle(cluster, 2);
        return cluster;
    }

    private static void settle(SimCluster cluster, int tasks) {
        cluster.converge(Duration.ofMinutes(4));
        cluster.runUntil("the standbys follow", SOON, cluster::followed);
        assertThat(running(cluster)).hasSize(tasks).isEqualTo(shown(cluster));
    }

    private static void awaitSuccessor(SimCluster cluster, SimMaster old) {
        cluster.runUntil(
                "another master leads",
                SOON,
                () -> !cluster.master().equals(old)
                        && cluster.master().published().isPresent());
    }

    private static Set<TaskId> running(SimCluster cluster) {
        return cluster.agents().stream()
                .flatMap(agent -> agent.runningTasks().stream())
                .map(config -> config.task().taskId())
                .collect(Collectors.toSet());
    }

    private static Set<TaskId> shown(SimCluster cluster) {
        return cluster.master().published().orElseThrow().agents().stream()
                .flatMap(agent -> agent.tasks().keySet().stream())
                .map(TaskKey::taskId)
                .collect(Collectors.toSet());
    }
}

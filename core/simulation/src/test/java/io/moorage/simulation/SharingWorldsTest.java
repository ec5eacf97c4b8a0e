package io.moorage.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.engine.TestTier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
@Tag("slow")
class SharingWorldsTest {
    @Test
    void shouldShareFairlyAndStarveNothingAfterFaults() {
        Set<String> reached = ConcurrentHashMap.newKeySet();

        LongStream.rangeClosed(1, TestTier.seeds(1, 40))
                .parallel()
                .forEach(
                        seed -> reached.addAll(SharingWorld.live(seed).reached().keySet()));

        assertThat(reached).contains("remedy HOLDING", "remedy RELEASING", "change ReclaimEstimated");
        if (TestTier.FULL) {
            assertThat(reached)
                    .contains(
                            "remedy PREEMPTING",
                            "remedy OVER_QUOTA",
                            "backfill",
                            "replacement hold",
                            "change RolesPaused",
                            "fault clock stepped",
                            "fault partition",
                            "fault leader paused");
        }
    }

    /** One task of 'large' fills the role's share, and its successor would get each ordinary offer before 'quick'. */
    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldServeTheFirstInLineWhenItsRoleFallsBelowItsShare() {
        assertThatCode(() -> new SharingWorld(35).boot().faults(3).takeTurns()).doesNotThrowAnyException();
    }

    @Test
    void shouldSeeLargeWorkStarveWithoutDemand() {
        var world = new SharingWorld(1);
        world.cluster().seed(Bug.DROPS_DEMAND);

        assertThatThrownBy(() -> world.boot().takeTurns()).hasMessageStartingWith("I24");
    }

    @Test
    void shouldSeeAFrameworkStarveAfterItHasRunATask() {
        // given
        var job = DemandScheduler.of("job", "jobs", 1, "exit 0 20");
        var cluster = new SimCluster(1, 1).keepRunning(job);
        var progress = new ProgressInvariant(cluster);
        cluster.boot().run(Duration.ofSeconds(3));
        cluster.want("job", 1);
        cluster.runUntil("the job runs", Duration.ofMinutes(1), () -> cluster.running("job") == 1);

        // when: the job stops running tasks
        cluster.world().after(Duration.ofSeconds(10), () -> cluster.want("job", 0));

        // then
        assertThatThrownBy(() -> progress.requireTurns(List.of(job)))
                .hasMessageStartingWith("I24: 'job' has waited for more than PT3M.");
    }

    @Test
    void shouldSeeUnfairSharesAndAMissingGuaranteeWithoutDemand() {
        var world = new SharingWorld(1);
        world.cluster().seed(Bug.DROPS_DEMAND);

        assertThatThrownBy(() -> world.boot().share()).hasMessageStartingWith("I25: '");
        assertThatThrownBy(world::claimGuarantee).hasMessageStartingWith("I22");
    }

    @Test
    void shouldSeeTasksStopAfterTheSharesHaveSettled() {
        var world = new SharingWorld(1).boot().share();
        world.cluster().master().setWeights(Map.of(new Role("first"), 0.01, new Role("second"), 100.0));

        assertThatThrownBy(world::stayQuiet).hasMessageStartingWith("I25: tasks were stopped");
    }
}

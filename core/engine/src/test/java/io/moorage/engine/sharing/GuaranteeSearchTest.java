package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.OfferSlice;
import io.moorage.api.OfferTerms;
import io.moorage.api.Resources;
import io.moorage.api.Value;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.FakeFramework;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which tasks are preempted for the guarantee of a framework that reports no demand. Agents have 4 CPUs. */
class GuaranteeSearchTest {
    private static final EngineConfig PREEMPTING = EngineConfig.DEFAULT.preemptingAfter(Duration.ofSeconds(2));

    private Pool pool = new Pool(2, PREEMPTING);

    private Team holder(String role, int priority, double cpus, int count) {
        pool.priority(role, priority, true);
        var team = pool.team(role).withoutDemand();
        team.submit("tasks", cpus, count);
        pool.run(1);
        return team;
    }

    /** Returns the number of tasks that are preempted in the first round. */
    private int starve(String role, double cpus, OfferTerms terms) {
        pool.guarantee(role, cpus);
        new FakeFramework(pool.scene(), "starved").in(role).on(terms).subscribe();
        pool.scene().advance(Duration.ofMillis(3_500));
        return pool.scene().state().decided().killIntents().size();
    }

    @Test
    void shouldContinueOnTheNextAgentIfNoneHasRoomForAll() {
        holder("batch", -1, 1, 8);

        assertThat(starve("prod", 6, OfferTerms.NONE)).isEqualTo(6);
    }

    @Test
    void shouldMakeRoomForWholeSlices() {
        holder("batch", -1, 1, 8);
        var slice = new OfferSlice(new TreeMap<>(Map.of(Resources.CPUS, Value.Scalar.of(3))), 1);

        assertThat(starve("prod", 4, OfferTerms.NONE.with(slice))).isEqualTo(6);
    }

    @Test
    void shouldTakeFromOthersWhatAGuaranteeProtects() {
        pool = new Pool(1, PREEMPTING);
        pool.guarantee("owed", 2);
        holder("owed", -5, 1, 3);
        holder("batch", -1, 1, 1);

        assertThat(starve("prod", 3, OfferTerms.NONE)).isEqualTo(2);
    }

    @Test
    void shouldMoveResourcesWithinAGuaranteeThatCoversBothRoles() {
        pool = new Pool(1, PREEMPTING);
        pool.guarantee("prod", 4);
        holder("prod/batch", -1, 1, 4);

        assertThat(starve("prod/web", 1, OfferTerms.NONE)).isEqualTo(1);
    }

    @Test
    void shouldPreemptALimitedNumberOfTasksAtOnce() {
        pool = new Pool(30, PREEMPTING);
        holder("batch", -1, 1, 120);

        assertThat(starve("prod", 119, OfferTerms.NONE)).isEqualTo(RoomPlanner.VICTIMS_MAX);
    }
}

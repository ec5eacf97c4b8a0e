package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Offer;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Scene;
import io.moorage.engine.scene.Team;
import io.moorage.engine.sharing.status.Remedy;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Waiting work gets its turn, whatever its size. */
@Tag("slow")
class HoldsTest {
    private final Pool pool = new Pool(2, EngineConfig.DEFAULT);
    private final Team batch = pool.batch("batch");

    /** Fills the CPUs with tasks that end one at a time, and keeps more of them waiting. */
    private void stream(Team team, int cpus) {
        for (int i = 0; i < cpus; i++) {
            team.submit("first" + i, 1, 1).running(10 + 3L * i);
        }
        pool.run(1);
        team.submit("small", 1, 10_000).running(25);
    }

    @Test
    void shouldStartALargeTaskBehindSmallOnesOfItsRole() {
        stream(batch, 8);
        var large = batch.submit("large", 4, 1).running(5);

        pool.run(50);

        assertThat(large.starts()).hasSize(1);
        assertThat(batch.cpus()).isEqualTo(8);
    }

    @Test
    void shouldStartAGangThatNeedsTheWholeClusterBehindAnotherRole() {
        stream(batch, 8);
        var gang = pool.batch("other").submit("gang", 1, 8).together().running(5);

        pool.run(50);

        assertThat(gang.starts()).hasSize(8).containsOnly(gang.starts().getFirst());
        assertThat(batch.cpus()).isEqualTo(8);
    }

    @Test
    void shouldStartALargeTaskUnderItsRolesLimit() {
        pool.limit("batch", 4);
        stream(batch, 4);
        var large = batch.submit("large", 4, 1).running(5);

        pool.run(50);

        assertThat(large.starts()).hasSize(1);
        assertThat(batch.cpus()).isEqualTo(4);
    }

    @Test
    void shouldKeepRoomUnderALimitWhileAHoldWaitsForAnotherRole() {
        pool.batch("other").submit("long", 3, 2).limitedTo(60);
        pool.run(1);
        pool.limit("batch", 4);
        var large = batch.submit("large", 4, 1).running(5);
        pool.run(10);

        batch.submit("small", 1, 100).running(200);
        pool.run(55);

        assertThat(large.starts()).hasSize(1);
    }

    @Test
    void shouldStartALargeTaskOfARoleThatStaysAtItsShare() {
        var other = pool.batch("other");
        stream(other, 8);
        batch.submit("small", 1, 10_000).running(40);
        pool.run(40);
        var large = batch.submit("large", 4, 1).running(5);

        pool.run(150);

        assertThat(large.starts()).hasSize(1);
    }

    @Test
    void shouldBackfillOnlyWorkThatEndsBeforeThePromisedStart() {
        batch.submit("running", 1, 6).limitedTo(100);
        pool.run(1);
        var gang = batch.submit("gang", 1, 8).together().limitedTo(10);
        pool.run(10);
        var unlimited = batch.submit("unlimited", 1, 1).running(5);
        var tooLong = batch.submit("long", 1, 1).limitedTo(95);
        var shortOne = batch.submit("short", 1, 2).limitedTo(30);

        pool.run(2);

        assertThat(gang.remedy().flatMap(Remedy::expectedStart))
                .get()
                .satisfies(start ->
                        assertThat(start).isBetween(Scene.BEGIN.plusSeconds(100), Scene.BEGIN.plusSeconds(101)));
        assertThat(shortOne.starts()).hasSize(2);
        assertThat(unlimited.starts()).isEmpty();
        assertThat(tooLong.starts()).isEmpty();
        pool.run(89);
        assertThat(gang.starts()).hasSize(8);
    }

    @Test
    void shouldBackfillInTheOrderOfTheLine() {
        batch.submit("running", 1, 6).limitedTo(100);
        pool.run(1);
        batch.submit("gang", 1, 8).together().limitedTo(10);
        batch.submit("filler", 1, 2).limitedTo(20);
        pool.run(10);
        var earlier = batch.submit("earlier", 1, 2).together().limitedTo(30);
        pool.run(1);
        var larger = batch.submit("larger", 1, 2).together().limitedTo(40);

        pool.run(15);

        assertThat(earlier.starts()).hasSize(2);
        assertThat(larger.starts()).isEmpty();
    }

    @Test
    void shouldHoldForTheNextJobInThePassThatStartsTheFirst() {
        batch.submit("running", 1, 8).limitedTo(20);
        pool.run(1);
        batch.submit("first", 1, 6).together().limitedTo(10);
        pool.run(1);
        var second = batch.submit("second", 1, 8).together().limitedTo(10);
        pool.run(1);
        var tooLong = batch.submit("long", 1, 2).together().limitedTo(1000);

        pool.run(32);

        assertThat(second.starts()).hasSize(8);
        assertThat(tooLong.starts()).isEmpty();
    }

    @Test
    void shouldLeaveFreeWhatThePromisedStartDoesNotNeed() {
        batch.submit("running", 1, 6).limitedTo(100);
        pool.run(1);
        batch.submit("gang", 1, 7).together().limitedTo(10);
        pool.run(10);
        var endless = batch.submit("endless", 1, 2);

        pool.run(2);

        assertThat(endless.starts()).hasSize(1);
    }

    @Test
    void shouldHoldNothingBehindTasksThatNeverEnd() {
        pool.team("web").submit("service", 2.5, 2);
        pool.run(1);
        var large = batch.submit("large", 2, 1);
        var huge = batch.submit("huge", 5, 1);
        pool.run(10);
        var small = batch.submit("small", 1, 2);

        pool.run(1);

        assertThat(small.starts()).hasSize(2);
        assertThat(large.remedy()).contains(Remedy.of(Remedy.Kind.BLOCKED));
        assertThat(huge.remedy()).contains(Remedy.of(Remedy.Kind.TOO_LARGE));
    }

    @Test
    void shouldLetAHoldExpireIfAJobWithoutALimitKeepsRunning() {
        batch.submit("endless", 1, 1);
        pool.run(1);
        batch.submit("gang", 1, 8).together();
        pool.run(10);
        var small = batch.submit("small", 1, 7);

        pool.run(45);
        assertThat(small.starts()).isEmpty();
        pool.run(15);

        assertThat(small.starts()).hasSize(7);
        assertThat(pool.scene().leadership().sharing().holds()).isEmpty();
    }

    @Test
    void shouldKeepAGuaranteeFreeWhileHolding() {
        pool.guarantee("web", 2);
        var tooMany = batch.submit("too-many", 1, 7).together();
        pool.run(1);
        stream(batch, 6);
        var gang = batch.submit("gang", 1, 6).together();

        pool.run(60);

        assertThat(tooMany.remedy()).contains(Remedy.of(Remedy.Kind.OVER_QUOTA));
        assertThat(gang.starts()).hasSize(6);
        assertThat(batch.cpus()).isEqualTo(6);
    }

    @Test
    void shouldHoldBesideTheUnusedGuaranteeOfAFrameworkThatReportsNoDemand() {
        pool.guarantee("web", 2);
        var web = pool.team("web").withoutDemand();
        web.submit("too-large", 5, 1);
        stream(batch, 6);
        var large = batch.submit("large", 4, 1).running(5);

        pool.run(60);
        assertThat(large.starts()).hasSize(1);
        var gang = batch.submit("gang", 1, 6).together();
        for (int second = 0;
                second < 120
                        && gang.remedy()
                                .filter(remedy -> remedy.kind() == Remedy.Kind.HOLDING)
                                .isEmpty();
                second++) {
            pool.run(1);
        }
        assertThat(gang.remedy().map(Remedy::kind)).contains(Remedy.Kind.HOLDING);
        var guaranteed = web.submit("guaranteed", 1, 2);
        pool.run(1);
        assertThat(guaranteed.starts()).hasSize(2);
        pool.run(40);
        assertThat(gang.starts()).hasSize(6);
    }

    @Test
    void shouldNotTakeEverySlotFromAFrameworkThatReportsNoDemand() {
        IntStream.range(0, 100).forEach(i -> batch.submit("job" + i, 1, 1).running(20 + i % 7));
        pool.run(10);
        var silent = pool.team("spark").withoutDemand();
        silent.submit("executors", 1, 4);

        pool.run(45);

        assertThat(silent.cpus()).isEqualTo(4);
    }

    @Test
    void shouldHoldLessOftenForWorkThatDeclinesWhatWasHeld() {
        stream(batch, 8);
        batch.submit("large", 4, 1).fussy();

        pool.run(100);

        assertThat(batch.framework().heard(SchedulerEvent.Offers.class).stream()
                        .flatMap(event -> event.offers().stream())
                        .filter(offer -> offer.heldFor().equals(Optional.of("large")))
                        .map(Offer::agentId))
                .hasSizeBetween(2, 3);
    }
}

package io.moorage.engine.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.OfferConstraints;
import io.moorage.api.demand.AgentChoice;
import io.moorage.api.demand.SharingLabels;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.EngineConfig;
import io.moorage.engine.scene.FakeAgent;
import io.moorage.engine.scene.Pool;
import io.moorage.engine.scene.Team;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Elastic tasks make room on request, and preemptible ones after a delay, but only for work that then fits. */
@Tag("slow")
class HandOverTest {
    private static final EngineConfig TAKING_BACK = EngineConfig.DEFAULT.sharingFairlyAfter(Duration.ofSeconds(10));

    private Pool pool = new Pool(2, EngineConfig.DEFAULT);

    private Team holder(String role, int minimum) {
        var team = pool.team(role);
        team.submit("workers", 1, 8).elasticAbove(minimum);
        pool.run(2);
        return team;
    }

    private Team preemptibleHolder() {
        pool.priority("spark", 0, true);
        var team = pool.team("spark").withoutDemand();
        team.submit("executors", 1, 8);
        pool.run(2);
        return team;
    }

    @Test
    void shouldHandOverHalfAndThenStopNothingMore() {
        var ray = holder("ray", 0);
        var batch = pool.batch("batch");
        batch.submit("job", 1, 100);

        pool.run(3);
        assertThat(batch.cpus()).isEqualTo(4);
        pool.run(60);

        assertThat(ray.cpus()).isEqualTo(4);
        assertThat(ray.stopped()).isEqualTo(4);
    }

    @Test
    void shouldAskOnlyOnceForTasksWhosePlaceWouldBeHeld() {
        var ray = pool.team("ray", SharingLabels.HOLD_SECONDS, "30").that(Team.Cooperation.IGNORES);
        ray.submit("workers", 1, 8).elasticAbove(0);
        pool.run(2);
        pool.batch("batch").submit("job", 1, 1);

        pool.run(20);

        assertThat(pool.scene().leadership().sharing().counts().tasksAskedToRelease())
                .isEqualTo(1);
    }

    @Test
    void shouldNotHoldForALargeWorkerThatWouldBeHandedOverAgain() {
        pool = new Pool(3, EngineConfig.DEFAULT);
        var ray = pool.team("ray");
        ray.submit("workers", 4, 3).elasticAbove(0);
        pool.run(2);
        staggered(pool.batch("batch"), 8);

        pool.run(90);

        assertThat(ray.stopped()).isEqualTo(2);
    }

    @Test
    void shouldGiveJobsLargerThanTheirShareOneTurnAtATimeBehindAnEngine() {
        var ray = holder("ray", 1);
        var batch = pool.batch("batch");
        var first = batch.submit("first", 1, 7).together().running(30);
        var second = batch.submit("second", 1, 7).together().running(30);

        pool.run(110);
        assertThat(ray.stopped()).isZero();
        pool.run(30);
        assertThat(first.starts()).hasSize(7);
        pool.run(90);

        assertThat(ray.cpus()).isEqualTo(8);
        assertThat(second.starts()).isEmpty();
        pool.run(90);
        assertThat(second.starts()).hasSize(7);
    }

    @Test
    void shouldGiveALargeJobItsTurnBehindAnEngineAndItsOwnSmallJobs() {
        holder("ray", 0);
        var batch = pool.batch("batch");
        staggered(batch, 4);
        var large = batch.submit("large", 4, 2).together().running(30);

        pool.run(240);

        assertThat(large.starts()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"minimum", "guarantee", "priority"})
    void shouldKeepSharesAndHoldNothingForALargeJobThatCannotGetATurn(String obstacle) {
        pool.guarantee("ray", obstacle.equals("guarantee") ? 2 : 0);
        pool.priority("ray", obstacle.equals("priority") ? 1 : 0, false);
        var ray = holder("ray", obstacle.equals("minimum") ? 2 : 0);
        var batch = pool.batch("batch");
        var large = batch.submit("large", 1, 7).together().running(30);
        batch.submit("small", 1, 1000).running(17);

        pool.run(160);

        assertThat(large.remedy()).contains(Remedy.of(Remedy.Kind.BLOCKED));
        assertThat(ray.cpus()).isEqualTo(4);
        assertThat(batch.cpus()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"team", "team/ray"})
    void shouldGiveATurnBehindAnEngineOfTheSameTeam(String role) {
        holder(role, 1);
        var large = pool.batch("team").submit("large", 1, 7).together().running(30);

        pool.run(60);
        assertThat(large.remedy()).contains(Remedy.of(Remedy.Kind.AWAITING_TURN));
        pool.run(70);

        assertThat(large.starts()).hasSize(7);
    }

    @Test
    void shouldReturnResourcesToTheEngineBetweenTheTurnsOfTwoRoles() {
        var ray = holder("ray", 1);
        var jobs = Stream.of("team/a", "team/b")
                .map(role -> pool.batch(role).submit("large", 1, 7).together().running(30))
                .toList();

        pool.run(220);
        assertThat(ray.cpus()).isEqualTo(8);
        pool.run(90);

        assertThat(jobs).allSatisfy(job -> assertThat(job.starts()).hasSize(7));
    }

    @Test
    @Tag("full")
    @Tag("simulation")
    void shouldTakeBackATurnAfterAnHour() {
        pool = new Pool(2, TAKING_BACK);
        pool.priority("batch", 0, true);
        var ray = holder("ray", 0);
        pool.batch("batch").submit("endless", 1, 8).together();

        pool.run(3600);
        assertThat(ray.cpus()).isZero();
        pool.run(150);

        assertThat(ray.cpus()).isGreaterThanOrEqualTo(4);
    }

    @Test
    void shouldLetAJobAboveItsShareFinishOnceItHasHadItsTurn() {
        pool = new Pool(1, TAKING_BACK);
        pool.priority("big", 0, true);
        staggered(pool.batch("batch"), 4);
        var big = pool.batch("big");
        var job = big.submit("job", 4, 1).running(30);

        pool.run(80);

        assertThat(job.starts()).hasSize(1);
        assertThat(big.stopped()).isZero();
    }

    /** Submits an endless stream of tasks that end at different times. */
    private void staggered(Team team, int cpus) {
        for (int i = 0; i < cpus; i++) {
            team.submit("first" + i, 1, 1).running(10 + 2L * i);
        }
        pool.run(3);
        team.submit("small", 1, 10_000).running(17);
    }

    @Test
    void shouldFollowWeightsAndGiveBackWhenThereIsRoom() {
        pool.weight("batch", 3);
        var ray = holder("ray", 0);
        pool.batch("batch").submit("job", 1, 12).running(10);

        pool.run(4);
        assertThat(ray.cpus()).isEqualTo(2);
        assertThat(ray.stopped()).isEqualTo(6);
        pool.run(30);

        assertThat(ray.cpus()).isEqualTo(8);
    }

    @Test
    void shouldHandOverBetweenFrameworksOfOneRole() {
        var ray = holder("*", 0);
        pool.batch("*").submit("job", 1, 100);

        pool.run(5);

        assertThat(ray.cpus()).isEqualTo(4);
    }

    @Test
    void shouldHandOverUnderAParentsLimit() {
        pool.limit("eng", 4);
        var ray = holder("eng/ray", 0);
        var batch = pool.batch("eng/batch");
        batch.submit("job", 1, 100);

        pool.run(20);

        assertThat(batch.cpus()).isEqualTo(2);
        assertThat(ray.stopped()).isEqualTo(2);
    }

    @Test
    void shouldRespectTheMinimumAndTheGuarantee() {
        pool.guarantee("ray", 6);
        var ray = holder("ray", 7);
        pool.batch("batch").submit("job", 1, 100);
        pool.run(10);
        assertThat(ray.cpus()).isEqualTo(7);

        pool = new Pool(2, EngineConfig.DEFAULT);
        pool.guarantee("ray", 6);
        ray = holder("ray", 0);
        pool.batch("batch").submit("job", 1, 100);
        pool.run(10);
        assertThat(ray.cpus()).isEqualTo(6);
    }

    @Test
    void shouldTakeIdleTasksWhateverTheSharesAre() {
        var workers = pool.team("ray").submit("workers", 1, 8).elasticAbove(0);
        pool.run(2);
        var batch = pool.batch("batch");
        batch.submit("job", 1, 100);
        pool.run(10);

        workers.becomeIdle();
        pool.run(3);

        assertThat(workers.tasks()).isEmpty();
    }

    @Test
    void shouldSettleBetweenTwoEnginesWithAnOddNumberOfSlots() {
        pool.team("web").submit("service", 1, 1);
        pool.run(1);
        var one = holder("one", 0);
        var other = holder("other", 0);

        pool.run(120);

        assertThat(List.of(one.cpus(), other.cpus())).containsExactly(4.0, 3.0);
        assertThat(one.stopped() + other.stopped()).isEqualTo(3);
    }

    @Test
    void shouldTakeBackOnlyAfterTheDelayAndOnlyDownToTheFairShare() {
        pool = new Pool(2, TAKING_BACK);
        var spark = preemptibleHolder();
        var batch = pool.batch("batch");
        batch.submit("job", 1, 100);

        pool.run(9);
        assertThat(spark.stopped()).isZero();
        pool.run(60);

        assertThat(batch.cpus()).isEqualTo(4);
        assertThat(spark.stopped()).isEqualTo(4);
        // The receiving role may belong to another tenant.
        assertThat(spark.framework().heard(SchedulerEvent.Update.class))
                .map(update -> update.status().message())
                .filteredOn(message -> message.contains("fair share"))
                .isNotEmpty()
                .noneMatch(message -> message.contains("batch"));
    }

    @Test
    void shouldTakeNothingBackWithoutTheFlagOrFromAHigherPriority() {
        var spark = preemptibleHolder();
        pool.batch("batch").submit("job", 1, 100);
        pool.run(30);
        assertThat(spark.stopped()).isZero();

        pool = new Pool(2, TAKING_BACK);
        spark = preemptibleHolder();
        pool.priority("spark", 1, true);
        pool.batch("batch").submit("job", 1, 100);
        pool.run(30);
        assertThat(spark.stopped()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"DECLINES", "IGNORES"})
    void shouldPreemptAnEngineThatDoesNotCooperate(Team.Cooperation cooperation) {
        pool = new Pool(2, TAKING_BACK);
        pool.priority("ray", 0, true);
        var ray = holder("ray", 0).that(cooperation);
        var batch = pool.batch("batch");
        batch.submit("job", 1, 100);

        pool.run(40);

        assertThat(batch.cpus()).isEqualTo(4);
        assertThat(ray.stopped()).isEqualTo(4);
    }

    @Test
    void shouldNotAskForEachTaskInTurnWhenAnEngineIgnoresRequests() {
        pool = new Pool(2, TAKING_BACK);
        pool.priority("ray", 0, true);
        var ray = holder("ray", 0).that(Team.Cooperation.IGNORES);
        var batch = pool.batch("batch");
        batch.submit("job", 1, 1);

        pool.run(40);

        assertThat(batch.cpus()).isEqualTo(1);
        assertThat(ray.stopped()).isEqualTo(1);
    }

    /** The expected CPUs are the nearest to a third of the pool that whole tasks allow. */
    @ParameterizedTest
    @CsvSource({"2, 0, 3, 2", "1, 2, 2.5, 3"})
    void shouldGiveEachOfTwoReceiversTheRoomThatWasMadeForIt(
            double size, double guarantee, double smallCpus, double largeCpus) {
        pool = new Pool(2, TAKING_BACK);
        pool.priority("ray", 0, true);
        pool.team("ray")
                .that(Team.Cooperation.IGNORES)
                .submit("workers", 0.5, 30)
                .elasticAbove(0);
        pool.run(2);
        var small = pool.team("first");
        small.submit("workers", 0.5, 30).elasticAbove(0);
        pool.guarantee("second", guarantee);
        var large = pool.team("second");
        large.submit("workers", size, 30).elasticAbove(0);

        pool.run(45);

        assertThat(small.cpus()).isEqualTo(smallCpus);
        assertThat(large.cpus()).isEqualTo(largeCpus);
        assertThat(small.stopped() + large.stopped()).isZero();
    }

    @Test
    void shouldPreemptForAGuaranteeOnlyWhatMakesTheWorkFit() {
        pool = new Pool(2, EngineConfig.DEFAULT.preemptingAfter(Duration.ofSeconds(3)));
        var spark = preemptibleHolder();
        pool.priority("web", 100, false);
        pool.guarantee("web", 6);
        var web = pool.team("web");
        web.submit("too-large", 5, 1);
        web.submit("too-many", 3, 3).together();
        var nowhere = pool.agents().stream().map(FakeAgent::id).toList();
        web.submit("excluded", 1, 1).on(new AgentChoice(OfferConstraints.NONE, List.of(), nowhere, 1, List.of()));

        pool.run(20);
        assertThat(spark.stopped()).isZero();
        web.submit("fits", 3, 1);
        pool.run(20);

        assertThat(web.cpus()).isEqualTo(3);
        assertThat(spark.stopped()).isEqualTo(3);
    }

    @Test
    void shouldStopPreemptingForWorkThatDeclinesTheRoom() {
        pool = new Pool(2, TAKING_BACK);
        var spark = preemptibleHolder();
        pool.batch("batch").submit("job", 1, 1).fussy();

        pool.run(120);

        assertThat(spark.stopped()).isEqualTo(1);
        assertThat(spark.cpus()).isEqualTo(8);
    }
}

package io.moorage.flink.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.flink.job.JobPlanner.Action;
import io.moorage.flink.recovery.Run;
import io.moorage.flink.recovery.Run.Point;
import io.moorage.flink.recovery.Run.Snapshot;
import io.moorage.flink.recovery.Run.Start;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobPlannerTest {
    private static final Point OLD = new Point("old", "", "");
    private static final Point NEW = new Point("new", "", "");
    private static final Point OLD_AT_SAVEPOINT = new Point("old", "", "savepoint-8");
    private static final Optional<Snapshot> NONE = Optional.empty();
    private static final Run PROVEN = run(OLD, Optional.empty(), snapshot("chk", 7));
    private static final Run ON_TRIAL = run(new Point("new", "", "savepoint-8"), Optional.of(OLD_AT_SAVEPOINT), NONE);

    private static Optional<Snapshot> snapshot(String kind, long id) {
        return Optional.of(new Snapshot(id, kind + "-" + id, 0));
    }

    private static Run run(Point point, Optional<Point> fallback, Optional<Snapshot> checkpoint) {
        return new Run("job", new Start(4, "r1", point, fallback), checkpoint, false);
    }

    private static Run finished(Run run) {
        return new Run(run.jobId(), run.start(), run.checkpoint(), true);
    }

    private static JobPlanner wanting(Point point) {
        return new JobPlanner(point, "r1", false, true);
    }

    private static JobPlanner rejecting(Point point) {
        return new JobPlanner(point, "r1", true, true);
    }

    private static Point submitted(JobPlanner.Step step) {
        return step.start().orElseThrow().point();
    }

    @Test
    void shouldLeaveTheOldVersionAloneUntilTheNewOneHasCompiled() {
        assertThat(new JobPlanner(NEW, "r1", false, false)
                        .whileActive(PROVEN, false, false)
                        .action())
                .isEqualTo(Action.COMPILE);
        assertThat(new JobPlanner(NEW, "r1", true, false)
                        .whileActive(PROVEN, false, true)
                        .action())
                .isEqualTo(Action.WAIT);
        assertThat(wanting(NEW).whileActive(PROVEN, false, false).action()).isEqualTo(Action.STOP);
    }

    @Test
    void shouldNotRestartAnUnchangedJobThatIsSubmittedAgain() {
        assertThat(new JobPlanner(OLD, "r2", false, true)
                        .whileActive(PROVEN, false, true)
                        .action())
                .isEqualTo(Action.WAIT);
    }

    @Test
    void shouldUseASavepointEvenIfTheJobFailedAfterTakingIt() {
        var expected = new Start(5, "r1", new Point("new", "", "savepoint-8"), Optional.of(OLD_AT_SAVEPOINT));
        assertThat(wanting(NEW)
                        .afterEnd(finished(PROVEN), snapshot("savepoint", 8))
                        .start())
                .contains(expected);
        assertThat(wanting(NEW).afterEnd(PROVEN, snapshot("savepoint", 8)).start())
                .contains(expected);
    }

    @Test
    void shouldUpgradeFromTheLastCheckpointIfThereIsNoNewerSavepoint() {
        assertThat(submitted(wanting(NEW).afterEnd(PROVEN, NONE)).snapshot()).isEqualTo("chk-7");
        assertThat(submitted(wanting(NEW).afterEnd(PROVEN, snapshot("savepoint", 6)))
                        .snapshot())
                .isEqualTo("chk-7");
    }

    @Test
    void shouldCompleteAStopAlthoughTheDefinitionWasChangedBack() {
        assertThat(wanting(OLD).whileActive(PROVEN, true, false).action()).isEqualTo(Action.STOP);
        assertThat(submitted(wanting(OLD).afterEnd(finished(PROVEN), snapshot("savepoint", 8))))
                .isEqualTo(OLD_AT_SAVEPOINT);
    }

    @Test
    void shouldReturnToTheOldVersionAtItsSavepoint() {
        assertThat(wanting(NEW).whileActive(ON_TRIAL, false, false).action()).isEqualTo(Action.WAIT);
        assertThat(wanting(NEW).whileActive(ON_TRIAL, false, true).action()).isEqualTo(Action.REJECT);
        assertThat(wanting(NEW).afterEnd(ON_TRIAL, NONE).action()).isEqualTo(Action.REJECT);
        assertThat(rejecting(NEW).whileActive(ON_TRIAL, false, true).action()).isEqualTo(Action.CANCEL);
        assertThat(submitted(rejecting(NEW).afterEnd(ON_TRIAL, NONE))).isEqualTo(OLD_AT_SAVEPOINT);
    }

    @Test
    void shouldReturnIfTheNewVersionCouldNeverBeSubmitted() {
        assertThat(submitted(rejecting(NEW).afterEnd(finished(PROVEN), snapshot("savepoint", 8))))
                .isEqualTo(OLD_AT_SAVEPOINT);
    }

    @Test
    void shouldNeverReturnPastACheckpointThatMayHaveCommittedOutput() {
        var lucky = new Run("job", ON_TRIAL.start(), snapshot("chk", 9), false);
        var step = rejecting(NEW).afterEnd(lucky, NONE);

        assertThat(submitted(step)).isEqualTo(new Point("new", "", "chk-9"));
        assertThat(JobStatus.state(rejecting(NEW), rejecting(NEW).whileActive(lucky, false, true), Optional.of(lucky)))
                .isEqualTo(StatusRecord.State.RUNNING);
    }

    @Test
    void shouldReplaceACrashingVersionOnlyAfterItHasEnded() {
        var fixed = wanting(new Point("fixed", "", ""));

        assertThat(fixed.whileActive(ON_TRIAL, false, true).action()).isEqualTo(Action.CANCEL);
        assertThat(fixed.afterEnd(ON_TRIAL, NONE).start())
                .contains(new Start(5, "r1", new Point("fixed", "", "savepoint-8"), Optional.of(OLD_AT_SAVEPOINT)));
    }

    @Test
    void shouldKeepTryingTheOldVersionIfItFailsToo() {
        var returned = run(OLD_AT_SAVEPOINT, Optional.of(OLD_AT_SAVEPOINT), NONE);

        assertThat(rejecting(NEW).whileActive(returned, false, true).action()).isEqualTo(Action.WAIT);
        assertThat(submitted(rejecting(NEW).afterEnd(returned, NONE))).isEqualTo(OLD_AT_SAVEPOINT);
    }

    @Test
    void shouldResumeAFailedOrCancelledJobFromItsLastCheckpoint() {
        assertThat(submitted(wanting(OLD).afterEnd(PROVEN, NONE))).isEqualTo(new Point("old", "", "chk-7"));
    }

    @Test
    void shouldRunAFinishedJobAgainOnlyIfItChanges() {
        assertThat(new JobPlanner(OLD, "r2", false, true)
                        .afterEnd(finished(PROVEN), NONE)
                        .action())
                .isEqualTo(Action.WAIT);
        var afresh = new Point("new", "none", "");
        assertThat(wanting(afresh).afterEnd(finished(PROVEN), NONE).start())
                .contains(new Start(5, "r1", afresh, Optional.empty()));
    }

    @Test
    void shouldNotSilentlyDropTheStateOfAJobThatWasStoppedByHand() {
        assertThat(wanting(NEW).afterEnd(finished(PROVEN), NONE).action()).isEqualTo(Action.REJECT);
        assertThat(rejecting(NEW).afterEnd(finished(PROVEN), NONE).action()).isEqualTo(Action.WAIT);
        assertThat(submitted(wanting(new Point("new", "s3://mine", "")).afterEnd(finished(PROVEN), NONE))
                        .snapshot())
                .isEqualTo("s3://mine");
    }

    @Test
    void shouldApplyFromOnlyWhenItIsSetOrChanged() {
        var seeded = run(new Point("old", "s3://a", "s3://a"), Optional.empty(), snapshot("chk", 7));

        assertThat(submitted(wanting(new Point("old", "s3://a", "")).first()).snapshot())
                .isEqualTo("s3://a");
        Map.of("s3://a", "chk-7", "", "chk-7", "s3://b", "s3://b", "none", "")
                .forEach((from, state) -> assertThat(
                                submitted(wanting(new Point("new", from, "")).afterEnd(seeded, NONE))
                                        .snapshot())
                        .as(from)
                        .isEqualTo(state));
    }

    @Test
    void shouldRepeatAFailedFirstStartOnlyWhenItIsSubmittedAgain() {
        var first = run(new Point("old", "typo", "typo"), Optional.empty(), NONE);

        assertThat(rejecting(OLD).whileActive(first, false, true).action()).isEqualTo(Action.WAIT);
        assertThat(rejecting(OLD).afterEnd(first, NONE).action()).isEqualTo(Action.WAIT);
        assertThat(submitted(new JobPlanner(OLD, "r2", false, true).afterEnd(first, NONE)))
                .isEqualTo(OLD);
    }

    @Test
    void shouldCountRestartsAcrossJobManagersWithoutBlamingTheVersion() {
        var failure = List.of(new FlinkRest.Failure(50, "boom"));
        var counted = Restarts.NONE
                .observe("job", "one", failure, 1)
                .observe("job", "one", failure, 2)
                .observe("job", "two", List.of(), 3)
                .observe("job", "two", List.of(new FlinkRest.Failure(40, "slower clock")), 4);

        assertThat(counted).isEqualTo(new Restarts("job", "two", 3, 2, 4, 40, "slower clock"));
        assertThat(counted.observe("next", "two", List.of(), 5))
                .isEqualTo(new Restarts("next", "two", 3, 0, 4, 0, "slower clock"));
    }
}

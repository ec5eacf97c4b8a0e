package io.moorage.flink.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.flink.job.StatusRecord.State;
import io.moorage.flink.recovery.Run;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobStatusTest {
    private static final Run.Point POINT = new Run.Point("one", "", "");
    private static final long MINUTE = 60_000;

    private StatusRecord status = StatusRecord.NONE;
    private String revision = "r1";
    private Optional<String> rejection = Optional.empty();
    private Restarts restarts = Restarts.NONE;
    private Duration interval = Duration.ofSeconds(10);

    /** A checkpoint at the time 0 is none. */
    private StatusRecord observe(long checkpointAt, long now) {
        var run = new Run(
                "job",
                new Run.Start(1, "r1", POINT, Optional.empty()),
                Optional.of(new Run.Snapshot(checkpointAt / MINUTE, "chk", checkpointAt))
                        .filter(any -> checkpointAt > 0),
                false);
        var planner = new JobPlanner(POINT, revision, rejection.isPresent(), true);
        status = new JobStatus(
                        planner,
                        planner.whileActive(run, false, false),
                        Optional.of(run),
                        rejection,
                        restarts,
                        interval,
                        Duration.ofMinutes(5))
                .after(status, now);
        return status;
    }

    @Test
    void shouldRunOnlyFromItsFirstCheckpoint() {
        assertThat(observe(0, MINUTE).state()).isEqualTo(State.STARTING);
        assertThat(observe(0, 2 * MINUTE).since()).isEqualTo(MINUTE);
        assertThat(status.progressAt()).as("no stall before the job has worked").isZero();

        assertThat(observe(3 * MINUTE, 3 * MINUTE).state()).isEqualTo(State.RUNNING);
        assertThat(status.progressAt()).isEqualTo(3 * MINUTE);
    }

    @Test
    void shouldGiveAJobWithRareCheckpointsMoreTime() {
        interval = Duration.ofHours(1);

        observe(MINUTE, MINUTE);

        assertThat(status.patienceSeconds()).isGreaterThan(2 * 3600);
        assertThat(status.stepSeconds()).isEqualTo(3600 + 300);
    }

    @Test
    void shouldNotCountCheckpointsBetweenFrequentFailuresAsProgress() {
        observe(MINUTE, MINUTE);
        restarts = new Restarts("job", "session", 1, 1, 2 * MINUTE - 5_000, 0, "Broken record");

        assertThat(observe(2 * MINUTE, 2 * MINUTE).progressAt()).isEqualTo(MINUTE);
        assertThat(status.lastError()).isEqualTo("Broken record");
        assertThat(observe(3 * MINUTE, 3 * MINUTE).progressAt()).isEqualTo(3 * MINUTE);
    }

    @Test
    void shouldConfirmARepeatedSubmissionWithANewCheckpoint() {
        observe(MINUTE, MINUTE);
        revision = "r2";

        assertThat(observe(MINUTE, 2 * MINUTE).state()).isEqualTo(State.STARTING);
        assertThat(observe(MINUTE, 2 * MINUTE + 500).state()).isEqualTo(State.STARTING);
        assertThat(observe(3 * MINUTE, 3 * MINUTE).state()).isEqualTo(State.RUNNING);
    }

    @Test
    void shouldEndTheWaitForAStalledJobAndKeepTheTimeOfItsLastProgress() {
        observe(MINUTE, MINUTE);
        revision = "r2";
        observe(MINUTE, 2 * MINUTE);

        assertThat(observe(MINUTE, 10 * MINUTE).state()).isEqualTo(State.RUNNING);
        assertThat(status.progressAt()).isEqualTo(2 * MINUTE);
    }

    @Test
    void shouldShowWhyAFirstStartFailed() {
        rejection = Optional.of("The store is full.");

        assertThat(observe(0, MINUTE).state()).isEqualTo(State.FAILED);
        assertThat(status.message()).isEqualTo("The job did not start: The store is full.");
    }
}

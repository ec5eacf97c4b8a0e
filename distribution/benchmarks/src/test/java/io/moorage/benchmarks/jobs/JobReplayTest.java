package io.moorage.benchmarks.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.moorage.binpacking.BinPackingAllocator;
import io.moorage.replay.trace.JobList;
import io.moorage.replay.trace.JobList.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class JobReplayTest {
    /** The second job must wait. The third would delay it, the fourth ends in time, and the fifth uses a spare processor. */
    private static JobList withAGap(int scale) {
        return new JobList(
                8 * scale,
                List.of(
                        new Job(100, 1000, 4 * scale),
                        new Job(110, 500, 7 * scale),
                        new Job(120, 2000, 2 * scale),
                        new Job(130, 900, 3 * scale),
                        new Job(140, 3460, scale)),
                0);
    }

    @Test
    void shouldBackfillInTheReference() {
        var starts = EasyBackfill.starts(withAGap(1));

        assertThat(starts).containsExactly(100, 1100, 1600, 130, 140);
        assertThat(Schedule.of(withAGap(1), starts)).isEqualTo(new Schedule(100.0 * 17_660 / (8 * 3500), 494, 1480));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 1000})
    void shouldBackfillLikeTheReference(int scale) {
        var starts = new JobReplay(withAGap(scale), Optional.empty(), done -> {}).starts();

        assertThat(starts).containsExactly(new double[] {100, 1100, 1600, 130, 140}, within(2.0));
    }

    @Test
    void shouldComeCloseToTheReferenceUnderHeavyLoad() {
        var list = generated(1, 96, 150);

        var replayed = Schedule.of(list, new JobReplay(list, Optional.empty(), done -> {}).starts());

        var reference = Schedule.of(list, EasyBackfill.starts(list));
        assertThat(replayed.utilizationPercent()).isBetween(reference.utilizationPercent() - 1, 100.0);
        assertThat(replayed.longestWaitSeconds()).isLessThan(reference.longestWaitSeconds() * 1.1);
    }

    @Test
    void shouldPlanWithTheTimeLimitsAndStartWhenJobsEndEarly() {
        // The third job would end in time, but its limit does not promise that.
        var list = new JobList(
                4,
                List.of(new Job(0, 100, 3, 500), new Job(10, 50, 4), new Job(20, 10, 1, 600), new Job(30, 10, 1, 400)),
                0);

        assertThat(EasyBackfill.starts(list)).containsExactly(0, 100, 150, 30);
        assertThat(new JobReplay(list, Optional.empty(), done -> {}).starts())
                .containsExactly(new double[] {0, 100, 150, 30}, within(1.0));
    }

    @Test
    void shouldWaitAsLongAsTheReferenceInABurstWithLooseLimits() {
        var random = new Random(1);
        var jobs = generated(1, 8, 200).jobs().stream()
                .map(job -> new Job(0, job.seconds(), job.processors(), job.seconds() * random.nextInt(1, 5)))
                .toList();
        var list = new JobList(12, jobs, 0);
        var replay = new JobReplay(list, Optional.of(new BinPackingAllocator()), done -> {});

        var replayed = Schedule.of(list, replay.starts());

        var reference = Schedule.of(list, EasyBackfill.starts(list));
        assertThat(replayed.meanWaitSeconds()).isLessThan(reference.meanWaitSeconds() * 1.1);
        assertThat(replayed.longestWaitSeconds()).isLessThan(reference.longestWaitSeconds() * 1.1);
        assertThat(replay.waitedAtClient()).isZero();
    }

    @Test
    void shouldCountTheJobsThatWaitedAtTheClient() {
        var replay = new JobReplay(withAGap(1), Optional.empty(), done -> {}, 3);

        var starts = replay.starts();

        assertThat(replay.waitedAtClient()).isEqualTo(2);
        assertThat(starts[3]).isGreaterThan(1100);
    }

    /** Sizes and run times are log-uniform. */
    static JobList generated(long seed, int processors, int count) {
        var random = new Random(seed);
        var jobs = new ArrayList<Job>();
        for (long submit = 0; jobs.size() < count; submit += random.nextInt(200)) {
            jobs.add(new Job(submit, (long) Math.pow(5000, random.nextDouble()), (int)
                    Math.round(Math.pow(processors, random.nextDouble()))));
        }
        return new JobList(processors, jobs, 0);
    }
}

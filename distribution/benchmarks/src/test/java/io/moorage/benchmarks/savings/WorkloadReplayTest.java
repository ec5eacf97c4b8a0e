package io.moorage.benchmarks.savings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.moorage.binpacking.BinPackingAllocator;
import io.moorage.replay.rehearsal.FewestAgents;
import io.moorage.replay.trace.Workload;
import io.moorage.replay.trace.Workload.BatchTask;
import io.moorage.replay.trace.Workload.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Replays that are small enough to calculate by hand. */
class WorkloadReplayTest {
    private static final int GIB = 1024;

    @Test
    void shouldCountTimeInTheQueue() {
        var task = new BatchTask(0, 400, 64, 64);

        assertThat(replay(List.of(), List.of(task, task), 1, false)
                        .orElseThrow()
                        .waitSeconds())
                .isCloseTo(200, within(1.0));
        assertThat(replay(List.of(), List.of(task, task, task), 1, false)).isEmpty();
    }

    @Test
    void shouldRunBatchBesideAnIdleServiceOnlyWithReclaim() {
        var services = List.of(new Service(64, 1024, List.of(8.0)));
        var tasks = List.of(new BatchTask(200, 1000, 48, 48));

        assertThat(replay(services, tasks, 1, false)).isEmpty();
        assertThat(replay(services, tasks, 1, true).orElseThrow().waitSeconds()).isLessThan(1);
    }

    @Test
    void shouldNotForeseeAPeakAndCountTheSlowdownAsWaiting() {
        var services = List.of(new Service(64, 1024, List.of(0.0, 40.0, 0.0, 0.0, 0.0)));

        var outcome = replay(services, List.of(new BatchTask(299, 1000, 48, 48)), 1, true)
                .orElseThrow();

        // Half speed for one step of 300 s.
        assertThat(outcome.slowedSeconds()).isCloseTo(150, within(0.1));
        assertThat(outcome.waitSeconds()).isCloseTo(150, within(1.0));
        assertThat(outcome.serviceShortSeconds()).isZero();
    }

    @Test
    void shouldCountTheTimeInWhichServicesExceedTheirMachine() {
        var service = new Service(32, 1024, List.of(1.0, 40.0, 1.0, 1.0));

        var outcome = replay(List.of(service, service), List.of(new BatchTask(900, 10, 1, 1)), 2, false);

        assertThat(outcome.orElseThrow().serviceShortSeconds()).isCloseTo(600, within(0.1));
    }

    @Test
    void shouldEvictEachVictimOfASpikeOnce() {
        var task = new BatchTask(200, 1000, 4, 4, 50 * GIB, 50 * GIB);

        var outcome = replayWithSpike(Collections.nCopies(4, task));

        // The spike leaves 56 GiB, so one task stays.
        assertThat(outcome.evictions()).isEqualTo(3);
        assertThat(outcome.evictionsOfOneTaskMax()).isOne();
        assertThat(outcome.lostCpuHours()).isCloseTo(3 * 4 * 400 / 3600.0, within(0.01));
    }

    @Test
    void shouldStartNothingOnAnAgentThatHasJustEvicted() {
        var victim = new BatchTask(200, 1000, 4, 4, 100 * GIB, 100 * GIB);
        var during = new BatchTask(610, 10, 1, 1);
        var after = new BatchTask(670, 10, 1, 1);

        double meanDelay = replayWithSpike(List.of(victim, during)).waitSeconds()
                - replayWithSpike(List.of(victim, after)).waitSeconds();

        // The pause ends with the next sample, at 660 s.
        assertThat(2 * meanDelay).isCloseTo(50, within(1.0));
    }

    @Test
    void shouldRequireAllServicesToRun() {
        var services = Collections.nCopies(3, new Service(40, 1024, List.of(1.0)));

        assertThat(replay(services, List.of(), 2, true)).isEmpty();
        assertThat(replay(services, List.of(), 3, true)).isPresent();
    }

    @Test
    void shouldPackServicesAndLeaveWholeMachinesFree() {
        var services = Collections.nCopies(8, new Service(8, 1024, List.of(1.0)));
        var workload = new Workload(services, List.of(new BatchTask(0, 10, 64, 64)));

        assertThat(new WorkloadReplay(workload, 2, Optional.of(new BinPackingAllocator()), false).run())
                .isPresent();
        assertThat(new WorkloadReplay(workload, 2, Optional.empty(), false).run())
                .isPresent();
        assertThat(new WorkloadReplay(workload, 1, Optional.empty(), false).run())
                .isEmpty();
    }

    @Test
    void shouldFindTheSameNumberFromAnyGuess() {
        for (int needed : List.of(1, 2, 37, SavingsBenchmark.MACHINES_MAX, SavingsBenchmark.MACHINES_MAX + 1)) {
            for (int guess : List.of(0, 1, 36, 37, 38, 900, 9000)) {
                assertThat(FewestAgents.search(
                                guess,
                                SavingsBenchmark.MACHINES_MAX,
                                machines -> Optional.of(machines).filter(count -> count >= needed)))
                        .isEqualTo(Optional.of(needed).filter(count -> count <= SavingsBenchmark.MACHINES_MAX));
            }
        }
    }

    /** Replays on one machine whose service grows from 20 to 200 GiB after 600 s, for one step. */
    private static Outcome replayWithSpike(List<BatchTask> tasks) {
        var used = new ArrayList<>(Collections.nCopies(100, 20.0 * GIB));
        used.set(2, 200.0 * GIB);
        var workload = new Workload(List.of(new Service(8, 200 * GIB, List.of(1.0), used)), tasks);
        return new WorkloadReplay(workload, 1, Optional.empty(), true)
                .run(10_000, progress -> {})
                .orElseThrow();
    }

    private static Optional<Outcome> replay(
            List<Service> services, List<BatchTask> tasks, int machines, boolean reclaim) {
        return new WorkloadReplay(
                        new Workload(services, tasks), machines, Optional.of(new BinPackingAllocator()), reclaim)
                .run();
    }
}

package io.moorage.benchmarks.savings;

import io.moorage.replay.history.History;
import io.moorage.replay.rehearsal.Outcome.Waits;
import io.moorage.replay.rehearsal.Scenario;
import io.moorage.replay.trace.TraceHistory;
import io.moorage.replay.trace.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Replays batch tasks on either a node pool or fixed machines. */
record RentalReplay(Workload workload) {
    private static final int MACHINES_MAX = 1_000;

    /** Long enough for the last task to end and its machine to be returned. */
    private static final double RETURN_SECONDS = Duration.ofDays(1).toSeconds();

    record Result(double meanWaitSeconds, double p99WaitSeconds, double machineHours, int peak, int started) {}

    Result rented(int idleSeconds) {
        var size = Map.of("cpus", (double) Workload.MACHINE_CPUS, "mem", (double) Workload.MACHINE_MEM_MIB);
        var type = new History.Pool.Type("large", size, 1, Optional.empty());
        var pool = new History.Pool(
                "replay",
                List.of(type),
                Optional.empty(),
                Optional.empty(),
                MACHINES_MAX,
                Optional.of(idleSeconds),
                Optional.empty());
        var outcome = scenario(0, workload.seconds() + idleSeconds + RETURN_SECONDS)
                .withPool(pool)
                .replay();
        return result(outcome.all(), outcome.machineHours(), outcome.machines(), outcome.rented());
    }

    /** Bills only the length of the trace, even if waiting tasks finish later. */
    Result fixed(int machines) {
        return result(
                scenario(machines, workload.seconds()).replay().all(),
                machines * workload.seconds() / 3600,
                machines,
                machines);
    }

    private Scenario scenario(int machines, double seconds) {
        return new Scenario(TraceHistory.of(workload, machines, History.Header.plain(seconds, List.of())))
                .withExactPlanning();
    }

    private static Result result(Waits waits, double machineHours, int peak, int started) {
        if (waits.neverStarted() + waits.evictions() > 0) {
            throw new IllegalStateException("Tasks were killed or never started: " + waits);
        }
        return new Result(waits.meanSeconds(), waits.p99Seconds(), machineHours, peak, started);
    }
}

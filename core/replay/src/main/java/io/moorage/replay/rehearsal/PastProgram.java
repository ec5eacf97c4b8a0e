package io.moorage.replay.rehearsal;

import io.moorage.api.Resources;
import io.moorage.replay.cluster.TaskProgram;
import io.moorage.replay.history.PastTask;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** One run of a past task. It uses what was measured, up to its request, or else all that it requests. */
abstract class PastProgram implements TaskProgram {
    private static final double STEP_SECONDS = 300;

    final double launched;
    private final Timeline time;
    private final Optional<PastTask.Use> use;
    private final double cpusMax;
    private final double memMax;

    PastProgram(Timeline time, PastTask task, Map<String, Double> request) {
        this.time = time;
        launched = time.now();
        use = task.use();
        cpusMax = request.getOrDefault(Resources.CPUS, 0.0);
        memMax = request.getOrDefault(Resources.MEM, 0.0);
    }

    @Override
    public final double cpus() {
        return use.isEmpty() ? cpusMax : current(use.get().cpus(), cpusMax);
    }

    @Override
    public final OptionalDouble memMib() {
        return OptionalDouble.of(use.isEmpty() ? memMax : current(use.get().mem(), memMax));
    }

    @Override
    public final void ran(double elapsed, double progress) {}

    private double current(List<Double> steps, double max) {
        return steps.isEmpty()
                ? max
                : Math.min(max, steps.get((int) (Math.max(0, time.now()) / STEP_SECONDS) % steps.size()));
    }
}

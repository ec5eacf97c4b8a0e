package io.moorage.replay.cluster;

import java.util.OptionalDouble;

/** One run of a task on a simulated agent. */
public interface TaskProgram {
    /** Returns the run time if the task gets all the CPU that it wants; infinite for a service. */
    double seconds();

    /** Returns the CPUs that the task wants now. Read at every launch, exit and sample on its agent. */
    double cpus();

    /** Returns the memory that the task uses now; empty for all that it requests. Read at every sample. */
    default OptionalDouble memMib() {
        return OptionalDouble.empty();
    }

    /** Reports that {@code elapsed} seconds have passed, in which the task did {@code progress} seconds of its work. */
    void ran(double elapsed, double progress);

    /** Reports that the task finished, or else was killed or evicted. */
    void exited(boolean finished);
}

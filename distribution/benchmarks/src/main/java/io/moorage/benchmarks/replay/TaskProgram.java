package io.moorage.benchmarks.replay;

/** One run of a task on a simulated agent. It uses all the memory that it requests. */
public interface TaskProgram {
    /** Returns the run time if the task gets all the CPU that it wants; infinite for a service. */
    double seconds();

    /** Returns the CPUs that the task wants now. Read at every launch, exit and sample on its agent. */
    double cpus();

    /** Reports that {@code elapsed} seconds have passed, in which the task did {@code progress} seconds of its work. */
    void ran(double elapsed, double progress);

    /** Reports that the task finished, or else was killed or evicted. */
    void exited(boolean finished);
}

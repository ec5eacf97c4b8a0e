package io.moorage.benchmarks.scale;

import java.io.Closeable;
import java.io.IOException;

/** A cluster manager whose nodes are simulated, and which is filled with the tasks of one {@link Shape}. */
public interface ControlPlane extends Closeable {

    /** Starts the servers, and returns when they know all nodes. */
    void start() throws IOException, InterruptedException;

    /** Returns when all workloads have been accepted. */
    void submit() throws IOException, InterruptedException;

    long startedTasks() throws IOException, InterruptedException;

    /** Returns the sum of the servers' resident memory. */
    double residentMib();
}

package io.moorage.cli.workload.prepare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** Runs the batch jobs that prepare a workload, such as the build of its image. */
public interface JobRunner {
    /**
     * A job with one task.
     *
     * @param definition in either syntax. If the same definition exists under its ID, that job is followed instead.
     * @param resultFile the path in the sandbox of a small text file that the task writes
     * @param keep whether the job stays after a success. A failed job is always deleted, so that the next command tries again.
     * @param failure the first line of the error, such as {@code Cannot build the image of '/web'.}
     * @param remedy its last line
     */
    record Job(ObjectNode definition, String resultFile, boolean keep, String failure, String remedy) {}

    /** Copies the job's output to standard error, and returns its result file. A failure is thrown with the last lines. */
    String run(Job job) throws InterruptedException;

    /** Returns the result file of a job that has succeeded, if the job and the file still exist. */
    Optional<String> result(String jobId, String resultFile);
}

package io.moorage.replay.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.batch.BatchSchedulerFactory;
import io.moorage.batch.model.JobLimits;
import java.util.ArrayDeque;

/** Submits jobs to the batch framework. It stores a limited number of jobs, so the rest of a long queue waits here. */
public final class BatchClient {
    private static final int SUBMITTED_MAX = JobLimits.JOBS_MAX / 2;

    private final ReplayScheduler batch;
    private final ArrayDeque<ObjectNode> unsubmitted = new ArrayDeque<>();
    private int unfinished;

    public BatchClient(ReplayCluster cluster) {
        batch = cluster.install(new BatchSchedulerFactory());
    }

    public void submit(ObjectNode job) {
        unsubmitted.add(job);
        flush();
    }

    /** Notes that a job has finished. */
    public void finished() {
        unfinished--;
        flush();
    }

    private void flush() {
        for (; !unsubmitted.isEmpty() && unfinished < SUBMITTED_MAX; unfinished++) {
            batch.submit("batch", unsubmitted.remove());
        }
    }
}

package io.moorage.batch.engine;

import io.moorage.workload.Turn;
import java.util.Collection;
import java.util.List;

/** Pauses, restarts and kills the unfinished work of a job or workflow. */
public record JobControls(BatchState state) {
    /** The limit on a job's tasks that restart at once, because its record lists them. */
    public static final int RESTARTS_MAX = 1000;

    /** While a job is paused, none of its tasks starts. */
    public void pause(List<Job> jobs, boolean paused) {
        jobs.forEach(job -> state.held(job, paused));
    }

    /** Kills tasks, which then run again without using an attempt. */
    public void restart(Turn turn, Collection<LiveTask> tasks) {
        for (var task : tasks) {
            state.restart(task);
            turn.kill(task);
        }
    }

    /** Ends all unfinished tasks as killed. They can be retried. */
    public void kill(List<Job> jobs) {
        for (var job : jobs) {
            state.held(job, false);
            if (!job.over() && !job.ending()) {
                state.stopped(job, true);
                state.kill(job);
            }
        }
    }
}

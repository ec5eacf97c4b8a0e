package io.moorage.replay.trace;

import java.util.Comparator;
import java.util.List;

/**
 * Parallel jobs for a machine of a given size.
 *
 * @param jobs at least one, in the order of submission
 * @param skipped the records that describe no job that could run
 */
public record JobList(int processors, List<Job> jobs, int skipped) {
    /**
     * Times are in seconds.
     *
     * @param limit the time limit, which is all that a scheduler knows of the run time. It is raised to the run time.
     */
    public record Job(long submit, long seconds, int processors, long limit) {
        public Job {
            limit = Math.max(limit, seconds);
        }

        public Job(long submit, long seconds, int processors) {
            this(submit, seconds, processors, seconds);
        }
    }

    public JobList {
        jobs = jobs.stream().sorted(Comparator.comparingLong(Job::submit)).toList();
    }
}

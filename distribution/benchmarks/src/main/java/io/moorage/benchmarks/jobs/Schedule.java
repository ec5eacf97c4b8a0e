package io.moorage.benchmarks.jobs;

import io.moorage.replay.trace.JobList;

/**
 * The quality of one schedule of a job list.
 *
 * @param utilizationPercent the processor time of all jobs, as a part of the time from the first submission to the last exit
 */
record Schedule(double utilizationPercent, double meanWaitSeconds, double longestWaitSeconds) {
    /** @param starts when each job of the list started, in seconds */
    static Schedule of(JobList list, double[] starts) {
        double work = 0;
        double waited = 0;
        double longest = 0;
        double end = 0;
        for (int i = 0; i < starts.length; i++) {
            var job = list.jobs().get(i);
            work += (double) job.seconds() * job.processors();
            waited += starts[i] - job.submit();
            longest = Math.max(longest, starts[i] - job.submit());
            end = Math.max(end, starts[i] + job.seconds());
        }
        double available = (end - list.jobs().getFirst().submit()) * list.processors();
        return new Schedule(100 * work / available, waited / starts.length, longest);
    }
}

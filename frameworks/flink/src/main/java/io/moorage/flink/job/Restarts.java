package io.moorage.flink.job;

import java.util.List;

/**
 * Counts the restarts of a definition's job across JobManagers and versions, because Flink's own counts start again with each.
 *
 * @param session the leadership in which the job was last seen
 * @param ofRun the restarts of the job with this ID
 * @param lastAt the time of the last restart, in milliseconds since the epoch
 * @param seenUntil the time of the last failure that this leader has reported, by its own clock
 */
record Restarts(String jobId, String session, long total, long ofRun, long lastAt, long seenUntil, String cause) {
    static final Restarts NONE = new Restarts("", "", 0, 0, 0, 0, "");

    /** Adds what has happened since the last call. */
    Restarts observe(String currentJob, String currentSession, List<FlinkRest.Failure> failures, long now) {
        var next = this;
        if (!currentJob.equals(jobId)) {
            next = new Restarts(currentJob, currentSession, total, 0, lastAt, 0, cause);
        } else if (!currentSession.equals(session)) {
            // This is not the fault of the job's version.
            next = new Restarts(jobId, currentSession, total + 1, ofRun, now, 0, "The JobManager was replaced.");
        }
        for (var failure : failures) {
            if (failure.timeMillis() > next.seenUntil) {
                next = new Restarts(
                        currentJob,
                        currentSession,
                        next.total + 1,
                        next.ofRun + 1,
                        now,
                        failure.timeMillis(),
                        failure.cause());
            }
        }
        return next;
    }
}

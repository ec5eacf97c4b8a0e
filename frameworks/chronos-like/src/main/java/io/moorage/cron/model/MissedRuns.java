package io.moorage.cron.model;

/** The policy for slots that passed while no scheduler was running. */
public enum MissedRuns {
    /** Only slots within the job's epsilon run. */
    SKIP,
    /** Only the newest slot runs, however late it is. */
    LATEST,
    /** Every slot runs, oldest first. */
    ALL
}

package io.moorage.cron.model;

/** The policy for a run that becomes due while another run of its job is active. */
public enum Overlap {
    /** Both run at once. */
    ALLOW,
    /** The new run is skipped. */
    FORBID,
    /** The active run is killed, and the new run starts when that has exited. */
    REPLACE,
    /** The new run waits. */
    QUEUE
}

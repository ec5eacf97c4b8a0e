package io.moorage.flink.job;

/**
 * The controller's record {@code status}, which the masters show. Times are in milliseconds since the epoch.
 *
 * @param since when the message last changed
 * @param progressAt when the job last completed a checkpoint without having failed shortly before; 0 if none is expected
 * @param patienceSeconds how long after that it counts as stalled
 * @param stepSeconds how long one step of a start may take
 */
record StatusRecord(
        String revision,
        State state,
        String message,
        long since,
        long checkpoint,
        long checkpointAt,
        long progressAt,
        long patienceSeconds,
        long stepSeconds,
        long restarts,
        String lastError) {
    static final StatusRecord NONE = new StatusRecord("", State.STARTING, "", 0, 0, 0, 0, 0, 0, 0, "");

    enum State {
        STARTING,
        RUNNING,
        FAILED,
        FINISHED
    }
}

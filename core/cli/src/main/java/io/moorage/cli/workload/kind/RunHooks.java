package io.moorage.cli.workload.kind;

/** The additions of a bundled kind to a {@link KindRun}. Each receives the workload's ID. */
public interface RunHooks {
    RunHooks NONE = new RunHooks() {};

    /** Prints warnings after a dry run or a submission. */
    default void warn(String id) {}

    /** Returns whether the workload waits for the user, and so will not become ready by itself. */
    default boolean onHold(String id) {
        return false;
    }

    /** Returns whether a workload that is ready has been so for long enough. */
    default boolean stayedUp(String id) {
        return true;
    }

    /** Prints how to continue once the wait is over. */
    default void finish(String id) {}
}

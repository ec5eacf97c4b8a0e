package io.moorage.workload.notify;

import io.moorage.api.Experimental;
import io.moorage.api.TaskId;
import java.util.Optional;

/**
 * The condition of a workload at one time.
 *
 * @param message the cause; may be empty
 * @param failedTask the task whose log explains a failure
 * @param outage present while the workload does less than it should, whatever its condition
 */
@Experimental
public record Observation(Condition condition, String message, Optional<TaskId> failedTask, Optional<Outage> outage) {

    /** What a {@link Notifier} distinguishes. */
    public enum Condition {
        WAITING,
        /** Work that will finish is in progress. */
        RUNNING,
        /** A service works. */
        HEALTHY,
        CRASHING,
        FAILED,
        SUCCEEDED,
        /** Any other, such as starting or stopping. */
        OTHER
    }

    /**
     * A shortfall that is reported as the event {@code waiting} if it lasts.
     *
     * @param total whether a service has nothing ready
     * @param summary a sentence on its extent; may be empty
     * @param progress a number whose growth restarts the wait, unless the outage is total
     */
    @Experimental
    public record Outage(boolean total, String summary, long progress) {}

    public Observation(Condition condition, String message, Optional<TaskId> failedTask) {
        this(condition, message, failedTask, Optional.empty());
    }

    public static Observation of(Condition condition) {
        return new Observation(condition, "", Optional.empty());
    }

    /**
     * Describes a job that should run but gets nowhere.
     *
     * @param progress see {@link Outage}
     */
    public static Observation stalled(String cause, long progress) {
        return new Observation(Condition.OTHER, cause, Optional.empty(), Optional.of(new Outage(false, "", progress)));
    }

    /** Returns a copy with a more precise cause. */
    public Observation withMessage(String cause) {
        return new Observation(condition, cause, failedTask, outage);
    }
}

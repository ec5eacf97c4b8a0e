package io.moorage.master.explain;

/**
 * One reason for the state of a workload.
 *
 * @param fix what the user can do, or empty
 */
public record Cause(Type type, String message, String fix) {
    /** The source of a cause. */
    public enum Type {
        /** A quota limit, or the guarantee of another role. */
        QUOTA,
        /** An agent that is out of service. */
        AGENT,
        /** Other work, and what the master does to make room. */
        SHARING,
        /** The scheduler's reason for rejecting its offers. */
        OFFERS,
        /** Any other message of the scheduler, such as a failed check. */
        STATUS
    }

    /** Returns the message and the fix. */
    public String text() {
        return fix.isEmpty() ? message : message + " " + fix;
    }
}

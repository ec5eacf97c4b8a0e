package io.moorage.protocol;

/** Which state a handler needs. The master responds with 503 while it does not have it. */
public enum Consistency {
    /** None, or the handler checks for itself. */
    NONE,
    /** The state of a master that believes that it leads. */
    LEADER,
    /** Every acknowledged decision. */
    DECISIONS,
    /** Also the tasks of every agent, unless the request says {@code partial=true}. */
    TASKS
}

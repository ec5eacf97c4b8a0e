package io.moorage.engine.change;

/** Why an agent was permanently removed. */
public enum GoneCause {
    OPERATOR("was marked gone by an operator"),
    /** An operator or a node pool asked for the drain. */
    DRAINED("was drained and then marked gone"),
    RETIRED("was marked gone because its rented machine no longer exists"),
    UNREGISTERED("unregistered"),
    UNREACHABLE("was removed because it was unreachable for too long");

    private final String description;

    GoneCause(String description) {
        this.description = description;
    }

    /** Returns the rest of a sentence whose subject is the agent. */
    public String description() {
        return description;
    }

    /** Returns whether Mesos would list the agent as gone. It forgets agents that were removed for other causes. */
    public boolean markedGone() {
        return this != UNREGISTERED && this != UNREACHABLE;
    }
}

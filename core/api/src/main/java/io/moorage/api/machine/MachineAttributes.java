package io.moorage.api.machine;

import io.moorage.api.AgentInfo;
import io.moorage.api.Experimental;
import io.moorage.api.Value;
import java.util.Map;
import java.util.Optional;

/** The agent attributes that mark rented machines. */
@Experimental
public final class MachineAttributes {
    /** The {@link Machine#id}. An agent is rented if it has this attribute. */
    public static final String MACHINE = "moorage.machine";

    /** The ID of the pool. */
    public static final String POOL = "moorage.pool";

    /** The name of the {@link MachineType}. */
    public static final String TYPE = "moorage.machine-type";

    /** Present, with the value {@code true}, if the provider may take the machine back. See {@link MachineLabels#INTERRUPTIBLE}. */
    public static final String INTERRUPTIBLE = "moorage.interruptible";

    private MachineAttributes() {}

    /** Returns the ID of the agent's machine, or empty if it is not rented. */
    public static Optional<String> machineId(AgentInfo agent) {
        return agent.attributes().get(MACHINE) instanceof Value.Text id ? Optional.of(id.text()) : Optional.empty();
    }

    public static boolean interruptible(Map<String, Value> attributes) {
        return attributes.containsKey(INTERRUPTIBLE);
    }
}

package io.moorage.engine.change;

import io.moorage.api.AgentInfo;
import io.moorage.api.machine.MachineAttributes;
import java.util.Objects;
import java.util.Optional;

/** The machine of a rented agent. It is stored, so that a new leader can retire an agent that never reregisters. */
public record RentedMachine(String id, String pool) {
    /** Returns empty if the agent is not rented. */
    public static Optional<RentedMachine> of(AgentInfo agent) {
        return MachineAttributes.machineId(agent)
                .map(id -> new RentedMachine(
                        id, Objects.toString(agent.attributes().get(MachineAttributes.POOL), "")));
    }
}

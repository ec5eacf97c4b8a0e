package io.moorage.engine.state;

import io.moorage.api.machine.MachineAttributes;

/** The order in which new work uses agents, so that rented machines become idle and can be returned. */
public enum AgentPreference {
    OWNED,
    RENTED_IN_USE,
    RENTED_IDLE;

    public static AgentPreference of(LiveAgent agent) {
        if (MachineAttributes.machineId(agent.info()).isEmpty()) {
            return OWNED;
        }
        return agent.tasks().values().stream().allMatch(task -> task.latest().terminal() || task.auxiliary())
                ? RENTED_IDLE
                : RENTED_IN_USE;
    }
}

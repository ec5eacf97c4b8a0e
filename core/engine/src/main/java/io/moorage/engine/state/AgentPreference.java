package io.moorage.engine.state;

import io.moorage.api.machine.MachineAttributes;

/**
 * An agent's place in the order in which new work uses agents, so that rented machines become idle and can be returned.
 *
 * @param fullness the largest fraction of any resource that is in use; 0 for all owned agents, which keeps their order
 */
public record AgentPreference(Tier tier, double fullness) implements Comparable<AgentPreference> {
    private static final AgentPreference OWNED = new AgentPreference(Tier.OWNED, 0);

    /** The preferred agents come first. */
    public enum Tier {
        OWNED,
        RENTED_IN_USE,
        RENTED_IDLE
    }

    public static AgentPreference of(LiveAgent agent) {
        if (MachineAttributes.machineId(agent.info()).isEmpty()) {
            return OWNED;
        }
        boolean idle =
                agent.tasks().values().stream().allMatch(task -> task.latest().terminal() || !task.keepsMachine());
        var total = agent.info().resources().scalars();
        var used = agent.used().scalars();
        double fullness = total.byName().keySet().stream()
                .mapToDouble(name -> used.thousandths(name) / (double) total.thousandths(name))
                .max()
                .orElse(0);
        return new AgentPreference(idle ? Tier.RENTED_IDLE : Tier.RENTED_IN_USE, fullness);
    }

    @Override
    public int compareTo(AgentPreference other) {
        return tier == other.tier ? Double.compare(other.fullness, fullness) : tier.compareTo(other.tier);
    }
}

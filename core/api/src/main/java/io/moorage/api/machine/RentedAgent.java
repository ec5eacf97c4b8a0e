package io.moorage.api.machine;

import io.moorage.api.AgentId;
import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An agent that has the attribute {@link MachineAttributes#MACHINE}.
 *
 * @param idleSince present if nothing runs there but revocable tasks and those with {@link io.moorage.api.DrainConfig#LAST_LABEL}. It is
 *     never earlier than the agent's registration with this leader
 * @param keptBy why the machine must not be returned although it may be idle, such as "volume 'db' of role 'shop'"; empty if it may be
 * @param allocated the scalar resources of each role's tasks and executors, without those that use any revocable resource
 */
@Experimental
public record RentedAgent(
        AgentId id,
        String machineId,
        String pool,
        State state,
        Optional<Instant> idleSince,
        List<String> keptBy,
        List<RoleAllocation> allocated) {
    public RentedAgent {
        keptBy = List.copyOf(keptBy);
        allocated = List.copyOf(allocated);
    }

    /** Whether the agent is offered, and if not, why. */
    @Experimental
    public enum State {
        ACTIVE,
        /** The master has no connection to the agent. It may have marked it unreachable. */
        DISCONNECTED,
        /** An operator has deactivated or drained the agent, or taken it down for maintenance; or see {@link Retirement#WHEN_IDLE}. */
        DEACTIVATED,
        /** The agent will be marked gone when its tasks have ended. */
        RETIRING
    }

    /** What one role uses of the agent. */
    @Experimental
    public record RoleAllocation(Role role, Resources resources) {}
}

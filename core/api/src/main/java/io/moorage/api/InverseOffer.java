package io.moorage.api;

import java.time.Instant;
import java.util.Optional;

/**
 * A request that a framework vacate an agent before maintenance, as in Mesos' {@code InverseOffer}. It covers all of
 * the framework's resources on the agent. At most one is outstanding per framework and agent, until it is accepted,
 * declined or rescinded.
 *
 * @param drainDeadline present if the agent is being drained. Accepting postpones the kills until this time, or until the
 *     framework has no tasks left on the agent.
 * @param awaitMachineUntil present if a node pool is starting a machine for the framework, or has yet to decide that. A
 *     replacement that finds no agent is worth waiting for until this time, which later inverse offers extend.
 */
@Experimental
public record InverseOffer(
        OfferId id,
        FrameworkId frameworkId,
        AgentId agentId,
        Unavailability unavailability,

        Optional<Instant> drainDeadline,

        Optional<Instant> awaitMachineUntil) {
    public InverseOffer {
        drainDeadline = drainDeadline == null ? Optional.empty() : drainDeadline;
        awaitMachineUntil = awaitMachineUntil == null ? Optional.empty() : awaitMachineUntil;
    }
}

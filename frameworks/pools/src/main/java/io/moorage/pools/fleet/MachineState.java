package io.moorage.pools.fleet;

import io.moorage.api.machine.RentedAgent;
import java.util.Optional;

/** The state of a machine as operators see it. */
public enum MachineState {
    STARTING,
    BUSY,
    IDLE,
    DISCONNECTED,
    DEACTIVATED,
    DRAINING,
    TERMINATING;

    static MachineState of(Rental rental, Optional<RentedAgent> agent) {
        return switch (rental.phase()) {
            case REQUESTED, STARTING, FOUND -> STARTING;
            case TERMINATING, DELETED -> TERMINATING;
            case JOINED -> agent.map(known -> of(known, rental.surplus())).orElse(DISCONNECTED);
        };
    }

    private static MachineState of(RentedAgent agent, boolean surplus) {
        return switch (agent.state()) {
            case ACTIVE -> surplus ? DRAINING : agent.idleSince().isPresent() ? IDLE : BUSY;
            case DISCONNECTED -> DISCONNECTED;
            case DEACTIVATED -> surplus ? DRAINING : DEACTIVATED;
            case RETIRING -> DRAINING;
        };
    }

    public boolean usable() {
        return this == BUSY || this == IDLE;
    }

    public boolean leaving() {
        return this == DRAINING || this == TERMINATING;
    }
}

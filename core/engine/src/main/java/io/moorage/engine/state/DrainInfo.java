package io.moorage.engine.state;

import io.moorage.api.DrainConfig;
import java.time.Instant;
import java.util.Optional;

/**
 * How far an agent is that an operator drains; Mesos' {@code DrainInfo}.
 *
 * @param since when it was ordered
 * @param moveUntil present while plugins may still move their tasks; the agent learns of the drain only afterwards
 */
public record DrainInfo(State state, DrainConfig config, Instant since, Optional<Instant> moveUntil) {
    public DrainInfo {
        moveUntil = moveUntil == null ? Optional.empty() : moveUntil;
    }

    /** As in Mesos. */
    public enum State {
        /** Its tasks are being ended; owed to the agent until it has none. */
        DRAINING,
        /** Nothing of it runs. */
        DRAINED
    }

    DrainInfo drained() {
        return new DrainInfo(State.DRAINED, config, since, Optional.empty());
    }
}

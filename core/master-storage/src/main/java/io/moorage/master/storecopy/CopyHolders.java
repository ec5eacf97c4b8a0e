package io.moorage.master.storecopy;

import io.moorage.api.AgentId;
import io.moorage.endpoints.storecopy.StoreCopy;
import io.moorage.protocol.api.StoreApi;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Chooses the agent that keeps the copy, and tracks what the hosts with a copy report. Thread-safe. */
final class CopyHolders {
    /** How long a host may make no progress before another one gets the copy. A reboot must not start a second one. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private final InstantSource clock;
    private Optional<AgentId> agent = Optional.empty();
    private Instant chosenOrProgress;
    private Instant masterProgress;
    private Optional<StoreApi.StoreCopyStatus> complete = Optional.empty();
    private Optional<String> failure = Optional.empty();

    CopyHolders(InstantSource clock) {
        this.clock = clock;
        chosenOrProgress = clock.instant();
        masterProgress = chosenOrProgress;
    }

    /**
     * Returns the agent to ask for an update, if one is needed.
     *
     * @param candidates the connected agents on other hosts, the best first
     * @param mastersCopy whether masters on other hosts keep copies while they are up
     */
    synchronized Optional<AgentId> choose(List<AgentId> candidates, Predicate<AgentId> exists, boolean mastersCopy) {
        var now = clock.instant();
        if (agent.isPresent() && !exists.test(agent.get())) {
            reset();
        }
        if (mastersCopy && masterProgress.plus(PATIENCE).isAfter(now)) {
            agent = Optional.empty();
        } else if (agent.isEmpty() || chosenOrProgress.plus(PATIENCE).isBefore(now)) {
            if (agent.isPresent() && failure.isEmpty()) {
                failure = Optional.of("The copy of the store on agent '%s' is out of date. Check that agent."
                        .formatted(agent.get().value()));
            }
            if (!candidates.isEmpty()) {
                int next = agent.map(candidates::indexOf).orElse(-1) + 1;
                agent = Optional.of(candidates.get(next % candidates.size()));
                chosenOrProgress = now;
            }
        }
        return agent;
    }

    synchronized void progressed(boolean byMaster) {
        if (byMaster) {
            masterProgress = clock.instant();
        } else {
            chosenOrProgress = clock.instant();
        }
    }

    synchronized void reported(boolean byMaster, String host, StoreCopy.Result result) {
        if (result.error().isEmpty()) {
            progressed(byMaster);
            complete = Optional.of(new StoreApi.StoreCopyStatus(host, result.directory(), clock.instant()));
            failure = Optional.empty();
        } else {
            failure = Optional.of("Cannot copy the store to '%s': %s".formatted(host, result.error()));
        }
    }

    /** Drops what is known, because the store or its holder is another one now. */
    synchronized void reset() {
        agent = Optional.empty();
        complete = Optional.empty();
        failure = Optional.empty();
    }

    synchronized Optional<StoreApi.StoreCopyStatus> complete() {
        return complete;
    }

    /** A failure is no problem while some copy is recent. */
    synchronized Optional<String> problem() {
        return failure.filter(
                any -> complete.filter(copy -> copy.at().plus(PATIENCE).isAfter(clock.instant()))
                        .isEmpty());
    }
}

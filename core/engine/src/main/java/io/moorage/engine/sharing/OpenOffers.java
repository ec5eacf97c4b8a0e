package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.engine.change.Claimant;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** The outstanding direct offers. A demand whose offer ends without a launch avoids that agent for a while. */
final class OpenOffers {
    private final Map<OfferId, Entry> open = new HashMap<>();
    private final Map<Entry, Boolean> ended = new LinkedHashMap<>();

    /** @param stoppedTasks whether tasks were stopped to make room for it */
    record Entry(
            OfferId id,
            Optional<Waiting> waiting,
            FrameworkId frameworkId,
            AgentId agentId,
            int tasks,
            boolean stoppedTasks) {}

    void add(
            List<OfferId> ids,
            Claimant claimant,
            Optional<Waiting> waiting,
            List<DirectOffers.Row> rows,
            boolean stoppedTasks) {
        for (int i = 0; i < ids.size(); i++) {
            var row = rows.get(i);
            open.put(
                    ids.get(i),
                    new Entry(
                            ids.get(i),
                            waiting,
                            claimant.frameworkId(),
                            row.agent().id(),
                            row.tasks(),
                            stoppedTasks));
            waiting.ifPresent(entry -> entry.offeredTasks += row.tasks());
        }
    }

    Set<OfferId> ids() {
        return open.keySet();
    }

    /** Returns the time limit of the work for which the offer was made. */
    Optional<Duration> timeLimit(OfferId id) {
        return Optional.ofNullable(open.get(id)).flatMap(Entry::waiting).flatMap(waiting -> waiting.demand.timeLimit());
    }

    boolean contains(OfferId id) {
        return open.containsKey(id);
    }

    void ended(OfferId id) {
        var entry = open.isEmpty() ? null : open.remove(id);
        if (entry != null) {
            ended.put(entry, false);
        }
    }

    /** Returns whether the launch used an offer that was a demand's turn. */
    boolean launched(FrameworkId frameworkId, AgentId agentId) {
        boolean onTurn = false;
        for (var each : ended.entrySet()) {
            var entry = each.getKey();
            if (entry.frameworkId().equals(frameworkId) && entry.agentId().equals(agentId)) {
                each.setValue(true);
                onTurn |= entry.waiting()
                        .filter(waiting -> waiting.history.onTurn)
                        .isPresent();
            }
        }
        return onTurn;
    }

    /** Judges the offers that ended in this turn, and tells the listener whether each was used. */
    void settle(Instant now, BiConsumer<OfferId, Boolean> listener) {
        ended.forEach((entry, used) -> {
            entry.waiting().ifPresent(waiting -> {
                waiting.offeredTasks -= entry.tasks();
                if (!used) {
                    waiting.declined(entry.agentId(), entry.stoppedTasks(), now);
                }
            });
            listener.accept(entry.id(), used);
        });
        ended.clear();
    }
}

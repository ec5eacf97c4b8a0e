package io.moorage.engines.cluster;

import io.moorage.api.Filters;
import io.moorage.api.InverseOffer;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engines.cluster.Instance.Goal;
import io.moorage.engines.model.Component;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.AgentOffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Drains the workers on agents that are drained or due for maintenance. The master repeats its inverse offers, so nothing is
 * stored. Once the workers have left, the offer is declined: the drain then kills the heads, which start elsewhere.
 */
final class Departures {
    /** Short, so that a drain continues soon after the last worker has left. */
    private static final Filters DRAIN_AGAIN = new Filters(Duration.ofSeconds(2));

    private static final Filters MAINTENANCE_AGAIN = new Filters(Duration.ofMinutes(1));
    private static final Filters STAYS = new Filters(Duration.ofMinutes(5));

    private final Clusters clusters;

    /** The deadline that each worker was given. Repeating a drain can make it earlier. */
    private final Map<TaskId, Instant> deadlines = new HashMap<>();

    Departures(Clusters clusters) {
        this.clusters = clusters;
    }

    void asked(Turn turn, List<InverseOffer> offers) {
        deadlines.keySet().removeIf(id -> clusters.instance(id).isEmpty());
        for (var offer : offers) {
            boolean drain = offer.drainDeadline().isPresent();
            // As with services, maintenance leaves tasks with volumes in place.
            var workers = clusters.tracker().on(offer.agentId()).stream()
                    .filter(task -> clusters.finishingWorker(task)
                            .filter(component -> drain || component.isMovableWorker())
                            .isPresent())
                    .toList();
            workers.forEach(
                    task -> leave(turn, task, clusters.finishingWorker(task).orElseThrow(), offer));
            turn.call(
                    workers.isEmpty()
                            ? new SchedulerCall.DeclineInverseOffers(List.of(offer.id()), STAYS)
                            : new SchedulerCall.AcceptInverseOffers(
                                    List.of(offer.id()), drain ? DRAIN_AGAIN : MAINTENANCE_AGAIN));
        }
    }

    private void leave(Turn turn, Instance task, Component component, InverseOffer offer) {
        var stops = Stops.of(clusters, task, turn);
        var deadline = offer.drainDeadline().orElse(offer.unavailability().start());
        var left = Duration.between(turn.now(), deadline);
        // Any other task gets its stopTimeout even at the deadline.
        var gracePeriod = Collections.min(
                List.of(component.drainTimeout(), Collections.max(List.of(left, component.stopTimeout()))));
        if (offer.drainDeadline().isEmpty()) {
            if (task.goal() == Goal.RUN && left.compareTo(AgentOffer.SOON) <= 0) {
                // A window that has begun sets no deadline: the machine runs until an operator takes it down.
                stops.drain(task, left.isPositive() ? gracePeriod : component.handOverTimeout());
            }
        } else if (deadline.isBefore(deadlines.getOrDefault(task.taskId(), Instant.MAX))) {
            deadlines.put(task.taskId(), deadline);
            if (task.goal() == Goal.RUN) {
                stops.drain(task, gracePeriod);
            } else if (task.goal() == Goal.DRAIN) {
                stops.shorten(task, gracePeriod);
            }
        }
    }
}

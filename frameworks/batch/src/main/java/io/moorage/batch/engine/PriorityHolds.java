package io.moorage.batch.engine;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.workload.offer.AgentOffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the agents on which a waiting job will fit once the tasks of lower priority have finished. Launching no more of
 * those tasks there keeps small tasks from starving large tasks and gangs. A job that would still not fit holds nothing.
 * Regular and revocable tasks hold agents only against tasks of their own class.
 */
final class PriorityHolds {
    /** How long unused resources are assumed to stay free. They are offered again sooner than this. */
    private static final Duration FREE_FOR = Duration.ofSeconds(20);

    private final BatchState state;
    private final Map<Place, Seen> seen = new LinkedHashMap<>();
    private final Map<Role, Map<String, Scalar>> quotaLimits = new HashMap<>();
    /** After the last lower task, a gang needs time to receive all its offers together. */
    private final Map<TaskClass, Instant> heldUntil = new HashMap<>();

    /** An agent in one role. */
    record Place(AgentId agentId, Role role) {
        static Place of(AgentOffer offer) {
            return new Place(offer.agentId(), offer.role());
        }
    }

    private record Seen(AgentOffer offer, Instant at) {}

    PriorityHolds(BatchState state) {
        this.state = state;
    }

    void observe(List<AgentOffer> offers, Instant now) {
        for (var offer : offers) {
            seen.put(Place.of(offer), new Seen(offer, now));
            quotaLimits.put(offer.role(), offer.quotaLimits());
        }
        heldUntil.values().removeIf(now::isAfter);
    }

    void clear() {
        seen.clear();
        quotaLimits.clear();
        heldUntil.clear();
    }

    /** Returns the places that jobs of one priority hold, given the offers of the current round. */
    Map<Place, Job> of(List<TaskClass> level, List<AgentOffer> offers, Instant now) {
        var held = new HashMap<Place, Job>();
        var lower = level.isEmpty() ? Map.<Place, Resources>of() : usedBelow(level.getFirst());
        for (var tasks : level) {
            var places = tasks.gang()
                    ? seen.keySet()
                    : offers.stream().map(Place::of).toList();
            var fitting = fitting(tasks, places, lower, now);
            if (fitting.stream().anyMatch(lower::containsKey)) {
                heldUntil.put(tasks, now.plus(FREE_FOR));
            }
            if (heldUntil.containsKey(tasks)) {
                fitting.forEach(place -> held.putIfAbsent(place, tasks.job()));
            }
        }
        return held;
    }

    /** Returns one place for each task that would fit, or none if a gang would fit only in part or exceeds its quota. */
    private List<Place> fitting(TaskClass tasks, Collection<Place> places, Map<Place, Resources> lower, Instant now) {
        var job = tasks.job();
        var spec = tasks.spec();
        boolean gang = tasks.gang();
        var candidate = TaskPlacement.candidate(tasks, List.of());
        var found = new ArrayList<Place>();
        for (var place : places) {
            var last = seen.get(place);
            if (last == null || !place.role().equals(spec.claim().role())) {
                continue;
            }
            var free = last.offer().free(spec.claim());
            long room = gang ? Math.min(job.tasks(), free.ports().count()) : 1;
            var left = (now.isAfter(last.at().plus(FREE_FOR)) ? Resources.NONE : free)
                    .plus(lower.getOrDefault(place, Resources.NONE));
            for (;
                    room > 0
                            && TaskPlacement.fits(
                                    candidate,
                                    last.offer().withRemaining(tasks.revocable() ? left.asRevocable() : left));
                    room--) {
                candidate.place(last.offer());
                left = left.minus(spec.sizes().toResources());
                found.add(place);
            }
        }
        return gang && (found.size() < job.tasks() || exceedsQuota(job)) ? List.of() : found;
    }

    private boolean exceedsQuota(Job gang) {
        var limits = quotaLimits.getOrDefault(gang.definition().role(), Map.of());
        return !limits.isEmpty()
                && GangLaunches.gang(gang).exceededLimit(limits).isPresent();
    }

    private Map<Place, Resources> usedBelow(TaskClass level) {
        int priority = level.job().definition().priority();
        var used = new HashMap<Place, Resources>();
        for (var job : state.jobs()) {
            var definition = job.definition();
            if (definition.priority() < priority && !job.live().isEmpty()) {
                var each = definition.spec().sizes().toResources();
                job.live().stream()
                        .filter(task -> !task.unreachable() && job.revocable(task.ordinal()) == level.revocable())
                        .forEach(task ->
                                used.merge(new Place(task.agentId(), definition.role()), each, Resources::plus));
            }
        }
        return used;
    }
}

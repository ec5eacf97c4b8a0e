package io.moorage.replay.cluster;

import io.moorage.api.AgentId;
import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.demand.Demand;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.allocation.AllocationIndex;
import io.moorage.engine.allocation.Allocator;
import io.moorage.engine.allocation.DrfAllocator;
import io.moorage.engine.allocation.Plan;
import io.moorage.engine.change.Claimant;
import io.moorage.workload.offer.OfferRound;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The default allocator, without the offers that cannot affect a replay.
 *
 * <p>Among idle agents of equal resources and attributes, the bundled schedulers take the first. If N tasks wait and are
 * sure to fit, it is therefore enough to offer the first N of each kind. Work with constraints, and a cycle with several
 * claimants, get every offer.
 */
final class SpareAgents implements Allocator {
    private final Allocator allocator = new DrfAllocator();
    private final Map<List<?>, Kind> kinds = new HashMap<>();
    private final Map<AgentId, Kind> kindByAgent = new HashMap<>();
    private final Map<Claimant, Map<String, Demand>> demands = new HashMap<>();
    private final Set<String> constrained = new HashSet<>();
    private boolean skipped;

    private record Kind(int number, Resources resources) {}

    void add(AgentId id, AgentInfo agent) {
        var key = List.of(agent.resources(), agent.attributes());
        kinds.putIfAbsent(key, new Kind(kinds.size(), agent.resources()));
        kindByAgent.put(id, Objects.requireNonNull(kinds.get(key)));
    }

    /** Notes a workload with constraints, which its demand does not show in full. */
    void constrain(String id) {
        constrained.add(id);
        constrained.add("/" + id); // The demand of a service has this form.
    }

    /** Follows a scheduler's demand. A scheduler subscribes only once, so every report is a change. */
    void report(FrameworkId frameworkId, SchedulerCall.ReportDemand report) {
        demands.forEach((claimant, own) -> {
            if (claimant.frameworkId().equals(frameworkId)) {
                report.ended().forEach(own::remove);
            }
        });
        for (var demand : report.changed()) {
            demands.computeIfAbsent(new Claimant(frameworkId, demand.role()), absent -> new HashMap<>())
                    .put(demand.id(), demand);
        }
    }

    @Override
    public Plan plan(AllocationIndex index) {
        if (skipped) {
            // Had the skipped agents been offered, they would be due again after the scheduler's response.
            skipped = false;
            index.lookAgain();
            return allocator.plan(index);
        }
        var plan = allocator.plan(index);
        var waiting =
                plan.onlyClaimant(index).map(demands::get).map(Map::values).orElse(List.of());
        if (waiting.isEmpty()
                || waiting.size() >= plan.size()
                || !waiting.stream().allMatch(demand -> isPlain(demand, waiting.size()))) {
            return plan;
        }
        long tasks = waiting.stream()
                .mapToLong(demand -> demand.shapes().getFirst().count())
                .sum();
        if (tasks * plan.size() > OfferRound.COMPARISONS_MAX) {
            return plan;
        }
        var idle = new int[kinds.size()];
        var needed = plan.filter(index, (agent, free) -> {
            var kind = Objects.requireNonNull(kindByAgent.get(agent));
            return !free.equals(kind.resources()) || ++idle[kind.number()] <= tasks;
        });
        skipped = needed.size() < plan.size() && waiting.stream().allMatch(demand -> suitable(demand, idle) >= tasks);
        if (!skipped) {
            return plan;
        }
        plan.countSkipped(index, needed);
        return needed;
    }

    private boolean isPlain(Demand demand, int demandCount) {
        // When agents are taken in turn, one workload continues where another stopped.
        boolean inTurn = demandCount > 1 && demand.together();
        return !inTurn && !demand.revocable() && demand.shapes().size() == 1 && !constrained.contains(demand.id());
    }

    /** Returns how many of the idle agents have room for one of the tasks. */
    private int suitable(Demand demand, int[] idle) {
        return kinds.values().stream()
                .filter(kind ->
                        kind.resources().contains(demand.shapes().getFirst().resources()))
                .mapToInt(kind -> idle[kind.number()])
                .sum();
    }
}

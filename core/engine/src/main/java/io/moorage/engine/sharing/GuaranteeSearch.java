package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.engine.explain.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds the victims for an {@link ImplicitDemand} with the planner's search. */
final class GuaranteeSearch {
    private static final RoomSearch.Rights RIGHTS = new RoomSearch.Rights(false, true, false);

    /** Each part takes a search through all tasks. */
    private static final int PARTS_MAX = 200;

    private final ClusterSnapshot cluster;
    private final ImplicitDemand demand;
    private final Predicate<AgentId> permitted;
    private final List<Running> victims = new ArrayList<>();
    private int candidates;
    private boolean sparesEveryAgent;

    GuaranteeSearch(ClusterSnapshot cluster, ImplicitDemand demand, Predicate<AgentId> permitted) {
        this.cluster = cluster;
        this.demand = demand;
        this.permitted = permitted;
    }

    /** Returns the tasks to preempt; none if that would gain nothing. */
    List<Running> victims() {
        demand.taskSize()
                .ifPresentOrElse(
                        size -> place(size, demand.tasks(size)),
                        () -> placeLargestParts(cluster.axes.resources(cluster.axes.plain(demand.unoffered()))));
        return victims;
    }

    /** Explains why {@link #victims} found none. */
    String whyNone() {
        var work = demand.work(cluster, permitted, demand.unoffered(), 1);
        int agents = (int) cluster.spaces.stream()
                .filter(space -> work.suits(work.pieces.getFirst(), space))
                .count();
        if (agents == 0) {
            return "no agent is eligible for the role's frameworks";
        }
        var search = new RoomSearch(cluster, work, RIGHTS);
        return candidates == 0
                ? "no preemptible task with a priority below %d is running on the %s eligible for the role's frameworks"
                        .formatted(search.priority(demand.role()), Plural.of(agents, "agent"))
                : "preemption would not help (%s): either enough is already free and the role's frameworks are not accepting it, the candidates are protected by their own guarantees, or no agent would have room for the requested size"
                        .formatted(Plural.of(candidates, "candidate task"));
    }

    /** The size of the tasks is unknown, so it makes as much room as possible on one agent, and then on the next. */
    private void placeLargestParts(Resources need) {
        var rest = need;
        sparesEveryAgent = cluster.running().stream().anyMatch(task -> task.onEveryAgent);
        for (int parts = 0; parts < PARTS_MAX && !rest.isEmpty() && !place(rest, 1); parts++) {
            var part = search(demand.work(cluster, permitted, rest, 1)).largestPart();
            if (!part.isEmpty() && place(part, 1)) {
                rest = rest.minusUpTo(part);
            } else if (sparesEveryAgent) {
                sparesEveryAgent = false;
            } else {
                return;
            }
        }
    }

    private RoomSearch search(Work work) {
        var search = new RoomSearch(cluster, work, RIGHTS);
        if (sparesEveryAgent) {
            search.spareEveryAgent();
        }
        return search;
    }

    /** Returns whether there will be room for all the tasks. */
    private boolean place(Resources size, int count) {
        if (count == 0 || !cluster.axes.knows(size)) {
            return false;
        }
        var work = demand.work(cluster, permitted, size, count);
        var search = search(work);
        candidates = Math.max(candidates, search.candidateCount());
        cluster.assign(work, cluster.placeNow(work, count));
        while (work.units > 0) {
            var found = search.next();
            if (found.isEmpty() || victims.size() + found.get().victims().size() > RoomPlanner.VICTIMS_MAX) {
                found.ifPresent(search::undo);
                return false;
            }
            victims.addAll(found.get().victims());
            cluster.assignWhenStopped(work, found.get().placement());
        }
        return true;
    }
}

package io.moorage.engine.sharing;

import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.demand.Shape;
import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.Shortage;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Remedy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A trial pass that finds the work which no cheaper remedy than a new machine can serve. It changes only its own {@link Cluster}.
 *
 * <p>The last pass of the {@link Planner} cannot tell: it may predate an agent, and it leaves work unserved while a delay before
 * hand-over or preemption runs. So the survey repeats the planner's searches as if those delays had passed.
 */
final class Survey {
    /** Each search goes through all tasks. */
    private static final int FAILED_SEARCHES_MAX = 16;

    private final Cluster cluster;
    private final Memory memory;
    private final boolean stopsTasks;
    private final Map<DemandKey, Map<AgentSpace, long[]>> held = new HashMap<>();
    private final Map<Claimant, Set<List<Shape>>> failed = new HashMap<>();
    private @Nullable Map<TaskKey, Releases.Elastic> elastic;

    Survey(Cluster cluster, Memory memory) {
        this.cluster = cluster;
        this.memory = memory;
        stopsTasks = HandOver.enabled(cluster.view, memory.releases.anyElastic(cluster.view));
    }

    List<Shortage> run(Map<Role, ArrayDeque<Waiting>> lines, List<MachineTemplate> templates) {
        var queue = Planner.furthestBehindFirst(cluster, lines.keySet()).stream()
                .flatMap(role -> Objects.requireNonNull(lines.get(role)).stream())
                .sorted(Comparator.comparing(waiting -> waiting.claim == null))
                .map(waiting -> Work.unplaced(cluster, memory, waiting))
                .toList();
        setHoldsAside();
        queue.forEach(this::serve);
        var unserved = queue.stream().filter(work -> work.units > 0).toList();
        if (unserved.isEmpty()) {
            return List.of();
        }
        var needs = new MachineNeeds(cluster, templates);
        var shortages = new ArrayList<Shortage>();
        for (var work : unserved) {
            if (shortages.size() < CapacitySurvey.SHORTAGES_MAX) {
                release(work);
                needs.options(work).ifPresent(options -> shortages.add(shortage(work.waiting, options)));
            }
        }
        return shortages;
    }

    private void setHoldsAside() {
        if (!memory.withholding.anyPlanned()) {
            return;
        }
        var spaces = cluster.spaces.stream().collect(Collectors.toMap(space -> space.agent.id(), space -> space));
        memory.withholding.planned().forEach(hold -> {
            var space = spaces.get(hold.agentId());
            if (space != null) {
                var amounts = hold.awaited().stream()
                        .flatMap(task -> cluster.view.task(task, hold.agentId()).stream())
                        .filter(task -> !task.latest().terminal())
                        .map(task -> cluster.axes.plain(task.info().resources()))
                        .reduce(cluster.axes.plain(hold.resources()), Vectors::minus);
                setAside(new DemandKey(hold.frameworkId(), hold.workload()), space, amounts);
            }
        });
    }

    private void setAside(DemandKey key, AgentSpace space, long[] amounts) {
        var taken = Vectors.min(space.free, Vectors.minus(amounts, space.soon));
        space.free = Vectors.minus(space.free, taken);
        held.computeIfAbsent(key, any -> new LinkedHashMap<>()).merge(space, taken, Vectors::plus);
    }

    /** Frees what is held for the work, and returns that. */
    private Map<AgentSpace, long[]> release(Work work) {
        var own = Objects.requireNonNullElse(held.remove(work.waiting.key), Map.<AgentSpace, long[]>of());
        own.forEach((space, amounts) -> space.free = Vectors.plus(space.free, amounts));
        return own;
    }

    private void serve(Work work) {
        var own = release(work);
        int before = work.units;
        // A framework that declines an agent which fits would decline new machines too.
        work.retriesDeclined = true;
        if (work.units > 0 && work.known()) {
            cluster.assign(work, cluster.placeNow(work, work.units));
        }
        if (work.units > 0 && work.known() && stopsTasks) {
            work.retriesDeclined = false;
            var claim = work.waiting.claim;
            makeRoom(work, claim != null && claim.stopsTasks() ? claim.units() - (before - work.units) : 0);
            work.retriesDeclined = true;
        }
        if (work.units == before) {
            own.forEach((space, amounts) -> setAside(work.waiting.key, space, amounts));
        }
    }

    /** @param promised the units for which tasks are already stopping */
    private void makeRoom(Work work, int promised) {
        var failures = failed.computeIfAbsent(work.claimant, key -> new HashSet<>());
        var shapes = work.waiting.demand.shapes();
        if (promised <= 0
                && (failures.size() >= FAILED_SEARCHES_MAX || failures.contains(shapes) || !work.isEntitled())) {
            return;
        }
        if (elastic == null) {
            elastic = memory.releases.elastic(cluster.view, cluster::isLeaving);
        }
        var config = cluster.view.config();
        boolean trusted = work.isTrusted() && !work.waiting.stopsNothingUntil.isAfter(cluster.now);
        var rights = new RoomSearch.Rights(
                trusted,
                trusted && config.preemptAfter().isPresent(),
                trusted
                        && config.fairShareAfter().isPresent()
                        && cluster.shares().below(work.claimant));
        var search = new RoomSearch(cluster, work, rights, elastic, memory.releases::mayAsk);
        for (int made = 0; work.units > 0 && (made < promised || work.isEntitled()); made++) {
            var found = search.next();
            if (found.isEmpty()) {
                failures.add(shapes);
                return;
            }
            cluster.assignWhenStopped(work, found.get().placement());
        }
    }

    private Shortage shortage(Waiting waiting, List<Shortage.Option> options) {
        var demand = waiting.demand;
        return new Shortage(
                waiting.key.frameworkId(),
                demand.id(),
                demand.role(),
                Times.earlier(demand.since(), cluster.now),
                Optional.ofNullable(memory.remedies.get(waiting.key)).flatMap(Remedy::expectedStart),
                demand.together(),
                options);
    }
}

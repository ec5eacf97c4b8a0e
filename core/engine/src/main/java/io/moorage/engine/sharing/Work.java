package io.moorage.engine.sharing;

import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.demand.SharingLabels;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.state.LiveAgent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One demand during a pass of the planner. It is served in units: one task, or the whole gang. */
final class Work {
    final Waiting waiting;
    final Claimant claimant;

    /** This pass's copy. */
    final WaitHistory history;

    /** The free resources that a hold of this pass keeps for the work. */
    final Map<AgentSpace, long[]> held = new LinkedHashMap<>();

    /** What stopping tasks are about to free for that hold. */
    final Map<AgentSpace, long[]> heldSoon = new LinkedHashMap<>();

    /** Replaces the demand's own conditions if it stands for a role's guarantee, which has counted the role's reservations. */
    Optional<Predicate<LiveAgent>> guaranteeOn = Optional.empty();
    /** The largest tasks come first. */
    final List<Piece> pieces = new ArrayList<>();
    /** The resources of one unit. */
    final long[] unit;
    /** The units that this pass has not served yet. */
    int units;

    /** Whether the next unit may take elastic tasks from roles that are within their fair share. */
    boolean overdue;

    /** Whether agents that the framework has declined count as usable. */
    boolean retriesDeclined;

    /** Whether more tasks wait than the cluster resources suffice for. They are not among the units. */
    boolean lacksClusterResources;

    private final ClusterSnapshot cluster;
    private @Nullable FrameworkInfo framework;
    private final Map<AgentSpace, Integer> assigned = new HashMap<>();

    /**
     * Equal tasks.
     *
     * @param count how many of them one unit has
     * @param ports the specific ports, and any other resources that are not amounts
     * @param units the GPUs and custom amounts, which must also fit the agent's devices
     */
    @SuppressWarnings("ArrayRecordComponent") // never changed or compared
    record Piece(int shape, long[] size, int count, int perAgentMax, Resources ports, Resources units) {}

    /** @param served the tasks that already have a place */
    Work(ClusterSnapshot cluster, Waiting waiting, int served) {
        this.cluster = cluster;
        this.waiting = waiting;
        claimant = waiting.claimant();
        history = waiting.history.copy();
        var demand = waiting.demand;
        var sum = cluster.axes.zero();
        for (var shape : demand.shapes()) {
            var need = waiting.needs.get(pieces.size());
            var piece = new Piece(
                    pieces.size(),
                    cluster.axes.plain(need.all()),
                    demand.together() ? shape.count() : 1,
                    need.ports().isEmpty() ? shape.agents().tasksPerAgentMax() : 1,
                    need.ports(),
                    need.units());
            pieces.add(piece);
            sum = Vectors.plus(sum, Vectors.times(piece.size(), piece.count()));
        }
        pieces.sort(Comparator.comparingDouble(piece -> -cluster.axes.dominant(piece.size())));
        unit = sum;
        overdue = served == 0
                && history.shutOutSince != null
                && !history.shutOutSince.plus(Times.TURN_AFTER).isAfter(cluster.now);
        units = demand.together() ? (served > 0 ? 0 : 1) : (int) Math.max(0, demand.count() - served);
    }

    /** Returns the tasks that have neither a direct offer nor the place of a terminated task. */
    static Work unplaced(ClusterSnapshot cluster, PlannerState state, Waiting waiting) {
        var work = new Work(cluster, waiting, waiting.offeredTasks + state.replacements.placesFor(waiting));
        int wanted = work.units;
        work.units = cluster.clusterResources.take(waiting.demand, wanted);
        work.lacksClusterResources = work.units < wanted;
        return work;
    }

    Role role() {
        return claimant.role();
    }

    boolean gang() {
        return waiting.demand.together();
    }

    /** Returns a value that is equal for work that fits in the same places. */
    List<?> kind() {
        return List.of(gang(), inOneRegion(), waiting.demand.shapes());
    }

    boolean inOneRegion() {
        return gang() && !waiting.demand.spanRegions();
    }

    /** Returns the sets of agents within one of which each unit must be placed. A gang spans regions last, and only if it may. */
    List<List<AgentSpace>> scopes(List<AgentSpace> spaces) {
        if (!gang() || cluster.regions.size() < 2) {
            return List.of(spaces);
        }
        var regions = cluster.regions.stream()
                .map(region -> spaces.stream()
                        .filter(space -> space.region.equals(region))
                        .toList());
        return (inOneRegion() ? regions : Stream.concat(regions, Stream.of(spaces))).toList();
    }

    /** Returns whether other tasks may be stopped for the next unit. */
    boolean isEntitled() {
        return overdue || cluster.shares().below(claimant) || cluster.quota.owes(role(), unit);
    }

    /** Work that fits somewhere and still does not start needs something that it has not reported. */
    boolean isTrusted() {
        return history.fitsSince == null
                || history.fitsSince.plus(Times.ASK_BUSY_AFTER).isAfter(cluster.now);
    }

    /** Returns whether the cluster has every kind of resource that the work needs. */
    boolean known() {
        return waiting.demand.shapes().stream().allMatch(shape -> cluster.axes.knows(ofAgent(shape.resources())));
    }

    /** Returns the resources without those of the cluster. */
    Resources ofAgent(Resources resources) {
        return cluster.view.decided().clusterResources().without(resources);
    }

    /** Returns whether the tasks request items of a set or range, which only ordinary offers contain. */
    boolean needsItems() {
        return waiting.demand.shapes().stream().anyMatch(shape -> cluster.axes.anyCounted(shape.resources()));
    }

    /** Returns whether the tasks are expected to end by themselves. */
    boolean finite() {
        return waiting.demand.timeLimit().isPresent()
                || Boolean.parseBoolean(framework().profile().labels().get(SharingLabels.FINITE));
    }

    FrameworkInfo framework() {
        if (framework == null) {
            framework = cluster.view
                    .live()
                    .framework(claimant.frameworkId())
                    .orElseThrow()
                    .info();
        }
        return framework;
    }

    /** Returns when the work ends at the latest if it starts now. */
    Instant end() {
        return waiting.demand
                .timeLimit()
                .map(limit -> Times.plus(cluster.now, limit))
                .orElse(Instant.MAX);
    }

    /** Returns whether the planner may make room on the agent: it suits the tasks, and no maintenance is near. It ignores what runs there. */
    boolean suits(Piece piece, AgentSpace space) {
        var agent = space.agent;
        return guaranteeOn.isPresent()
                ? guaranteeOn.get().test(agent)
                : !space.maintenanceSoon
                        && cluster.suitability.suits(framework(), waiting.agentNeeds(piece.shape()), agent);
    }

    /** Returns whether one of the tasks could run on an agent that does not exist yet. */
    boolean fitsNew(Piece piece, AgentInfo agent) {
        var need =
                ofAgent(waiting.demand.shapes().get(piece.shape()).resources().flattened());
        return AgentSuitability.fitsEmpty(agent, role(), need)
                && cluster.suitability.suitsTemplate(framework(), waiting.agentNeeds(piece.shape()), agent);
    }

    boolean mayUse(Piece piece, AgentSpace space) {
        return space.hasFree(piece.ports())
                && (retriesDeclined || !waiting.avoids(space.agent.id(), cluster.now))
                && suits(piece, space);
    }

    long[] reserved(AgentSpace space) {
        return guaranteeOn.isPresent() ? cluster.axes.zero() : cluster.axes.regular(space.reservedFor(role()));
    }

    int assigned(AgentSpace space) {
        return assigned.getOrDefault(space, 0);
    }

    /** Records that the placed units are served. */
    void served(Placement placement) {
        units -= placement.units();
        overdue &= placement.units() == 0;
        placement.parts().forEach((space, part) -> {
            assigned.merge(space, part.tasks(), Integer::sum);
            space.promised.addAll(part.units());
            space.reservationsTaken |= !Arrays.equals(part.total(), part.plain());
        });
    }

    /** Returns what to withhold on an agent for tasks that need these resources. */
    Resources withheld(AgentSpace space, Resources resources) {
        return space.withholdFor(this, resources, cluster.axes);
    }

    /** Returns the unreserved resources that the tasks need on one agent. */
    Resources resources(Placement.Part part) {
        return cluster.axes.resources(part.plain()).plus(part.ports());
    }

    /** Returns those resources with the tasks' cluster resources. */
    Resources offer(Placement.Part part) {
        var declared = cluster.view.decided().clusterResources();
        return declared.anyDeclared()
                ? resources(part).plus(declared.within(Resources.sum(part.units())))
                : resources(part);
    }
}

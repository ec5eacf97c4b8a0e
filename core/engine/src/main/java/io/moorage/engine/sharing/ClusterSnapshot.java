package io.moorage.engine.sharing;

import io.moorage.api.AgentInfo;
import io.moorage.api.Devices;
import io.moorage.api.FaultDomain;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.engine.allocation.QuotaBounds;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.command.View;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The agents, tasks, quotas and shares as one pass of the planner sees them. The costly parts are built on first use. */
final class ClusterSnapshot {
    final View view;
    final Instant now;
    final Axes axes;
    final AgentSuitability suitability;

    /** Owned agents come first, then rented ones in use, then idle ones. Among each, the fullest come first. */
    final List<AgentSpace> spaces = new ArrayList<>();

    /** The regions of the agents, the masters' first. */
    final List<String> regions;

    /** The number of tasks on the agents. */
    int tasks;

    /** The work with a time limit that has a place but no tasks yet. A hold that ignored it would promise too late a start, or none. */
    final List<Occupant> starting = new ArrayList<>();

    final QuotaBounds quota;

    /** Unlike {@link #quota}, it counts no work that waits for stopping tasks. A guarantee stays owed until its work can start. */
    final QuotaBounds quotaNow;

    /** Counts only what runs. A role keeps its guarantee by that, and not by what it has been promised. */
    final QuotaBounds quotaHeld;

    final ClusterResourceBudget clusterResources;

    private final long[] mostFree;
    private final DemandTable demands;
    private final Releases releases;
    private final EveryAgentWork everyAgent;
    private final Set<TaskKey> onTurn;
    private final Set<TaskKey> asked;
    private final Map<List<?>, List<Running>> groups = new HashMap<>();

    /** The gangs and task groups of which a member has been preempted. */
    private final Set<List<?>> brokenGroups;

    private final Map<Claimant, long[]> gained = new LinkedHashMap<>();
    private final List<AgentSpace> inAgentOrder;
    private final Map<TaskKey, Running> leavingAtStart = new LinkedHashMap<>();
    private @Nullable List<Running> running;
    private @Nullable FairShares shares;
    private @Nullable Map<TaskKey, Releases.Elastic> elastic;
    private @Nullable List<Running> finite;

    /**
     * @param asked the tasks that are expected to stop on request
     * @param unavailable what the planner cannot assign on each agent
     */
    ClusterSnapshot(
            View view,
            PlannerState state,
            Set<TaskKey> asked,
            Function<LiveAgent, Resources> unavailable,
            Instant now) {
        this.view = view;
        demands = state.demands;
        releases = state.releases;
        everyAgent = state.everyAgent;
        onTurn = state.onTurn.keySet();
        this.asked = asked;
        this.now = now;
        brokenGroups = view.decided().killIntents().values().stream()
                .filter(kill -> kill.preemption().isPresent())
                .flatMap(kill -> view.task(kill.task()).flatMap(Running::groupOf).stream())
                .collect(Collectors.toSet());
        suitability = AgentSuitability.of(view);
        var agents = view.state().offerableAgents();
        axes = new Axes(agents);
        var free = axes.zero();
        var most = axes.zero();
        var withStopRequests = Stream.concat(view.decided().killIntents().keySet().stream(), asked.stream())
                .flatMap(key -> view.task(key).stream())
                .map(LiveTask::agentId)
                .collect(Collectors.toSet());
        for (var agent : agents) {
            var taken = unavailable.apply(agent);
            var space = new AgentSpace(agent, spaces.size(), agent.unused().minusUpTo(taken), axes);
            if (!taken.isEmpty()) {
                space.promised.add(taken);
            }
            space.region = region(agent.info());
            space.maintenanceSoon = view.decided()
                    .maintenance()
                    .windowOf(agent.info())
                    .filter(window -> !window.start().isAfter(now.plus(Times.MAINTENANCE_SOON)))
                    .filter(window -> window.end().map(now::isBefore).orElse(true))
                    .isPresent();
            spaces.add(space);
            free = Vectors.plus(free, space.free);
            most = Vectors.plus(most, Vectors.minus(axes.regular(agent.unused()), most));
            tasks += agent.tasks().size();
            if (agent.endingTasks() > 0 || withStopRequests.contains(agent.id()) || !brokenGroups.isEmpty()) {
                agent.tasks().values().stream().filter(this::isLeaving).forEach(task -> addLeaving(task, space));
            }
        }
        inAgentOrder = List.copyOf(spaces);
        mostFree = most;
        spaces.sort(Comparator.comparing((AgentSpace space) -> space.preference)
                .thenComparingDouble(space -> axes.dominant(space.free))
                .thenComparingInt(space -> space.agent.slot()));
        var home = homeRegion();
        regions = spaces.stream()
                .map(space -> space.region)
                .distinct()
                .sorted(Comparator.comparing(region -> !region.equals(home)))
                .toList();
        // Direct offers are about to become tasks.
        var offered = state.openOffers.ids().stream()
                .flatMap(id -> view.live().offers().find(id).stream())
                .toList();
        quota = new QuotaBounds(
                view.state(),
                axes.names(),
                offered.stream().map(offer -> axes.plain(offer.resources())).reduce(free, Vectors::plus));
        clusterResources = new ClusterResourceBudget(view.state());
        offered.forEach(offer -> clusterResources.add(offer.role(), offer.resources()));
        quotaNow = new QuotaBounds(quota);
        quotaHeld = new QuotaBounds(quota);
        offered.forEach(
                offer -> charge(new Claimant(offer.frameworkId(), offer.role()), axes.plain(offer.resources())));
        if (!offered.isEmpty()) {
            var byId = spaces.stream().collect(Collectors.toMap(space -> space.agent.id(), space -> space));
            for (var offer : offered) {
                var space = byId.get(offer.agentId());
                var limit = state.openOffers.timeLimit(offer.id());
                if (space != null && limit.isPresent()) {
                    addStarting(offer.role(), space, axes.plain(offer.resources()), Times.plus(now, limit.get()));
                }
            }
        }
    }

    private void addStarting(Role role, AgentSpace space, long[] amounts, Instant end) {
        if (end.isBefore(Instant.MAX)) {
            starting.add(new Occupant(role, space, amounts, end));
        }
    }

    /** Returns the agent's region. An agent without a fault domain is in the masters' region. */
    String region(AgentInfo agent) {
        return agent.domain().map(FaultDomain::region).orElseGet(this::homeRegion);
    }

    private String homeRegion() {
        return view.config().allocation().domain().map(FaultDomain::region).orElse("");
    }

    private Optional<Running> active(LiveTask task, AgentSpace space) {
        var framework = view.live().frameworks().get(task.key().frameworkId());
        if (framework == null
                || task.latest().terminal()
                || task.info().resources().anyRevocable()) {
            return Optional.empty();
        }
        var one = new Running(
                task, framework.info(), space, axes.plain(task.info().resources()), now);
        one.onTurn = one.finite && onTurn.contains(task.key());
        one.onEveryAgent = everyAgent.includes(view, task);
        return Optional.of(one);
    }

    private void addLeaving(LiveTask task, AgentSpace space) {
        active(task, space)
                .filter(one ->
                        ReplacementHolds.length(view.state(), task).isZero() || releases.isHandingOver(task.key()))
                .ifPresent(one -> {
                    one.leaving = true;
                    space.soon = Vectors.plus(space.soon, one.frees);
                    leavingAtStart.put(task.key(), one);
                });
    }

    /** Returns the active tasks. A pass in which all work fits does not need them. */
    List<Running> running() {
        if (running == null) {
            var all = new ArrayList<Running>(tasks);
            for (var space : inAgentOrder) {
                for (var task : space.agent.tasks().values()) {
                    var one = isLeaving(task)
                            ? Optional.ofNullable(leavingAtStart.get(task.key()))
                            : active(task, space).map(this::addToGroup);
                    one.ifPresent(all::add);
                }
            }
            running = all;
        }
        return running;
    }

    private Running addToGroup(Running one) {
        Running.groupOf(one.task).ifPresent(key -> {
            one.group = groups.computeIfAbsent(key, same -> new ArrayList<>());
            one.group.add(one);
        });
        return one;
    }

    boolean isLeaving(LiveTask task) {
        return Releases.isStopping(view, task)
                || (!asked.isEmpty() && asked.contains(task.key()))
                || (!brokenGroups.isEmpty()
                        && Running.groupOf(task).filter(brokenGroups::contains).isPresent());
    }

    /** Returns the tasks that their frameworks would stop on request. A search lowers the spare counts of their groups. */
    Map<TaskKey, Releases.Elastic> elastic() {
        if (elastic == null) {
            elastic = releases.elastic(view, this::isLeaving);
        }
        return elastic;
    }

    /** Returns whether the task's framework would stop it on request now. */
    boolean isElastic(Running task) {
        var entry = elastic().get(task.task.key());
        return entry != null && entry.group().spare > 0 && releases.mayAsk(task.task.key());
    }

    /** Returns false if no agent has enough free for one of the tasks. It spares a full cluster a search for each demand. */
    boolean mayFitNow(Work work) {
        return work.pieces.stream().allMatch(piece -> Vectors.covers(mostFree, piece.size()));
    }

    /** Returns the devices of each agent once the given tasks have gone. */
    static Function<AgentSpace, Devices> devicesWithout(Collection<Running> gone) {
        var keys = new HashSet<TaskKey>();
        return space -> {
            // Filled on first use, because most work needs no device.
            if (keys.isEmpty()) {
                gone.forEach(task -> keys.add(task.task.key()));
            }
            return space.devices(task -> keys.contains(task.key()));
        };
    }

    List<Running> leaving() {
        return (running == null ? leavingAtStart.values() : running)
                .stream().filter(task -> task.leaving).toList();
    }

    /** Returns whether a task that was preempted for the role is still running. */
    static boolean isPreemptingFor(View view, Role role) {
        return view.decided().killIntents().values().stream()
                .filter(kill -> kill.preemption()
                        .filter(cause -> cause.role().equals(role))
                        .isPresent())
                .anyMatch(kill -> view.task(kill.task())
                        .filter(task -> !task.latest().terminal())
                        .isPresent());
    }

    /** Returns the tasks that end by themselves: the earliest time limit first, and those without one last. */
    List<Running> finite() {
        if (finite == null) {
            finite = running().stream()
                    .filter(task -> task.finite)
                    .sorted(Comparator.comparing(task -> task.end))
                    .toList();
        }
        return finite;
    }

    /** Returns the shares as they will be once stopping tasks have left and the work of this pass has started. */
    FairShares shares() {
        if (shares == null) {
            var computed = FairShares.of(view.state(), view.config().allocation(), demands.published(), now);
            leaving().forEach(task -> computed.move(task.owner, task.frees, -1));
            gained.forEach((claimant, amounts) -> computed.move(claimant, amounts, 1));
            shares = computed;
        }
        return shares;
    }

    /** Counts work that is about to start in its role's share and quota. */
    void charge(Claimant claimant, long[] amounts) {
        quotaNow.take(claimant.role(), amounts);
        promise(claimant, amounts);
    }

    /** Counts work that starts when stopping tasks have gone. */
    void promise(Claimant claimant, long[] amounts) {
        quota.take(claimant.role(), amounts);
        gained.merge(claimant, amounts, Vectors::plus);
        if (shares != null) {
            shares.move(claimant, amounts, 1);
        }
    }

    /** Returns what has been charged or promised to each claimant. */
    Map<Claimant, long[]> gained() {
        return gained;
    }

    Placement placeNow(Work work, int units) {
        return mayFitNow(work)
                ? withinQuota(work, units, List.of(space -> space.free))
                : new Placement(work, space -> Devices.NONE);
    }

    Placement withinQuota(Work work, int units, List<Function<AgentSpace, long[]>> rooms) {
        var bound = Vectors.min(quota.bound(work.role(), List.of()), quotaNow.bound(work.role(), List.of()));
        var devices = devicesWithout(List.of());
        // One unit may need no quota, because it fits the role's reservations.
        var placement =
                Placement.of(work, Math.clamp(Vectors.howMany(bound, work.unit), 1, units), spaces, rooms, devices);
        return Vectors.covers(bound, placement.plain()) ? placement : new Placement(work, devices);
    }

    void assign(Work work, Placement placement) {
        placement.parts().forEach((space, part) -> space.free = Vectors.minus(space.free, part.plain()));
        if (work.isTrusted()) {
            placement.parts().forEach((space, part) -> addStarting(work.role(), space, part.plain(), work.end()));
        }
        charge(work.claimant, placement.plain());
        work.served(placement);
    }

    /** Assigns room that stopping tasks are about to free. */
    void assignWhenStopped(Work work, Placement placement) {
        placement.parts().forEach((space, part) -> space.assign(part.plain()));
        promise(work.claimant, placement.plain());
        work.served(placement);
    }
}

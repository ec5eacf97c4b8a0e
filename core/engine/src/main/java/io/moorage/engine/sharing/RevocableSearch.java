package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.command.View;
import io.moorage.engine.state.LiveTask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the revocable tasks to evict for revocable work, and counts the room and the shares as if they had gone. A victim's role is
 * above its share. Afterwards the receiver has less of its share than that role had, and that role more than the receiver had, so no
 * eviction is reversed.
 *
 * <p>A role that holds all idle resources in one task or gang therefore keeps them. Room under a parent role's limit is
 * made only if one eviction suffices for a task.
 */
final class RevocableSearch {
    /** For how many kinds of a claimant's work one check may search in vain. */
    static final int FAILURES_MAX = 16;

    /** How many agents with possible victims are compared for one task. */
    private static final int AGENTS_COMPARED_MAX = 16;

    /** Single tasks come before gangs, and the youngest first. */
    private static final Comparator<List<Victim>> CHEAPEST = Comparator.<List<Victim>>comparingInt(victims ->
                    victims.stream().mapToInt(one -> one.tasks().size() - 1).sum())
            .thenComparingLong(
                    victims -> victims.stream().mapToLong(Victim::runMillis).sum());

    private final ClusterSnapshot cluster;
    private final FairShares shares;
    private final Axes axes;

    /** The agents on which room can be made, with the candidates that have a task there, cheapest first. */
    private final Map<AgentSpace, List<Victim>> candidates = new LinkedHashMap<>();

    /** What is idle on each agent less what revocable tasks hold. It is negative where they hold more. */
    private final Map<AgentId, long[]> room = new HashMap<>();

    private final Set<TaskKey> gone = new HashSet<>();
    private final Set<AgentId> closed = new HashSet<>();
    private final Map<AgentId, Claimant> heldFor = new HashMap<>();

    /** A task, or all members of a gang or task group, with the sum of their run times. */
    private record Victim(Claimant owner, List<LiveTask> tasks, long runMillis) {}

    /** The place of one unit of work. It has no victims if earlier ones left enough. */
    record Found(Placement placement, List<LiveTask> victims) {}

    RevocableSearch(ClusterSnapshot cluster, FairShares shares, Predicate<AgentId> nominated) {
        this.cluster = cluster;
        this.shares = shares;
        axes = cluster.axes;
        var lending = new LinkedHashMap<AgentId, AgentSpace>();
        for (var space : cluster.spaces) {
            var agent = space.agent;
            if (agent.lendsIdleResources()) {
                lending.put(agent.id(), space);
                room.put(agent.id(), Vectors.plus(axes.idle(agent), Vectors.times(axes.revocable(agent.used()), -1)));
                if (agent.estimate().paused() || nominated.test(agent.id())) {
                    closed.add(agent.id());
                }
            }
        }
        victims().stream()
                .sorted(Comparator.comparing(List::of, CHEAPEST))
                .forEach(victim -> victim.tasks().stream()
                        .map(task -> Objects.requireNonNull(lending.get(task.agentId())))
                        .distinct()
                        .forEach(space -> candidates
                                .computeIfAbsent(space, key -> new ArrayList<>())
                                .add(victim)));
        lending.values().forEach(space -> candidates.putIfAbsent(space, List.of()));
    }

    static Claimant owner(LiveTask task) {
        return new Claimant(task.key().frameworkId(), task.role());
    }

    /** Returns the revocable tasks on the agents, including terminal ones. */
    static Stream<LiveTask> tasksOn(View view, Collection<AgentId> agents) {
        return agents.stream()
                .flatMap(id -> view.agent(id).stream())
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> task.info().resources().anyRevocable());
    }

    /** Returns what may be evicted, and counts the tasks that are already stopping as gone. */
    private List<Victim> victims() {
        var groups = new LinkedHashMap<List<?>, List<LiveTask>>();
        for (var agent : cluster.view.agents()) {
            for (var task : agent.tasks().values()) {
                if (task.latest().terminal()) {
                    continue;
                }
                if (!cluster.isLeaving(task)) {
                    groups.computeIfAbsent(Running.groupOf(task).orElse(List.of(task.key())), key -> new ArrayList<>())
                            .add(task);
                } else if (isLent(task)) {
                    remove(task, 1);
                }
            }
        }
        return groups.values().stream()
                .filter(tasks -> tasks.stream().allMatch(this::isLent))
                .map(tasks -> new Victim(
                        owner(tasks.getFirst()),
                        tasks,
                        tasks.stream()
                                .mapToLong(task -> task.runMillis(cluster.now))
                                .sum()))
                .toList();
    }

    private boolean isLent(LiveTask task) {
        return task.info().resources().anyRevocable() && room.containsKey(task.agentId());
    }

    /** Places no further work on these agents. */
    void close(Collection<AgentId> agents) {
        closed.addAll(agents);
    }

    /** Places no other claimant's work on the agents of the hold. */
    void respect(RevocableState.Hold hold) {
        hold.agents().forEach(agent -> heldFor.put(agent, hold.claimant()));
    }

    /** Undoes {@link #respect}. */
    void ignore(RevocableState.Hold hold) {
        hold.agents().forEach(heldFor::remove);
    }

    /** Returns whether one unit of the work fits without a further eviction. */
    boolean fits(Work work) {
        return shares.withinLimits(work.claimant, work.unit)
                && Placement.of(work, 1, open(work), List.of(this::room), space -> space.devices(this::isGone))
                                .units()
                        > 0;
    }

    /** Finds room for one unit, and counts it as taken. Changes nothing if there is none. */
    Optional<Found> next(Work work) {
        if (!work.known() || !shares.below(work.claimant)) {
            return Optional.empty();
        }
        var forLimit = shares.withinLimits(work.claimant, work.unit) ? List.<Victim>of() : victimForLimit(work);
        for (var scope : work.scopes(open(work))) {
            var placement = new Placement(work, space -> space.devices(this::isGone));
            var victims = new ArrayList<>(forLimit);
            victims.forEach(victim -> remove(victim, 1));
            if (shares.withinLimits(work.claimant, work.unit)
                    && work.pieces.stream()
                            .allMatch(piece ->
                                    place(work, piece, scope, placement, victims, one -> mayEvict(one, work)))) {
                placement.parts().forEach((space, part) -> addRoom(space.agent.id(), part.plain(), -1));
                shares.move(work.claimant, work.unit, 1);
                work.served(placement);
                return Optional.of(new Found(
                        placement,
                        victims.stream().flatMap(one -> one.tasks().stream()).toList()));
            }
            victims.forEach(victim -> remove(victim, -1));
        }
        return Optional.empty();
    }

    /** Finds room for one unit on these agents, and returns as victims the tasks that must finish first. Changes nothing. */
    Optional<Found> afterFiniteTasks(Work work, Predicate<AgentId> agents) {
        if (!work.known() || !shares.withinLimits(work.claimant, work.unit)) {
            return Optional.empty();
        }
        var spaces = open(work).stream()
                .filter(space -> agents.test(space.agent.id()))
                .toList();
        for (var scope : work.scopes(spaces)) {
            var placement = new Placement(work, space -> space.devices(this::isGone));
            var awaited = new ArrayList<Victim>();
            boolean placed = work.pieces.stream()
                    .allMatch(piece -> place(work, piece, scope, placement, awaited, this::willFinish));
            awaited.forEach(one -> remove(one, -1));
            if (placed) {
                return Optional.of(new Found(
                        placement,
                        awaited.stream().flatMap(one -> one.tasks().stream()).toList()));
            }
        }
        return Optional.empty();
    }

    private boolean willFinish(Victim victim) {
        var framework = cluster.view.live().frameworks().get(victim.owner().frameworkId());
        return framework != null
                && victim.tasks().stream().allMatch(task -> !isGone(task) && Running.isFinite(task, framework.info()));
    }

    /**
     * Returns the cheapest victim, if any, that makes room under a parent role's limit. It must suffice alone: that room cannot be
     * kept, so several victims would restart in it one by one.
     */
    private List<Victim> victimForLimit(Work work) {
        return candidates.values().stream()
                .flatMap(List::stream)
                .filter(victim -> mayEvict(victim, work))
                .sorted(Comparator.comparing(List::of, CHEAPEST))
                .filter(victim -> {
                    remove(victim, 1);
                    boolean enough = shares.withinLimits(work.claimant, work.unit);
                    remove(victim, -1);
                    return enough;
                })
                .findFirst()
                .stream()
                .toList();
    }

    private List<AgentSpace> open(Work work) {
        return candidates.keySet().stream()
                .filter(space -> !closed.contains(space.agent.id()))
                .filter(space ->
                        heldFor.getOrDefault(space.agent.id(), work.claimant).equals(work.claimant))
                .toList();
    }

    private boolean place(
            Work work,
            Work.Piece piece,
            List<AgentSpace> scope,
            Placement placement,
            List<Victim> victims,
            Predicate<Victim> allowed) {
        long left = piece.count() - placement.fill(piece, scope, this::room, piece.count());
        while (left > 0) {
            var cheapest = scope.stream()
                    .filter(space -> work.mayUse(piece, space))
                    .flatMap(space -> victimsOn(space, piece, placement, allowed).stream())
                    .limit(AGENTS_COMPARED_MAX)
                    .min(CHEAPEST);
            if (cheapest.isEmpty()) {
                return false;
            }
            cheapest.get().forEach(victim -> remove(victim, 1));
            victims.addAll(cheapest.get());
            left -= placement.fill(piece, scope, this::room, left);
        }
        return true;
    }

    /** Returns the victims that make room for one more task on the agent. None of them can be spared. */
    private Optional<List<Victim>> victimsOn(
            AgentSpace space, Work.Piece piece, Placement placement, Predicate<Victim> allowed) {
        var chosen = new ArrayList<Victim>();
        boolean fits = false;
        for (var victim : candidates.getOrDefault(space, List.of())) {
            if (!fits && helps(victim, space, piece, placement) && allowed.test(victim)) {
                remove(victim, 1);
                chosen.add(victim);
                fits = placement.capacity(piece, space, room(space)) > 0;
            }
        }
        for (var victim : fits ? List.copyOf(chosen.reversed()) : List.<Victim>of()) {
            remove(victim, -1);
            if (placement.capacity(piece, space, room(space)) > 0) {
                chosen.remove(victim);
            } else {
                remove(victim, 1);
            }
        }
        chosen.forEach(victim -> remove(victim, -1));
        return fits ? Optional.of(chosen) : Optional.empty();
    }

    /** Returns whether the victim holds something that is short. If no amount is, the task lacks room on a device. */
    private boolean helps(Victim victim, AgentSpace space, Work.Piece piece, Placement placement) {
        var lack = Vectors.minus(piece.size(), placement.left(space, room(space)));
        return Vectors.overlap(amounts(victim), Vectors.overlap(lack, lack) ? lack : axes.plain(piece.units()));
    }

    private boolean mayEvict(Victim victim, Work work) {
        return !isGone(victim.tasks().getFirst())
                && !victim.owner().role().equals(work.role())
                && shares.mayTake(work.claimant, work.unit, victim.owner())
                && shares.staysAhead(victim.owner(), amounts(victim), work.claimant);
    }

    private long[] amounts(Victim victim) {
        return victim.tasks().stream()
                .map(task -> axes.revocable(task.info().resources()))
                .reduce(axes.zero(), Vectors::plus);
    }

    /** Counts the victim as gone, or with a negative sign as running again. */
    private void remove(Victim victim, int sign) {
        victim.tasks().forEach(task -> remove(task, sign));
    }

    private void remove(LiveTask task, int sign) {
        var amounts = axes.revocable(task.info().resources());
        addRoom(task.agentId(), amounts, sign);
        shares.move(owner(task), amounts, -sign);
        if (sign > 0) {
            gone.add(task.key());
        } else {
            gone.remove(task.key());
        }
    }

    private boolean isGone(LiveTask task) {
        return gone.contains(task.key());
    }

    private void addRoom(AgentId agentId, long[] amounts, int sign) {
        room.merge(agentId, Vectors.times(amounts, sign), Vectors::plus);
    }

    private long[] room(AgentSpace space) {
        return Vectors.minus(room.getOrDefault(space.agent.id(), axes.zero()), axes.zero());
    }
}

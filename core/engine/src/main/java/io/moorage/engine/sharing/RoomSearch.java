package io.moorage.engine.sharing;

import io.moorage.api.Devices;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.TaskKey;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.engine.preemption.AgentRoom;
import io.moorage.engine.preemption.Candidate;
import io.moorage.engine.preemption.RolePriorities;
import io.moorage.engine.preemption.VictimSearch;
import io.moorage.engine.preemption.Victims;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the tasks to stop for one demand, unit by unit. A unit's victims are chosen only if the whole unit then fits. Tasks that
 * are already stopping are used first, then elastic ones, then preemptible ones. Instances of an
 * {@code everyAgent} service, go last, because they cannot move and the agent's other tasks depend on them.
 */
final class RoomSearch {
    /** How many agents are compared for each victim. More would improve the choice little. */
    private static final int AGENTS_COMPARED = 100;
    /** Ranks all elastic tasks below the lowest role priority. */
    private static final int ELASTIC = RolePriority.MIN - ElasticTasks.TASKS_MAX - 1;
    /** Ranks preemptible instances of {@code everyAgent} above the highest role priority. */
    private static final int EVERY_AGENT = RolePriority.MAX - RolePriority.MIN + 1;

    private final ClusterSnapshot cluster;
    private final Work work;
    private final Rights rights;
    private final RolePriorities priorities;
    private final Map<TaskKey, Running> byKey = new HashMap<>();
    private final Map<AgentSpace, List<Running>> candidates = new LinkedHashMap<>();
    private final List<Running> leaving;
    private final Map<TaskKey, List<TaskKey>> groupKeys = new HashMap<>();
    private final Map<TaskKey, Double> groupWork = new HashMap<>();
    private List<AgentSpace> cheapestFirst = List.of();

    /** The tasks to stop for the current unit, and all that are lost with them. */
    private final List<Running> victims = new ArrayList<>();

    private final List<Running> chosen = new ArrayList<>();
    private final boolean quotaShort;
    private boolean owed;

    /** What the demand has waited long enough for. */
    record Rights(boolean ask, boolean preemptForGuarantee, boolean preemptForShare) {}

    /**
     * The place of one unit.
     *
     * @param victims the tasks that must be stopped
     * @param lost those, and the other members of their gangs, which their frameworks will stop
     */
    record Found(Placement placement, List<Running> victims, List<Running> lost) {
        /** Returns the victims that are killed rather than asked to stop. */
        List<Running> preempted() {
            return victims.stream().filter(task -> !task.asked).toList();
        }
    }

    private record Option(AgentSpace space, Victims victims) {}

    RoomSearch(ClusterSnapshot cluster, Work work, Rights rights) {
        this.cluster = cluster;
        this.work = work;
        this.rights = rights;
        priorities = new RolePriorities(cluster.view.decided().roles());
        leaving = new ArrayList<>(cluster.leaving());
        owed = cluster.quota.owes(work.role(), work.unit);
        // If quota is what is short, free resources do not help, and only victims under the same limit do.
        quotaShort = !Vectors.covers(cluster.quota.bound(work.role(), leaving), work.unit);
        var scope = quotaShort ? cluster.quota.shortLimit(work.role(), work.unit) : Optional.<Role>empty();
        for (var task : cluster.running()) {
            if (scope.filter(role -> !task.task.role().within(role)).isEmpty()
                    && Vectors.overlap(task.frees, work.unit)
                    && mayStop(task)) {
                byKey.put(task.task.key(), task);
                candidates
                        .computeIfAbsent(task.space, space -> new ArrayList<>())
                        .add(task);
            }
        }
    }

    /** A guarantee of frameworks without demand does not wait for requests, because nothing could tell when they were met. */
    private boolean isElastic(Running task) {
        return work.guaranteeOn.isEmpty() && cluster.isElastic(task);
    }

    /** Returns whether a guarantee, rather than fair share, is the reason to stop the task. */
    boolean forGuarantee(Running task) {
        return owed
                && cluster.view.config().preemptAfter().isPresent()
                && preemptible(task)
                && priority(task.task.role()) < priority(work.role());
    }

    /** Returns the delay after which the task could be preempted for this work. */
    Optional<Duration> preemptibleAfter(Running task) {
        var config = cluster.view.config();
        return forGuarantee(task)
                ? config.preemptAfter()
                : config.fairShareAfter().filter(delay -> yieldsForShare(task));
    }

    private boolean yieldsForShare(Running task) {
        return preemptible(task)
                && !task.task.role().equals(work.role())
                && priority(task.task.role()) <= priority(work.role());
    }

    private boolean mayStop(Running task) {
        if (task.leaving || task.owner.equals(work.claimant)) {
            return false;
        }
        if (isElastic(task)) {
            return rights.ask()
                    && (forGuarantee(task)
                            || isFair(task)
                            || (work.overdue && priority(task.task.role()) <= priority(work.role())));
        }
        return (rights.preemptForGuarantee() && forGuarantee(task))
                || (rights.preemptForShare() && yieldsForShare(task) && isFair(task));
    }

    private boolean isFair(Running task) {
        return !task.onTurn && cluster.shares().mayTake(work.claimant, work.unit, task.owner);
    }

    private boolean preemptible(Running task) {
        return priorities.preemptible(task.task.role(), task.task.info());
    }

    int priority(Role role) {
        return priorities.of(role).value();
    }

    /** Finds room for one more unit, and counts its victims as leaving. */
    Optional<Found> next() {
        for (var scope : work.scopes(cluster.spaces)) {
            var found = next(scope);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<Found> next(List<AgentSpace> scope) {
        owed = cluster.quota.owes(work.role(), work.unit);
        chosen.clear();
        victims.clear();
        var placement = new Placement(work, space -> devices(space, List.of()));
        boolean fits = work.pieces.stream().allMatch(piece -> place(piece, placement, scope));
        var all = Stream.concat(leaving.stream(), chosen.stream()).toList();
        if (!fits || !Vectors.covers(cluster.quota.bound(work.role(), all), placement.plain())) {
            chosen.forEach(task -> stop(task, false));
            return Optional.empty();
        }
        leaving.addAll(chosen);
        return Optional.of(new Found(placement, List.copyOf(victims), List.copyOf(chosen)));
    }

    /** Takes back the result of the last call of {@link #next}. */
    void undo(Found found) {
        found.lost().forEach(task -> stop(task, false));
        leaving.subList(leaving.size() - found.lost().size(), leaving.size()).clear();
    }

    /** Takes back the stop of a single task whose room is left over after all units have been assigned. */
    void spareIfUnneeded(Running task) {
        if (task.group.size() == 1
                && !quotaShort
                && work.pieces.stream().allMatch(piece -> piece.units().isEmpty())
                && Vectors.covers(task.space.soon, task.frees)
                && Vectors.covers(cluster.quota.bound(work.role(), leaving), task.frees)) {
            stop(task, false);
            task.asked = false;
            leaving.remove(task);
        }
    }

    /** Leaves the instances of {@code everyAgent} out of this search. Call it first. */
    void spareEveryAgent() {
        candidates.values().forEach(tasks -> tasks.removeIf(task -> task.onEveryAgent));
        candidates.values().removeIf(List::isEmpty);
    }

    /** Returns the largest part of one task's resources for which one agent could make room. */
    Resources largestPart() {
        var piece = work.pieces.getFirst();
        var need = cluster.axes.resources(piece.size());
        var placement = new Placement(work, space -> devices(space, List.of()));
        return cluster.spaces.stream()
                .filter(space -> work.mayUse(piece, space))
                .map(space -> new VictimSearch(this::allowed)
                        .most(agentRoom(piece, space, placement, stoppable(space)), need))
                .max(Comparator.comparingDouble(part -> VictimSearch.part(part, need)))
                .orElse(Resources.NONE);
    }

    /** Returns the number of tasks that the work has the right to stop on the agents that suit it. */
    int candidateCount() {
        return candidates.entrySet().stream()
                .filter(entry -> work.suits(work.pieces.getFirst(), entry.getKey()))
                .mapToInt(entry -> entry.getValue().size())
                .sum();
    }

    private boolean place(Work.Piece piece, Placement placement, List<AgentSpace> scope) {
        long left = piece.count();
        for (int at = 0; at < scope.size() && left > 0; at++) {
            left -= fill(piece, scope.get(at), placement, left);
        }
        if (left == 0) {
            return true;
        }
        var options = new PriorityQueue<>(Comparator.comparing(Option::victims, Victims.BEST_FIRST));
        agentsToCompare().stream()
                .filter(space -> !work.inOneRegion() || space.region.equals(scope.getFirst().region))
                .filter(space -> work.mayUse(piece, space))
                .flatMap(space -> option(piece, space, placement).stream())
                .limit(Math.max(AGENTS_COMPARED, left))
                .forEach(options::add);
        while (left > 0 && !options.isEmpty()) {
            var best = options.remove();
            // Earlier victims may have used up what this agent's owners can lose.
            var current = option(piece, best.space(), placement);
            if (current.isPresent() && current.get().equals(best)) {
                for (var victim : best.victims().tasks()) {
                    var task = Objects.requireNonNull(byKey.get(victim.task()));
                    victims.add(task);
                    for (var member : lostWith(task)) {
                        chosen.add(member);
                        stop(member, true);
                    }
                }
                long placed = fill(piece, best.space(), placement, left);
                left -= placed;
                current = left > 0 && placed > 0 ? option(piece, best.space(), placement) : Optional.empty();
            }
            current.ifPresent(options::add);
        }
        return left == 0;
    }

    /** Orders the agents by their cheapest candidate, because only the first ones are compared. */
    private List<AgentSpace> agentsToCompare() {
        if (cheapestFirst.isEmpty()) {
            var cheaper = Comparator.comparingInt(this::rank)
                    .thenComparingInt(task -> isElastic(task) ? 1 : task.group.size())
                    .thenComparingDouble(this::lostWork);
            cheapestFirst = candidates.values().stream()
                    .map(tasks -> Collections.min(tasks, cheaper))
                    .sorted(cheaper)
                    .map(task -> task.space)
                    .toList();
        }
        return cheapestFirst;
    }

    private long fill(Work.Piece piece, AgentSpace space, Placement placement, long wanted) {
        int count = (int) Math.min(wanted, placement.capacity(piece, space, room(space)));
        if (count <= 0 || !work.mayUse(piece, space)) {
            return 0;
        }
        placement.add(piece, space, count);
        return count;
    }

    private long[] room(AgentSpace space) {
        return quotaShort ? space.soon : Vectors.plus(space.free, space.soon);
    }

    private Optional<Option> option(Work.Piece piece, AgentSpace space, Placement placement) {
        var room = placement.left(space, room(space));
        var tasks = stoppable(space);
        var most = tasks.stream().map(task -> task.frees).reduce(room, Vectors::plus);
        if (placement.slots(piece, space) <= 0 || !Vectors.covers(most, piece.size())) {
            return Optional.empty();
        }
        return new VictimSearch(this::allowed)
                .on(agentRoom(piece, space, placement, tasks), cluster.axes.resources(piece.size()))
                .map(found -> new Option(space, found));
    }

    private List<Running> stoppable(AgentSpace space) {
        return candidates.getOrDefault(space, List.of()).stream()
                .filter(this::mayStop)
                .toList();
    }

    private AgentRoom agentRoom(Work.Piece piece, AgentSpace space, Placement placement, List<Running> tasks) {
        return new AgentRoom(
                space.agent.id(),
                space.agent.slot(),
                cluster.axes.resources(placement.left(space, room(space))),
                tasks.stream().map(this::candidate).toList(),
                gone -> piece.units().isEmpty() ? Devices.NONE : placement.beside(space, devices(space, gone)));
    }

    /** Returns the tasks that are not leaving yet and would be lost with this one. */
    private List<Running> lostWith(Running task) {
        return (isElastic(task) ? List.of(task) : task.group)
                .stream().filter(member -> !member.leaving).toList();
    }

    private Devices devices(AgentSpace space, List<Candidate> stopped) {
        var gone = stopped.stream().map(Candidate::task).collect(Collectors.toCollection(HashSet::new));
        Stream.concat(leaving.stream(), chosen.stream()).forEach(task -> gone.add(task.task.key()));
        return space.devices(task -> gone.contains(task.key()));
    }

    private Candidate candidate(Running task) {
        var key = task.task.key();
        var group = isElastic(task) || task.group.size() == 1
                ? List.of(key)
                : groupKeys.computeIfAbsent(
                        task.group.getFirst().task.key(),
                        first -> task.group.stream()
                                .map(member -> member.task.key())
                                .toList());
        return new Candidate(
                key, task.task.role(), rank(task), cluster.axes.resources(task.frees), group, lostWork(task));
    }

    private int rank(Running task) {
        return isElastic(task)
                ? ELASTIC
                        + Objects.requireNonNull(cluster.elastic().get(task.task.key()))
                                .rank()
                : priority(task.task.role()) + (task.onEveryAgent ? EVERY_AGENT : 0);
    }

    private double lostWork(Running task) {
        return isElastic(task) || task.group.size() == 1
                ? workOf(task)
                : groupWork.computeIfAbsent(
                        task.group.getFirst().task.key(),
                        first -> task.group.stream().mapToDouble(this::workOf).sum());
    }

    private double workOf(Running task) {
        return cluster.axes.dominant(task.frees) * task.task.runMillis(cluster.now);
    }

    /** Returns as many of the tasks as can be stopped together, preferring earlier ones. */
    private List<Candidate> allowed(List<Candidate> some) {
        var quota = cluster.quotaHeld.without(
                Stream.concat(leaving.stream(), chosen.stream()).toList());
        var stopped = new LinkedHashSet<Running>();
        var allowed = new ArrayList<Candidate>();
        for (var candidate : some) {
            var task = Objects.requireNonNull(byKey.get(candidate.task()));
            if (mayStop(task)
                    && isElastic(task) == (candidate.priority() < RolePriority.MIN)
                    && quota.tryRelease(lostWith(task), work.role())) {
                for (var member : lostWith(task)) {
                    stop(member, true);
                    stopped.add(member);
                }
            }
            if (stopped.contains(task)) {
                allowed.add(candidate);
            }
        }
        // Each victim lowers its owner's share, which decides about the next one. This call must leave the shares as
        // they were.
        stopped.forEach(task -> stop(task, false));
        return allowed;
    }

    private void stop(Running task, boolean stops) {
        // The shares subtract the tasks that are leaving when they are first computed, so ask for them before the
        // change.
        cluster.shares().move(task.owner, task.frees, stops ? -1 : 1);
        if (stops) {
            task.asked = isElastic(task);
        }
        task.leaving = stops;
        task.space.soon =
                stops ? Vectors.plus(task.space.soon, task.frees) : Vectors.minus(task.space.soon, task.frees);
        var entry = cluster.elastic().get(task.task.key());
        if (entry != null) {
            entry.group().spare += stops ? -1 : 1;
        }
    }
}

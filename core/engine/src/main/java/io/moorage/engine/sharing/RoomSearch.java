package io.moorage.engine.sharing;

import io.moorage.api.Devices;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the tasks to stop for one demand, unit by unit. A unit's victims are chosen only if the whole unit then fits. Tasks that
 * are already stopping are used first, then elastic ones, and preemptible ones last.
 */
final class RoomSearch {
    /** How many agents are compared for each victim. More would improve the choice little. */
    private static final int AGENTS_COMPARED = 100;
    /** Ranks all elastic tasks below the lowest role priority. */
    private static final int ELASTIC = RolePriority.MIN - ElasticTasks.TASKS_MAX - 1;

    private final Cluster cluster;
    private final Work work;
    private final Rights rights;
    private final Map<TaskKey, Releases.Elastic> elastic;
    private final Predicate<TaskKey> mayAsk;
    private final RolePriorities priorities;
    private final Map<TaskKey, Running> byKey = new HashMap<>();
    private final Map<AgentSpace, List<Running>> candidates = new LinkedHashMap<>();
    private final List<Running> leaving;
    private final List<Running> chosen = new ArrayList<>();
    private final boolean quotaShort;
    private boolean owed;

    /** What the demand has waited long enough for. */
    record Rights(boolean ask, boolean preemptForGuarantee, boolean preemptForShare) {}

    /** The place of one unit, and the tasks that must stop. */
    record Found(Placement placement, List<Running> victims) {}

    private record Option(AgentSpace space, Victims victims) {}

    RoomSearch(
            Cluster cluster,
            Work work,
            Rights rights,
            Map<TaskKey, Releases.Elastic> elastic,
            Predicate<TaskKey> mayAsk) {
        this.cluster = cluster;
        this.work = work;
        this.rights = rights;
        this.elastic = elastic;
        this.mayAsk = mayAsk;
        priorities = new RolePriorities(cluster.view.decided().roles());
        leaving = new ArrayList<>(cluster.leaving());
        owed = cluster.quota.owes(work.role(), work.unit);
        // If quota is what is short, free resources do not help, and only victims under the same limit do.
        quotaShort = !Vectors.covers(cluster.quota.bound(work.role(), leaving), work.unit);
        var scope = quotaShort ? cluster.quota.shortLimit(work.role(), work.unit) : Optional.<Role>empty();
        for (var task : cluster.running) {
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

    boolean isElastic(Running task) {
        var entry = elastic.get(task.task.key());
        return entry != null && entry.group().spare > 0 && mayAsk.test(task.task.key());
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
        var placement = new Placement(work, space -> devices(space, List.of()));
        boolean fits = work.pieces.stream().allMatch(piece -> place(piece, placement, scope));
        var all = Stream.concat(leaving.stream(), chosen.stream()).toList();
        if (!fits || !Vectors.covers(cluster.quota.bound(work.role(), all), placement.plain())) {
            chosen.forEach(task -> stop(task, false));
            return Optional.empty();
        }
        leaving.addAll(chosen);
        return Optional.of(new Found(placement, List.copyOf(chosen)));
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
        candidates.keySet().stream()
                .filter(space -> !work.gang() || space.region.equals(scope.getFirst().region))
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
                    chosen.add(task);
                    stop(task, true);
                }
                long placed = fill(piece, best.space(), placement, left);
                left -= placed;
                current = left > 0 && placed > 0 ? option(piece, best.space(), placement) : Optional.empty();
            }
            current.ifPresent(options::add);
        }
        return left == 0;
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
        var tasks = candidates.getOrDefault(space, List.of()).stream()
                .filter(this::mayStop)
                .toList();
        var most = tasks.stream().map(task -> task.frees).reduce(room, Vectors::plus);
        if (placement.slots(piece, space) <= 0 || !Vectors.covers(most, piece.size())) {
            return Optional.empty();
        }
        var agent = new AgentRoom(
                space.agent.id(),
                space.agent.slot(),
                cluster.axes.resources(room),
                tasks.stream().map(this::candidate).toList(),
                victims -> piece.units().isEmpty() ? Devices.NONE : placement.beside(space, devices(space, victims)));
        return new VictimSearch(this::allowed)
                .on(agent, cluster.axes.resources(piece.size()))
                .map(victims -> new Option(space, victims));
    }

    private Devices devices(AgentSpace space, List<Candidate> victims) {
        var gone = victims.stream().map(Candidate::task).collect(Collectors.toCollection(HashSet::new));
        Stream.concat(leaving.stream(), chosen.stream()).forEach(task -> gone.add(task.task.key()));
        return space.devices(task -> gone.contains(task.key()));
    }

    private Candidate candidate(Running task) {
        var key = task.task.key();
        int rank = isElastic(task)
                ? ELASTIC + Objects.requireNonNull(elastic.get(key)).rank()
                : priority(task.task.role());
        return new Candidate(key, task.task.role(), rank, cluster.axes.resources(task.frees));
    }

    /** Returns as many of the tasks as can be stopped together, preferring earlier ones. */
    private List<Candidate> allowed(List<Candidate> some) {
        var surplus = cluster.quota.surplus(
                work.role(), Stream.concat(leaving.stream(), chosen.stream()).toList());
        var allowed = new ArrayList<Candidate>();
        for (var candidate : surplus.allowed(some)) {
            var task = Objects.requireNonNull(byKey.get(candidate.task()));
            if (mayStop(task) && isElastic(task) == (candidate.priority() < RolePriority.MIN)) {
                stop(task, true);
                allowed.add(candidate);
            }
        }
        allowed.forEach(candidate -> stop(Objects.requireNonNull(byKey.get(candidate.task())), false));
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
        var entry = elastic.get(task.task.key());
        if (entry != null) {
            entry.group().spare += stops ? -1 : 1;
        }
    }
}

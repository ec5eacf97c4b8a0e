package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.sharing.RevocableState.Hold;
import io.moorage.engine.state.LiveTask;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stops lending on the agents that a large revocable task or gang needs, once smaller tasks have overtaken it. It evicts nothing.
 * Idle resources come and go, so every check confirms that the held agents can still collect enough.
 */
final class RevocableHolds {
    /** The order in which a framework is expected to use an offer. Unlike a role's line, launches do not change it. */
    private static final Comparator<Waiting> LAUNCH_ORDER = Comparator.comparingLong(
                    (Waiting one) -> -(long) one.demand.priority())
            .thenComparingLong(one -> one.number);

    private final ClusterSnapshot cluster;
    private final FairShares shares;
    private final RevocableSearch search;
    private final Consumer<Hold> offer;
    private final Instant now;

    /** @param offer receives each hold that has collected enough */
    RevocableHolds(ClusterSnapshot cluster, FairShares shares, RevocableSearch search, Consumer<Hold> offer) {
        this.cluster = cluster;
        this.shares = shares;
        this.search = search;
        this.offer = offer;
        now = cluster.now;
    }

    /** Returns whether the demand has started no task for long enough to get a hold. */
    static boolean isOverdue(Waiting waiting, Instant now) {
        return !since(waiting).isAfter(now.minus(Times.HOLD_MIN));
    }

    private static Instant since(Waiting waiting) {
        return Times.later(waiting.seenAt, waiting.demand.since());
    }

    /** Returns the claimant's hold after this check. Only its first demand that could run gets one, because that would take the room. */
    Optional<Hold> next(List<Waiting> line, Optional<Hold> before) {
        var current = before.filter(hold -> demandOf(hold, line).isPresent());
        var pause =
                current.filter(hold -> hold.agents().isEmpty() && hold.until().isAfter(now));
        var active = current.filter(hold -> !hold.agents().isEmpty());
        var otherwise = active.map(hold -> hold.ended(now)).or(() -> pause);
        var failed = new HashSet<List<?>>();
        for (var waiting : line.stream().sorted(LAUNCH_ORDER).toList()) {
            var own = current.filter(hold -> hold.demand().equals(waiting.key));
            if ((own.isPresent() && pause.isPresent()) || failed.size() == RevocableSearch.FAILURES_MAX) {
                break;
            }
            var work = new Work(cluster, waiting, 0);
            var advanced = own.flatMap(hold -> advance(hold, work));
            if (advanced.isPresent()) {
                return advanced;
            }
            if (failed.add(work.kind())) {
                var found = search.afterFiniteTasks(work, agent -> true);
                if (found.isPresent()) {
                    return start(work, found.get())
                            .map(fresh -> active.filter(hold -> own.isPresent())
                                    .map(hold -> hold.movedTo(fresh))
                                    .orElse(fresh))
                            .or(() -> otherwise);
                }
            }
        }
        return otherwise;
    }

    /**
     * Pauses a hold that would exceed its claimant's share, if another role needs the room for smaller work. The roles whose tasks
     * it waits for do not count, because the hold itself pushes them below their shares.
     *
     * @param unserved work below its share for which the other agents have no room
     */
    Hold yieldTo(List<Work> unserved, Hold hold, List<Waiting> line) {
        var unit = demandOf(hold, line).map(waiting -> new Work(cluster, waiting, 0).unit);
        search.ignore(hold);
        boolean yields = unit.isPresent()
                && shares.aboveWith(hold.claimant(), unit.get())
                && unserved.stream()
                        .filter(work -> !work.role().equals(hold.claimant().role())
                                && !hold.awaitedRoles().contains(work.role()))
                        .filter(work -> !Vectors.covers(work.unit, unit.get()))
                        .anyMatch(work -> within(hold, work).isPresent());
        var next = yields ? hold.paused(now, Times.DISTRUSTED) : hold;
        search.respect(next);
        return next;
    }

    private static Optional<Waiting> demandOf(Hold hold, List<Waiting> line) {
        return line.stream()
                .filter(waiting ->
                        hold.demand().equals(waiting.key) && hold.waitingSince().equals(since(waiting)))
                .findFirst();
    }

    private Optional<RevocableSearch.Found> within(Hold hold, Work work) {
        return search.afterFiniteTasks(work, new HashSet<>(hold.agents())::contains);
    }

    private Optional<Hold> start(Work work, RevocableSearch.Found found) {
        if (!isOverdue(work.waiting, now)
                || found.victims().stream().noneMatch(task -> overtook(task, work))
                || !isEntitled(work)) {
            return Optional.empty();
        }
        var since = since(work.waiting);
        var agents = Plan.agents(found.placement().parts().keySet());
        var expiry = now.plus(Duration.between(since, now));
        var awaited = found.victims().stream().map(LiveTask::role).collect(Collectors.toUnmodifiableSet());
        return Optional.of(new Hold(work.claimant, work.waiting.key, since, agents, awaited, now, expiry));
    }

    private Optional<Hold> advance(Hold hold, Work work) {
        var found = within(hold, work);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        // The search counts stopping tasks as gone, but an offer would not.
        if (found.get().victims().isEmpty() && tasksOn(hold.agents()).noneMatch(cluster::isLeaving)) {
            offer.accept(hold);
            // The work's next launch ends this pause.
            return Optional.of(hold.paused(now, Times.DISTRUSTED));
        }
        return Optional.of(hold.until().isAfter(now) ? hold : hold.ended(now));
    }

    /** A claimant may exceed its share if it would otherwise run nothing, or spend that share on its later work. */
    private boolean isEntitled(Work work) {
        return !shares.aboveWith(work.claimant, work.unit)
                || tasksOf(work.claimant).findAny().isEmpty()
                || tasksOf(work.claimant).anyMatch(task -> overtook(task, work));
    }

    private boolean overtook(LiveTask task, Work work) {
        return now.minusMillis(task.runMillis(now)).isAfter(since(work.waiting))
                && !Vectors.covers(cluster.axes.revocable(task.info().resources()), work.unit);
    }

    private Stream<LiveTask> tasksOf(Claimant claimant) {
        return tasksOn(Plan.agents(cluster.spaces))
                .filter(task -> RevocableSearch.owner(task).equals(claimant));
    }

    private Stream<LiveTask> tasksOn(List<AgentId> agents) {
        return RevocableSearch.tasksOn(cluster.view, agents)
                .filter(task -> !task.latest().terminal());
    }
}

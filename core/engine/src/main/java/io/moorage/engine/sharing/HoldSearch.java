package io.moorage.engine.sharing;

import io.moorage.api.Devices;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds where one unit of work will fit soonest as running tasks end. */
final class HoldSearch {
    /** A promised start can slip by this much, because tasks start and stop a little late. */
    private static final Duration SLIP = Duration.ofMinutes(1);

    private final ClusterSnapshot cluster;
    private final Work work;
    private final List<Running> spare;
    private final boolean lenderWaits;

    /**
     * @param ended the tasks that must end first
     * @param start when they will have ended, if all of them have time limits
     */
    record Found(Placement placement, List<Occupant> ended, Optional<Instant> start) {}

    /**
     * @param spare elastic tasks that will be asked to leave once the finite ones have ended
     * @param lenderWaits whether a framework that gave up tasks for a running turn is still below its share
     */
    HoldSearch(ClusterSnapshot cluster, Work work, List<Running> spare, boolean lenderWaits) {
        this.lenderWaits = lenderWaits;
        this.spare = spare;
        this.cluster = cluster;
        this.work = work;
    }

    /**
     * @param expiry when the hold expires; tasks without a time limit are assumed to end then
     * @param promised the start that the previous pass found, which is kept if possible
     */
    Optional<Found> find(Instant expiry, Optional<Instant> promised) {
        var usable = usable();
        var timed = usable.stream().filter(Occupant::timed).toList();
        var kept = promised.flatMap(start -> timed(timed)
                .filter(found -> !found.start()
                        .orElseThrow()
                        .isAfter(Times.later(start, cluster.now).plus(SLIP))));
        if (kept.isPresent()) {
            return kept;
        }
        Function<Occupant, Instant> end = task -> task.timed() ? task.end : expiry;
        var ended = shortestPrefix(
                Stream.<Occupant>concat(usable.stream(), spare.stream())
                        .sorted(Comparator.comparing(end))
                        .toList(),
                end);
        return ended.flatMap(
                tasks -> timed(tasks.stream().filter(Occupant::timed).toList()).or(() -> Optional.of(untimed(tasks))));
    }

    /** Returns whether quota would allow the work once every finite task has ended. */
    boolean quotaAllows() {
        return Vectors.covers(
                cluster.quota.bound(work.role(), withLeaving(allFinite().toList())), work.unit);
    }

    /** Returns whether the work would fit once all finite tasks and these others have ended. */
    boolean fitsAfterAllFiniteAnd(List<Running> others) {
        return fitsAfter(Stream.<Occupant>concat(allFinite(), others.stream()).toList());
    }

    private Stream<Occupant> allFinite() {
        return Stream.concat(cluster.finite().stream().filter(task -> !task.leaving), cluster.starting.stream());
    }

    private List<Occupant> usable() {
        var outlasted = work.history.outlasted.stream()
                .filter(key -> cluster.view.task(key).isPresent())
                .collect(Collectors.toSet());
        work.history.outlasted = outlasted;
        // Otherwise two roles could pass a turn back and forth, and keep the lender below its share.
        Predicate<Running> followsTurn = task ->
                lenderWaits && task.onTurn && work.finite() && cluster.shares().aboveWith(work.claimant, work.unit);
        var running = cluster.finite().stream()
                .filter(task -> !task.leaving && !outlasted.contains(task.task.key()))
                .filter(followsTurn.negate());
        return Stream.<Occupant>concat(running, cluster.starting.stream())
                .filter(task -> !task.awaited)
                .sorted(Comparator.comparing(task -> task.end))
                .toList();
    }

    /** Uses what the tasks release before what is free, so that as little as possible stands idle. */
    private Optional<Found> timed(List<Occupant> byEnd) {
        return shortestPrefix(byEnd, task -> task.end).map(ended -> {
            var released = released(ended);
            var placement = Placement.of(
                    work,
                    1,
                    cluster.spaces,
                    List.of(space -> released[space.index], space -> Vectors.plus(space.free, released[space.index])),
                    devicesAfter(ended));
            var start = ended.isEmpty() ? cluster.now : Times.later(cluster.now, ended.getLast().end);
            return new Found(placement, ended, Optional.of(start));
        });
    }

    /** Uses what is free first and then the agents that lack least, so that the choice stays the same while resources gather. */
    private Found untimed(List<Occupant> ended) {
        var released = released(ended);
        var size = work.pieces.getFirst().size();
        var lacks = new double[cluster.spaces.size()];
        cluster.spaces.forEach(space ->
                lacks[space.index] = Arrays.stream(missing(size, space)).sum());
        var nearest = cluster.spaces.stream()
                .sorted(Comparator.comparingDouble((AgentSpace space) -> lacks[space.index])
                        .thenComparingInt(space -> space.agent.slot()))
                .toList();
        List<Function<AgentSpace, long[]>> rooms =
                List.of(space -> space.free, space -> Vectors.plus(space.free, released[space.index]));
        var placement = Placement.of(work, 1, nearest, rooms, devicesAfter(ended));
        return new Found(placement.units() > 0 ? placement : place(ended), ended, Optional.empty());
    }

    /** Returns the fraction of each needed resource that the agent lacks for one more task. */
    private static double[] missing(long[] size, AgentSpace space) {
        var lacking =
                Vectors.minus(size, Vectors.minus(space.free, Vectors.times(size, Vectors.howMany(space.free, size))));
        return IntStream.range(0, size.length)
                .mapToDouble(i -> size[i] == 0 ? 0 : lacking[i] / (double) size[i])
                .toArray();
    }

    /** Returns the fewest leading tasks after whose end the work fits, with all others that end at the same time. */
    private Optional<List<Occupant>> shortestPrefix(List<Occupant> tasks, Function<Occupant, Instant> end) {
        if (!fitsAfter(tasks)) {
            return Optional.empty();
        }
        int low = 0;
        int high = tasks.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            boolean fits = fitsAfter(tasks.subList(0, middle));
            high = fits ? middle : high;
            low = fits ? low : middle + 1;
        }
        while (high > 0 && high < tasks.size() && end.apply(tasks.get(high)).equals(end.apply(tasks.get(high - 1)))) {
            high++;
        }
        return Optional.of(tasks.subList(0, high));
    }

    private boolean fitsAfter(List<Occupant> ended) {
        var placement = place(ended);
        return placement.units() > 0
                && Vectors.covers(cluster.quota.bound(work.role(), withLeaving(ended)), placement.plain());
    }

    private Placement place(List<Occupant> ended) {
        var released = released(ended);
        return Placement.of(
                work,
                1,
                cluster.spaces,
                List.of(space -> Vectors.plus(space.free, released[space.index])),
                devicesAfter(ended));
    }

    private Function<AgentSpace, Devices> devicesAfter(List<Occupant> ended) {
        boolean matters = work.pieces.stream().anyMatch(piece -> !piece.units().isEmpty());
        return ClusterSnapshot.devicesWithout(
                matters
                        ? Stream.concat(cluster.leaving().stream(), Occupant.running(ended))
                                .toList()
                        : List.of());
    }

    private List<Occupant> withLeaving(List<Occupant> ended) {
        return cluster.quota.isEmpty()
                ? ended
                : Stream.<Occupant>concat(cluster.leaving().stream(), ended.stream())
                        .toList();
    }

    /** Returns, by agent, what these tasks and those that are already stopping will free. */
    private long[][] released(List<Occupant> ended) {
        var released = new long[cluster.spaces.size()][];
        cluster.spaces.forEach(space -> released[space.index] = space.soon.clone());
        for (var task : ended) {
            var sum = released[task.space.index];
            for (int i = 0; i < sum.length; i++) {
                sum[i] += task.frees[i];
            }
        }
        return released;
    }
}

package io.moorage.api.demand;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.TaskId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The waiting tasks of one workload. The master holds resources for them, and asks other frameworks to make room, within the
 * role's quota and fair share. An offer that it makes for them names the demand in {@link io.moorage.api.Offer#heldFor}.
 *
 * <p>Launch only this workload on such an offer, and set no filter. The library's {@code OfferRound} does so if
 * {@code Placement.demandId} returns the ID.
 *
 * @param id the workload, unique within the framework
 * @param shapes the tasks; exactly one shape unless they start together
 * @param together whether all tasks start at once or not at all
 * @param priority orders the framework's demands in one role, highest first; equal ones are ordered by {@code since}
 * @param since when the tasks became ready or one of them last started; in the future during a backoff
 * @param timeLimit the time after which a started task is certain to be stopped, which lets it use held resources
 * @param replaces terminated tasks whose resources the master may be holding; see {@link SharingLabels#HOLD_SECONDS}
 * @param spanRegions whether tasks that start together may be in several regions
 */
@Experimental
public record Demand(
        String id,
        Role role,
        List<Shape> shapes,
        boolean together,
        int priority,
        Instant since,
        Optional<Duration> timeLimit,
        List<TaskId> replaces,

        Boolean spanRegions) {
    /** The number of demands that the master keeps for one framework. It ignores further ones. */
    public static final int PER_FRAMEWORK_MAX = 10_000;

    public static final int ID_LENGTH_MAX = 1_024;
    public static final int SHAPES_MAX = 32;
    public static final int REPLACES_MAX = 1_000;

    public Demand {
        shapes = List.copyOf(shapes);
        replaces = List.copyOf(replaces);
        if (id.isEmpty() || id.length() > ID_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "A demand's ID must have 1 to %d characters; got %d.".formatted(ID_LENGTH_MAX, id.length()));
        }
        if (shapes.isEmpty() || shapes.size() > (together ? SHAPES_MAX : 1)) {
            throw new IllegalArgumentException(
                    "Demand '%s' must have one shape, or up to %d if its tasks start together; got %d."
                            .formatted(id, SHAPES_MAX, shapes.size()));
        }
        if (replaces.size() > REPLACES_MAX) {
            throw new IllegalArgumentException(
                    "Demand '%s' replaces %d tasks (limit %d).".formatted(id, replaces.size(), REPLACES_MAX));
        }
        timeLimit = timeLimit.filter(Duration::isPositive);
        spanRegions = Boolean.TRUE.equals(spanRegions);
    }

    /** Creates a demand whose tasks are in one region if they start together. */
    public Demand(
            String id,
            Role role,
            List<Shape> shapes,
            boolean together,
            int priority,
            Instant since,
            Optional<Duration> timeLimit,
            List<TaskId> replaces) {
        this(id, role, shapes, together, priority, since, timeLimit, replaces, false);
    }

    /** Returns a demand for equal tasks that start independently. */
    public static Demand of(String id, Role role, Shape shape, Instant since) {
        return new Demand(id, role, List.of(shape), false, 0, since, Optional.empty(), List.of());
    }

    /** Returns a demand for tasks that start together. */
    public static Demand gang(String id, Role role, List<Shape> shapes, Instant since) {
        return new Demand(id, role, shapes, true, 0, since, Optional.empty(), List.of());
    }

    public Demand withPriority(int other) {
        return new Demand(id, role, shapes, together, other, since, timeLimit, replaces, spanRegions);
    }

    public Demand withSince(Instant other) {
        return new Demand(id, role, shapes, together, priority, other, timeLimit, replaces, spanRegions);
    }

    public Demand withTimeLimit(Optional<Duration> other) {
        return new Demand(id, role, shapes, together, priority, since, other, replaces, spanRegions);
    }

    /** Returns a copy whose tasks may, or may not, start together in several regions. */
    public Demand withSpanRegions(boolean other) {
        return new Demand(id, role, shapes, together, priority, since, timeLimit, replaces, other);
    }

    public Demand replacing(List<TaskId> tasks) {
        return new Demand(id, role, shapes, together, priority, since, timeLimit, tasks, spanRegions);
    }

    /** Returns the number of waiting tasks. */
    public long count() {
        return shapes.stream().mapToLong(Shape::count).sum();
    }

    /** Returns whether the tasks use revocable resources. The master stops only revocable tasks for them. */
    public boolean revocable() {
        return shapes.stream().anyMatch(shape -> shape.resources().anyRevocable());
    }
}

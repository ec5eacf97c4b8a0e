package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskKey;
import io.moorage.api.demand.Demand;
import io.moorage.api.demand.Shape;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.sharing.status.DemandKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One reported demand, with what the planner remembers about it between passes. */
final class Waiting {
    private static final BackoffPolicy AVOIDED = BackoffPolicy.doubling(Duration.ofMinutes(1), Duration.ofMinutes(256));
    private static final BackoffPolicy RETRY = BackoffPolicy.doubling(Duration.ofMillis(250), Duration.ofSeconds(64));
    final DemandKey key;

    /** The order of first reports, which decides between demands that have waited equally long. */
    final long number;

    Demand demand;

    /** One for each shape. Every pass reads them for every demand, so they are computed once. */
    List<Need> needs;

    private List<AgentNeeds> agentNeeds;
    private final Map<AgentId, Instant> avoided = new HashMap<>();
    private int declines;

    /** When this leader first saw it ready. Unlike {@link Demand#since}, launches do not move it. */
    Instant seenAt;

    /** The tasks in its outstanding direct offers. */
    int offeredTasks;

    WaitHistory history = new WaitHistory();

    @Nullable
    Claim claim;

    /**
     * What the last pass held.
     *
     * @param units the tasks, or 1 for a gang
     * @param stopsTasks whether it waits for tasks that were asked to stop or preempted
     * @param untimed the tasks without a time limit that it waits for
     * @param readySince present once the work fits but its offers cannot be made yet
     */
    record Claim(
            int units,
            boolean stopsTasks,
            Instant since,
            Instant expiry,
            Optional<Instant> start,
            List<TaskKey> untimed,
            Optional<Instant> readySince) {}

    /**
     * The resources of one task, without reservations.
     *
     * @param ports the specific ports, and any other resources that are not amounts
     * @param units the GPUs and custom amounts
     */
    record Need(Resources all, Resources ports, Resources units) {
        static Need of(Shape shape) {
            var all = shape.resources().flattened();
            return new Need(all, all.minusUpTo(all.scalars()), unitsOf(all));
        }

        static Resources unitsOf(Resources plain) {
            var amounts = new TreeMap<>(plain.scalars().byName());
            amounts.keySet().removeAll(Resources.BUILT_IN);
            return amounts.isEmpty() ? Resources.NONE : new Resources(amounts);
        }
    }

    Waiting(FrameworkId frameworkId, Demand demand, long number, Instant now) {
        this.number = number;
        key = new DemandKey(frameworkId, demand.id());
        this.demand = demand;
        needs = each(demand, Need::of);
        agentNeeds = compile(demand);
        seenAt = Times.later(now, demand.since());
    }

    Claimant claimant() {
        return new Claimant(key.frameworkId(), demand.role());
    }

    /** Returns whether it is not a gang and has just started a task. */
    boolean isFlowing(Instant now) {
        return !demand.together()
                && demand.since().isAfter(seenAt)
                && demand.since().isAfter(now.minus(Times.SETTLE));
    }

    void update(Demand next, Instant now) {
        if (next.count() < demand.count()) {
            started(demand.count() - next.count());
        }
        if (next.since().isAfter(now) || seenAt.isAfter(now)) {
            seenAt = Times.later(now, next.since());
        }
        if (!each(next, Shape::resources).equals(each(demand, Shape::resources))) {
            needs = each(next, Need::of);
            avoided.clear();
            history.retryAt = Instant.MIN;
            history.stopsNothingUntil = Instant.MIN;
        }
        if (!next.role().equals(demand.role()) || !each(next, Shape::agents).equals(each(demand, Shape::agents))) {
            agentNeeds = compile(next);
        }
        demand = next;
    }

    private void started(long tasks) {
        history.started();
        declines = 0;
        if (claim != null && !claim.stopsTasks() && tasks >= claim.units()) {
            claim = null;
        }
    }

    void declined(AgentId agentId, boolean stoppedTasks, Instant now) {
        avoided.values().removeIf(until -> !until.isAfter(now));
        // A gang's offers are declined together, and count once.
        declines += history.retryAt.isAfter(now) ? 0 : 1;
        avoided.put(agentId, now.plus(AVOIDED.delay(declines)));
        history.retryAt = now.plus(RETRY.delay(declines));
        if (stoppedTasks) {
            history.stopsNothingUntil = now.plus(Times.DISTRUSTED);
        }
    }

    /** Returns when the next avoided agent can be tried again. */
    Optional<Instant> nextAgentRetry(Instant now) {
        return avoided.isEmpty()
                ? Optional.empty()
                : avoided.values().stream().filter(now::isBefore).min(Comparator.naturalOrder());
    }

    boolean avoids(AgentId agentId, Instant now) {
        return !avoided.isEmpty() && avoided.getOrDefault(agentId, Instant.MIN).isAfter(now);
    }

    AgentNeeds agentNeeds(int shape) {
        return agentNeeds.get(shape);
    }

    private static List<AgentNeeds> compile(Demand demand) {
        return each(demand, shape -> new AgentNeeds(demand.role(), shape.agents()));
    }

    private static <T> List<T> each(Demand demand, Function<Shape, T> part) {
        return demand.shapes().stream().map(part).toList();
    }
}

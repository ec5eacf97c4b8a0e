package io.moorage.service.engine;

import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppDefinition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * How many instances of a service must stay while restarts, health kills and drains stop others without a user's order. All
 * three count the same instances, so together they take no more than one of them alone. Deadlines are exempt.
 *
 * @param count the wanted number of instances
 */
record DisruptionBudget(AppDefinition app, int count) {
    /** Guards products against 0.1 * 30 being a little more than 3. */
    static final double ROUNDING = 1e-9;

    private static final int STEP_SHARE = 4;

    /** Returns the quarter of the instances that may be replaced at a time. */
    int step() {
        return Math.ceilDiv(count, STEP_SHARE);
    }

    /** Returns the health capacity. An instance that is bound to its agent must stop before its successor starts. */
    int capacity() {
        int least = (int) Math.ceil(count * app.lifecycle().upgrade().minimumHealthCapacity() - ROUNDING);
        return app.resident() || app.indexed() || app.everyAgent() ? Math.min(least, count - 1) : least;
    }

    /** If the strategy allows neither more nor fewer instances, one more is allowed, or nothing could be replaced. */
    int ceiling() {
        int most = (int) Math.floor(count * (1 + app.lifecycle().upgrade().maximumOverCapacity()) + ROUNDING);
        return capacity() == most ? most + 1 : most;
    }

    /** Returns how many instances stay during a restart, which can start a replacement first. */
    int keptInRestart() {
        return Math.max(capacity(), count - step());
    }

    /** Returns how many instances stay if the others must stop before they have a replacement. */
    int kept() {
        return count <= 1 ? 0 : Math.max(1, Math.min(capacity(), count - step()));
    }

    /** Returns those of the candidates that a drain may stop without a replacement. */
    List<Instance> drainable(List<Instance> candidates, List<Instance> all) {
        // A failing instance may recover, so it counts. But a working one stops only if enough others work.
        var failing =
                choose(candidates.stream().filter(one -> !one.works()).toList(), all, DisruptionBudget::hasServed);
        var working = choose(candidates.stream().filter(Instance::works).toList(), all, Instance::works);
        return failing.isEmpty() ? working : failing;
    }

    /**
     * Returns the instances to kill for their health checks. If many fail together, the cause is probably shared, such as a
     * paused database, and the old instances may recover sooner than new ones start.
     */
    List<Instance> unhealthy(List<Instance> all) {
        // Once another instance works again, the cause may be gone, so only a later failure counts.
        var recovery = all.stream()
                .filter(Instance::works)
                .map(one -> one.stableAt(0))
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        var failed = all.stream()
                .filter(one -> one.running() && !one.stopping())
                .filter(one -> one.details()
                        .failedAt()
                        .filter(at -> !at.isBefore(recovery))
                        .isPresent())
                .toList();
        return choose(failed, all, DisruptionBudget::hasServed);
    }

    private static boolean hasServed(Instance instance) {
        return instance.running()
                && !instance.stopping()
                && instance.serving().workingSince().isPresent();
    }

    private List<Instance> choose(List<Instance> candidates, List<Instance> all, Predicate<Instance> counts) {
        int spare = (int) all.stream().filter(counts).count() - kept();
        var chosen = new ArrayList<>(candidates.stream().filter(counts.negate()).toList());
        chosen.addAll(Victims.choose(candidates.stream().filter(counts).toList(), spare, app));
        return chosen;
    }
}

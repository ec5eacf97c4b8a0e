package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Cursor;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that guard a deployment. All but the readiness check are extensions of Marathon's {@code upgradeStrategy}.
 *
 * @param progressDeadlineSeconds the longest time without another available instance, or 0 for no limit
 * @param canaries the number of new instances that run beside the old ones until the deployment is promoted
 * @param minHealthySeconds how long a new instance must work before it counts as available
 * @param shutdownDelaySeconds the time between an instance leaving discovery and its SIGTERM
 * @param warmupSeconds how long a new instance that passes its checks gets no traffic while older ones work
 * @param failuresMax the failures of new instances at which an update fails, or 0 for no limit
 * @param errorMargin the fraction by which a new version's share of 5xx responses must exceed the previous one's for the update to
 *     fail; empty if they are not compared
 */
public record Rollout(
        Optional<ReadinessCheck> readiness,
        int progressDeadlineSeconds,
        boolean autoRollback,
        int canaries,
        boolean autoPromote,
        int minHealthySeconds,
        int shutdownDelaySeconds,
        int warmupSeconds,
        int failuresMax,
        Optional<Double> errorMargin) {
    public static final Rollout NONE = new Rollout(Optional.empty(), 0, false, 0, false, 0, 0, 0, 0, Optional.empty());

    private static final String COMPARE_ERRORS_LABEL = "MOORAGE_COMPARE_ERRORS";
    private static final int DEADLINE_SECONDS = 600;
    private static final int MIN_HEALTHY_SECONDS = 5;
    private static final int SHUTDOWN_DELAY_SECONDS_MAX = 3600;

    static Rollout read(Optional<Cursor> strategy, Optional<ReadinessCheck> readiness, Map<String, String> labels) {
        var margin =
                Optional.of(BundledFields.ERROR_MARGIN).filter(any -> "true".equals(labels.get(COMPARE_ERRORS_LABEL)));
        return strategy.map(given -> read(given, readiness, margin))
                .orElseGet(() -> new Rollout(readiness, 0, false, 0, false, 0, 0, 0, 0, margin));
    }

    private static Rollout read(Cursor strategy, Optional<ReadinessCheck> readiness, Optional<Double> errorMargin) {
        boolean autoRollback = strategy.bool("autoRollback", false);
        int deadline = strategy.integer(
                "progressDeadlineSeconds", autoRollback ? DEADLINE_SECONDS : 0, 1, AppLimits.SECONDS_MAX);
        int canaries = strategy.integer("canaries", 0, 0, AppLimits.INSTANCES_MAX);
        boolean autoPromote = strategy.bool("autoPromote", false);
        int minHealthy =
                strategy.integer("minHealthySeconds", defaultMinHealthy(deadline, canaries), 0, AppLimits.SECONDS_MAX);
        if (autoPromote && canaries == 0) {
            strategy.invalidAt("autoPromote", "There is nothing to promote. Set 'canaries' to 1 or more.");
        }
        if (deadline > 0 && deadline <= minHealthy) {
            strategy.invalidAt("progressDeadlineSeconds", "Must be greater than minHealthySeconds (%d).", minHealthy);
        }
        return new Rollout(
                readiness,
                deadline,
                autoRollback,
                canaries,
                autoPromote,
                minHealthy,
                strategy.integer("shutdownDelaySeconds", 0, 0, SHUTDOWN_DELAY_SECONDS_MAX),
                0,
                0,
                errorMargin);
    }

    /** Without a minimum, an instance that crashes right after starting would satisfy a deadline or count as a canary. */
    private static int defaultMinHealthy(int deadline, int canaries) {
        if (deadline > 0) {
            return Math.min(MIN_HEALTHY_SECONDS, deadline / 2);
        }
        return canaries > 0 ? MIN_HEALTHY_SECONDS : 0;
    }

    /** Writes only the extensions in use, because some of Marathon's clients fail on unknown fields. */
    void write(ObjectNode strategy) {
        if (progressDeadlineSeconds > 0) {
            strategy.put("progressDeadlineSeconds", progressDeadlineSeconds);
        }
        if (autoRollback) {
            strategy.put("autoRollback", true);
        }
        if (canaries > 0) {
            strategy.put("canaries", canaries).put("autoPromote", autoPromote);
        }
        if (minHealthySeconds > 0 || defaultMinHealthy(progressDeadlineSeconds, canaries) > 0) {
            strategy.put("minHealthySeconds", minHealthySeconds);
        }
        if (shutdownDelaySeconds > 0) {
            strategy.put("shutdownDelaySeconds", shutdownDelaySeconds);
        }
    }
}

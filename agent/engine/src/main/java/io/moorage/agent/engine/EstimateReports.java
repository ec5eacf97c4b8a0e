package io.moorage.agent.engine;

import io.moorage.api.Resources;
import io.moorage.api.reclaim.HostSample;
import io.moorage.link.ReclaimEstimate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Validates an agent's estimates, and selects those that are worth a message and new offers. A significant decrease is
 * reported at once. Small decreases and significant increases are reported at most once per {@link #INTERVAL}, and small
 * increases never. Not thread-safe.
 */
public final class EstimateReports {
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A leader ignores estimates until all masters are upgraded, so an unchanged one is repeated this often. */
    static final Duration REPEAT_INTERVAL = Duration.ofMinutes(5);

    /** A change is significant if it reaches both this part of the requests and {@link #CHANGE_MIN}. */
    private static final double SIGNIFICANT_RATIO = 0.02;

    private static final Resources CHANGE_MIN = Resources.of(0.05, 16, 0);
    private static final List<String> RECLAIMABLE = List.of(Resources.CPUS, Resources.MEM);

    private Optional<ReclaimEstimate> reported = Optional.empty();
    private Instant lastFullReport = Instant.EPOCH;

    /** Returns why an estimator's result for the sample is invalid; empty if it is valid. */
    public static Optional<String> problem(HostSample sample, Resources reclaimed) {
        if (!reclaimed.equals(reclaimed.scalars())
                || !RECLAIMABLE.containsAll(reclaimed.byName().keySet())) {
            return Optional.of("only plain cpus and mem can be reclaimed, but the estimate is %s".formatted(reclaimed));
        }
        var requested = sample.requested();
        return requested.contains(reclaimed)
                ? Optional.empty()
                : Optional.of("the estimate is %s, but regular tasks request only %s"
                        .formatted(reclaimed, requested.isEmpty() ? "zero" : requested));
    }

    /** Makes the next estimate worth sending. A master has no estimate after a registration. */
    public void reset() {
        reported = Optional.empty();
    }

    /** Returns the report to send for the newest estimate, if any. The caller must send it. */
    public Optional<ReclaimEstimate> next(ReclaimEstimate estimate, Instant now) {
        if (reported.isEmpty()
                || !reported.get().offReason().equals(estimate.offReason())
                || !reported.get().paused().equals(estimate.paused())) {
            return reportInFull(estimate, now);
        }
        var known = reported.get().reclaimedFrom(estimate.requested());
        var decrease = known.minusUpTo(estimate.reclaimed());
        var increase = estimate.reclaimed().minusUpTo(known);
        boolean due = Duration.between(lastFullReport, now).abs().compareTo(INTERVAL) >= 0;
        // The master would count the next tasks against the requests of those that have ended.
        boolean outdated = !known.equals(reported.get().reclaimed()) || !withholdAlike(reported.get(), estimate);
        if (due && (outdated || !decrease.isEmpty() || significant(increase, estimate))) {
            return reportInFull(estimate, now);
        }
        if (!significant(decrease, estimate)) {
            boolean repeat = Duration.between(lastFullReport, now).abs().compareTo(REPEAT_INTERVAL) >= 0;
            return repeat ? reportInFull(reported.get(), now) : Optional.empty();
        }
        // Without the increase of the other resource, or two that alternate would be reported every time.
        reported = Optional.of(new ReclaimEstimate(
                estimate.requested(),
                known.minus(decrease),
                estimate.offReason(),
                estimate.withheld(),
                estimate.paused()));
        return reported;
    }

    private Optional<ReclaimEstimate> reportInFull(ReclaimEstimate estimate, Instant now) {
        lastFullReport = now;
        reported = Optional.of(estimate);
        return reported;
    }

    private static boolean withholdAlike(ReclaimEstimate known, ReclaimEstimate estimate) {
        return known.withheld().size() == estimate.withheld().size()
                && IntStream.range(0, known.withheld().size()).allMatch(at -> {
                    var before = known.withheld().get(at);
                    var now = estimate.withheld().get(at);
                    return before.cause().equals(now.cause())
                            && Duration.between(before.until(), now.until())
                                            .abs()
                                            .compareTo(INTERVAL)
                                    < 0
                            && !significant(now.amounts().minusUpTo(before.amounts()), estimate);
                });
    }

    private static boolean significant(Resources change, ReclaimEstimate estimate) {
        return RECLAIMABLE.stream()
                .anyMatch(name -> change.thousandths(name)
                        >= Math.max(
                                (double) CHANGE_MIN.thousandths(name),
                                SIGNIFICANT_RATIO * estimate.requested().thousandths(name)));
    }
}

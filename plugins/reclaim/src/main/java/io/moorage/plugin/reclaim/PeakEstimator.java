package io.moorage.plugin.reclaim;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.Holdback;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.pf4j.Extension;

/**
 * The default estimator. It reclaims the regular tasks' requests, less the recent peak of their total use and a margin.
 *
 * <p>Tasks rarely peak together, so the total's peak is far below the sum of their peaks (Bashir et al., "Take it to
 * the Limit", EuroSys 2021). Nothing is reclaimed from a task until it has been observed for the warm-up time, which
 * also covers a restart of the agent. Its use during the warm-up does not enter the history.
 */
@Extension
public final class PeakEstimator implements ResourceEstimator, Configurable {
    /** Short bursts need no reserve: a regular task takes its CPU back at once. Memory is not smoothed. */
    private static final Duration CPU_SMOOTHING = Duration.ofSeconds(10);

    private static final double MIB = 1 << 20;
    /** A peak that is less than this part of the requests above the present use is not worth reporting. */
    private static final double PEAK_RATIO_MIN = 0.05;

    private ReclaimSettings settings = ReclaimSettings.DEFAULTS;
    private PeakHistory cpuHistory = new PeakHistory(settings.window());
    private PeakHistory memHistory = new PeakHistory(settings.window());
    private Map<ContainerId, Observed> observed = Map.of();
    private final List<Holdback> holdbacks = new ArrayList<>();

    @Override
    public String name() {
        return "peak";
    }

    @Override
    public List<Setting<?>> settings() {
        return ReclaimSettings.DECLARED;
    }

    @Override
    public void configure(Settings values) {
        settings = ReclaimSettings.of(values);
        cpuHistory = new PeakHistory(settings.window());
        memHistory = new PeakHistory(settings.window());
    }

    @Override
    public Resources estimate(HostSample sample) {
        var current = new HashMap<ContainerId, Observed>();
        var milliCpus = new HashMap<ContainerId, Long>();
        var memBytes = new HashMap<ContainerId, Long>();
        long requestedMilliCpus = 0;
        long requestedMilliMib = 0;
        double factor = 1 + settings.margin();
        var warming = Resources.NONE;
        var warmUpLeft = Duration.ZERO;
        for (var container : sample.regular()) {
            if (container.age().isZero()) {
                continue;
            }
            var task = observe(container, sample);
            current.put(container.containerId(), task);
            var left = settings.warmUp().minus(sample.time().minus(task.since()));
            if (left.isPositive()) {
                warming = warming.plus(amounts(
                        container.requested().thousandths(Resources.CPUS) - Math.round(factor * task.cpus() * 1000),
                        container.requested().units(Resources.MEM) - factor * container.memBytes() / MIB));
                warmUpLeft = left.compareTo(warmUpLeft) > 0 ? left : warmUpLeft;
            } else {
                milliCpus.put(container.containerId(), Math.round(task.cpus() * 1000));
                memBytes.put(container.containerId(), container.memBytes());
                requestedMilliCpus += container.requested().thousandths(Resources.CPUS);
                requestedMilliMib += container.requested().thousandths(Resources.MEM);
            }
        }
        observed = current;
        long unusedMilliCpus = requestedMilliCpus - Math.round(factor * cpuHistory.record(sample.time(), milliCpus));
        double unusedMib = requestedMilliMib / 1000.0 - factor * memHistory.record(sample.time(), memBytes) / MIB;
        var estimate = amounts(unusedMilliCpus, unusedMib);

        holdbacks.clear();
        if (!warming.isEmpty()) {
            holdbacks.add(new Holdback(warming, "the warm-up of new tasks", warmUpLeft));
        }
        var forPeaks = amounts(
                        requestedMilliCpus - Math.round(factor * sum(milliCpus)),
                        requestedMilliMib / 1000.0 - factor * sum(memBytes) / MIB)
                .minusUpTo(estimate);
        if (forPeaks.thousandths(Resources.CPUS) > PEAK_RATIO_MIN * requestedMilliCpus) {
            addPeak(Resources.of(forPeaks.units(Resources.CPUS), 0, 0), "CPU", cpuHistory, sample);
        }
        if (forPeaks.thousandths(Resources.MEM) > PEAK_RATIO_MIN * requestedMilliMib) {
            addPeak(Resources.of(0, forPeaks.units(Resources.MEM), 0), "memory", memHistory, sample);
        }
        return estimate;
    }

    @Override
    public List<Holdback> holdbacks() {
        return List.copyOf(holdbacks);
    }

    private void addPeak(Resources amounts, String resource, PeakHistory history, HostSample sample) {
        var cause = "a remembered peak of %s use".formatted(resource);
        holdbacks.add(new Holdback(amounts, cause, history.peakRemaining(sample.time())));
    }

    private static Resources amounts(long milliCpus, double mib) {
        return Resources.of(Math.max(0, milliCpus) / 1000.0, Math.max(0, Math.floor(mib)), 0);
    }

    private static long sum(Map<ContainerId, Long> uses) {
        return uses.values().stream().mapToLong(Long::longValue).sum();
    }

    private Observed observe(ContainerSample container, HostSample sample) {
        var before = observed.get(container.containerId());
        return before == null
                ? new Observed(sample.time(), container.cpus())
                : new Observed(
                        before.since(),
                        MovingAverage.next(before.cpus(), container.cpus(), sample.interval(), CPU_SMOOTHING));
    }

    private record Observed(Duration since, double cpus) {}
}

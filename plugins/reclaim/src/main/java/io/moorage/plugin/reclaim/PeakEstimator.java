package io.moorage.plugin.reclaim;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.api.settings.Configurable;
import io.moorage.api.settings.Setting;
import io.moorage.api.settings.Settings;
import java.time.Duration;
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

    private ReclaimSettings settings = ReclaimSettings.DEFAULTS;
    private PeakHistory cpuHistory = new PeakHistory(settings.window());
    private PeakHistory memHistory = new PeakHistory(settings.window());
    private Map<ContainerId, Observed> observed = Map.of();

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
        for (var container : sample.regular()) {
            if (container.age().isZero()) {
                continue;
            }
            var task = observe(container, sample);
            current.put(container.containerId(), task);
            if (sample.time().minus(task.since()).compareTo(settings.warmUp()) >= 0) {
                milliCpus.put(container.containerId(), Math.round(task.cpus() * 1000));
                memBytes.put(container.containerId(), container.memBytes());
                requestedMilliCpus += container.requested().thousandths(Resources.CPUS);
                requestedMilliMib += container.requested().thousandths(Resources.MEM);
            }
        }
        observed = current;
        double factor = 1 + settings.margin();
        long unusedMilliCpus = requestedMilliCpus - Math.round(factor * cpuHistory.record(sample.time(), milliCpus));
        double unusedMib = requestedMilliMib / 1000.0 - factor * memHistory.record(sample.time(), memBytes) / MIB;
        return Resources.of(Math.max(0, unusedMilliCpus) / 1000.0, Math.max(0, Math.floor(unusedMib)), 0);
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

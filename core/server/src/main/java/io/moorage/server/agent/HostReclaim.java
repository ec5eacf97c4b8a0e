package io.moorage.server.agent;

import io.moorage.agent.daemon.reclaim.ReclaimHost;
import io.moorage.agent.engine.EstimateReports;
import io.moorage.agent.runtime.extension.ReclaimExtensions;
import io.moorage.api.Resources;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.Holdback;
import io.moorage.api.reclaim.HostSample;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/**
 * Connects the daemon's reclaim loop to the kernel and to the plugins.
 *
 * @param shipped whether the shipped plugin was found. It loads after the agent has started
 */
record HostReclaim(ReclaimSupport support, ReclaimExtensions extensions, boolean shipped) implements ReclaimHost {
    private static final String ZIP = "agent/" + ReclaimExtensions.DEFAULT_PLUGIN + ".zip";

    @Override
    public Optional<String> offReason() {
        boolean missing = !extensions.complete() && (!shipped || extensions.hasDefaultPlugin());
        return support.problem()
                .map(problem -> problem.replaceFirst("[.]$", ""))
                .or(extensions::fault)
                .or(() -> Optional.of("the agent has no resource estimator or QoS controller. Restore 'plugins/%s'"
                                .formatted(ZIP))
                        .filter(reason -> missing));
    }

    @Override
    public LongFunction<Optional<Reading>> readings() {
        var kernel = support.readings();
        return pid -> kernel.apply(pid)
                .map(read -> new Reading(read.cpuTime(), read.memBytes(), read.cpuWait(), read.memWait()));
    }

    @Override
    public OptionalLong memAvailableBytes() {
        return support.memAvailableBytes();
    }

    @Override
    public Optional<Resources> estimate(HostSample sample) {
        return extensions.estimate(sample, reclaimed -> EstimateReports.problem(sample, reclaimed));
    }

    @Override
    public Optional<List<Eviction>> evictions(HostSample sample, Resources reclaimed) {
        return extensions.evictions(sample, reclaimed);
    }

    @Override
    public List<Holdback> holdbacks() {
        return extensions.holdbacks();
    }
}

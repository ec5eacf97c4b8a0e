package io.moorage.engines.model;

import io.moorage.api.VolumeSettings;
import io.moorage.workload.spec.TaskSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A set of similar tasks in a cluster.
 *
 * @param after the components that must be ready before this one launches
 * @param uses the components whose address must be known before this one launches
 * @param ports the number of ports under each name
 * @param volumeMib the size of each instance's own volume, or 0
 * @param volumeSettings how that volume is protected
 * @param generatedSecrets the sandbox paths of random secrets that all components with the same path share
 * @param digest changes with every setting that needs a restart
 */
public record Component(
        String name,
        TaskSpec task,
        Scaling scaling,
        List<String> after,
        List<String> uses,
        SortedMap<String, Integer> ports,
        int volumeMib,
        VolumeSettings volumeSettings,
        Program program,
        List<String> generatedSecrets,
        String digest) {
    /** The {@link #stopTimeout} of the older syntax, and of a component that has been removed. */
    public static final Duration FALLBACK_STOP_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The number of instances.
     *
     * @param max the limit up to which the monitor of {@code demandFrom} can add instances; at least {@code count}
     * @param handOver whether the master may request the resources of added instances
     * @param workerSizes whether this component is given the sizes of those for which it reports demand
     * @param separateDemands whether it reports a demand for each of those, instead of one for all
     * @param handOverSeconds the longest drain in a hand-over
     */
    public record Scaling(
            int count,
            int max,
            boolean scalable,
            Optional<String> demandFrom,
            boolean handOver,
            boolean workerSizes,
            boolean separateDemands,
            int handOverSeconds) {}

    public List<String> dependencies() {
        return Stream.concat(after.stream(), uses.stream()).toList();
    }

    /** Returns whether added instances leave on request, which needs a hook that drains them. */
    public boolean handsOver() {
        return scaling.handOver() && scaling.max() > scaling.count() && hasStopHook();
    }

    public boolean hasStopHook() {
        return program.hooks().containsKey("stop");
    }

    /** Returns whether instances can pass their work on, and have no volume that binds their replacements to an agent. */
    public boolean isMovableWorker() {
        return scaling.scalable() && hasStopHook() && volumeMib == 0;
    }

    /** Returns the longest time for the stop hook. */
    public Duration drainTimeout() {
        return Duration.ofSeconds(program.stopSeconds());
    }

    /** Returns the time for the stop hook when other work or a change waits for the instance. */
    public Duration handOverTimeout() {
        return Duration.ofSeconds(Math.min(program.stopSeconds(), scaling.handOverSeconds()));
    }

    /** Returns the time between SIGTERM and SIGKILL when a task is stopped without a drain. */
    public Duration stopTimeout() {
        return task.options().stopTimeout().orElse(FALLBACK_STOP_TIMEOUT);
    }

    public boolean revocable() {
        return task.claim().revocable();
    }

    public int portCount() {
        return ports.values().stream().mapToInt(Integer::intValue).sum();
    }
}

package io.moorage.testkit.rehearsal;

import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.api.allocation.SnapshotAllocator;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.replay.history.HistoryFile;
import io.moorage.replay.rehearsal.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs a plugin against a history that {@code moor rehearse --export} wrote. Immutable. Every method throws a
 * {@link RuntimeException} with the cause if the history is invalid or the plugin fails.
 */
@Stable
public final class Rehearsal {
    private final Scenario scenario;

    /**
     * The measurements of a replay, as {@code moor rehearse} defines them.
     *
     * @param cpuUtilization the requested CPUs as a part of the capacity
     */
    public record Result(
            int started,
            int neverStarted,
            int evictions,
            double meanWaitSeconds,
            double finishSeconds,
            double cpuUtilization,
            Map<String, Double> meanWaitSecondsByRole) {}

    private Rehearsal(Scenario scenario) {
        this.scenario = scenario;
    }

    /** Reads a history. It runs with the allocator {@code drf} and the shipped reclaim plugin unless you replace them. */
    public static Rehearsal of(Path history) {
        return new Rehearsal(new Scenario(HistoryFile.read(history)));
    }

    public Rehearsal withAllocator(Supplier<? extends SnapshotAllocator> allocator) {
        return new Rehearsal(scenario.withAllocator(Optional.of(allocator)));
    }

    /** Lets the jobs of a role run on reclaimed resources. */
    public Rehearsal withRevocable(String role) {
        return new Rehearsal(scenario.withRevocable(role));
    }

    /** Gives each agent new, configured estimators and QoS controllers. Some work must be revocable already. */
    public Rehearsal withAgentExtensions(Supplier<List<AgentExtension>> extensions) {
        return new Rehearsal(scenario.withAgentExtensions(extensions));
    }

    public Result run() {
        var outcome = scenario.replay();
        var byRole = new TreeMap<String, Double>();
        outcome.roles().forEach((role, waits) -> byRole.put(role, waits.meanSeconds()));
        var all = outcome.all();
        return new Result(
                all.started(),
                all.neverStarted(),
                all.evictions(),
                all.meanSeconds(),
                all.finishSeconds(),
                outcome.utilization().getOrDefault(Resources.CPUS, 0.0),
                byRole);
    }
}

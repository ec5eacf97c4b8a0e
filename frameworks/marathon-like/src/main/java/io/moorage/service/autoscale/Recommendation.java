package io.moorage.service.autoscale;

import io.moorage.api.TaskUsage;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Autoscale;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The number of instances that one round of measurements calls for, before limits and stabilization. */
record Recommendation(int instances, String reason) {
    private static final double TOLERANCE = 0.1;
    private static final double BYTES_PER_MIB = 1024 * 1024;

    /**
     * Returns the larger of the counts for CPU and memory.
     *
     * @param coverage the fraction of the instances that the measurements stand for
     */
    static Recommendation of(AppDefinition app, Autoscale policy, List<TaskUsage> usage, double coverage) {
        var sizes = app.spec().sizes();
        var cpu = policy.cpuPercent()
                .map(target ->
                        track("CPU", mean(usage, TaskUsage::cpus) / sizes.cpus(), target, app.instances(), coverage));
        var mem = policy.memPercent()
                .map(target -> track(
                        "Memory",
                        mean(usage, TaskUsage::memBytes) / BYTES_PER_MIB / sizes.mem(),
                        target,
                        app.instances(),
                        coverage));
        return Stream.concat(cpu.stream(), mem.stream())
                .max(Comparator.comparingInt(Recommendation::instances))
                .orElseThrow();
    }

    /** Unmeasured instances count as idle for scaling up and as on target for scaling down, so neither overshoots. */
    private static Recommendation track(String resource, double used, int targetPercent, int current, double coverage) {
        double measured = used * 100 / targetPercent;
        double ratio = measured > 1 ? Math.max(1, measured * coverage) : measured * coverage + (1 - coverage);
        int instances = Math.abs(ratio - 1) <= TOLERANCE ? current : (int) Math.ceil(ratio * current - 1e-9);
        return new Recommendation(
                instances,
                "%s use is %d%%; the target is %d%%.".formatted(resource, Math.round(used * 100), targetPercent));
    }

    private static double mean(List<TaskUsage> usage, ToDoubleFunction<TaskUsage> value) {
        return usage.stream().mapToDouble(value).average().orElseThrow();
    }
}

package io.moorage.benchmarks.colocation;

import io.moorage.benchmarks.report.Figures;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** One period of load, with the CPU time that was used in each second of it. */
public record Window(int cpus, Figures latencies, List<Step> steps) {
    /** The wall time of a step and the CPU time used in it, in seconds. */
    record Step(double seconds, double service, double batch, double generator) {}

    /** The same arrivals, without and with revocable work. */
    public record Pair(Window alone, Window colocated, int evictions) {
        double p99Ratio() {
            return colocated.p99Millis() / alone.p99Millis();
        }
    }

    public Window {
        steps = List.copyOf(steps);
    }

    double p99Millis() {
        return latencies.quantile(0.99);
    }

    /** Returns the tasks' part of the CPU time that the load generator left. */
    double busy() {
        return (sum(Step::service) + sum(Step::batch)) / (cpus * sum(Step::seconds) - sum(Step::generator));
    }

    /** Returns a part of the host's whole CPU time. */
    double share(ToDoubleFunction<Step> user) {
        return sum(user) / (cpus * sum(Step::seconds));
    }

    double sum(ToDoubleFunction<Step> value) {
        return steps.stream().mapToDouble(value).sum();
    }
}

package io.moorage.benchmarks.frameworks;

import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.operator.Context;
import io.moorage.workload.operator.FieldInfo;
import io.moorage.workload.operator.Operator;
import java.util.Map;

/** The operator that {@link OperatorBenchmark} installs. It reads the host's monotonic clock, which all processes share. */
public final class ProbeOperator extends Operator<ProbeOperator.Probe, ProbeOperator.Seen> {
    /** A definition. */
    public record Probe(
            @FieldInfo("The command of the running child.") String command) {}

    /**
     * What the last call saw.
     *
     * @param task the ID of the running child's ready task, or empty
     * @param exitNanos when a call first lacked the previous task
     * @param modified whether the idle child has another definition
     * @param modifiedNanos when a call first saw that value
     */
    public record Seen(String task, long exitNanos, boolean modified, long modifiedNanos) {}

    public ProbeOperator() {
        super("probe", Probe.class, new Seen("", 0, false, 0));
    }

    @Override
    protected Seen reconcile(Probe probe, Seen last, Context context) {
        long now = System.nanoTime();
        var running = context.child(
                "service",
                "probe/running",
                Map.of("command", probe.command(), "cpus", 0.01, "mem", "16MiB", "backoff", "none"));
        boolean modified = context.child("service", "probe/idle", Map.of("command", "true", "instances", 0))
                .modified();
        var task = running.instances().stream()
                .filter(ChildInstance::ready)
                .map(instance -> instance.task().value())
                .findFirst()
                .orElse("");
        return new Seen(
                task,
                (last.task().isEmpty() || task.equals(last.task())) ? last.exitNanos() : now,
                modified,
                modified == last.modified() ? last.modifiedNanos() : now);
    }
}

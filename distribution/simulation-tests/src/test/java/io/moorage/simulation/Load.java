package io.moorage.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A workload of a {@link CombinedWorld}: what the operator asked for, and the tasks that the hosts have run for it. */
final class Load {
    enum Kind {
        SERVICE,
        EVERY_AGENT,
        ENGINE,
        ARRAY,
        GANG,
        REVOCABLE
    }

    /** Thousandths of a CPU, MiB, and places on GPUs. All GPU tasks of a world have the same share, which is one place. */
    record Size(int cpus, int mem, int gpus) {
        static final Size NONE = new Size(0, 0, 0);

        Size plus(Size other) {
            return new Size(cpus + other.cpus, mem + other.mem, gpus + other.gpus);
        }

        Size minus(Size other) {
            return new Size(cpus - other.cpus, mem - other.mem, gpus - other.gpus);
        }

        /** Returns how many tasks of that size fit. */
        int holds(Size task) {
            int count = Math.min(cpus / task.cpus, mem / task.mem);
            return Math.max(0, task.gpus == 0 ? count : Math.min(count, gpus / task.gpus));
        }
    }

    final String id;
    final Kind kind;
    final String role;
    final Size size;
    final List<Observed.Run> running = new ArrayList<>();
    final Set<String> finished = new HashSet<>();

    /** Zero before the workload is submitted and after it is removed. */
    int count;

    int seconds;
    boolean timeLimit;
    boolean interruptible;
    boolean needsAbsentPort;
    double changedAt = Observed.NEVER;
    double startedAt = Observed.NEVER;
    double waitedAt = Observed.NEVER;

    Load(String id, Kind kind, String role, Size size) {
        this.id = id;
        this.kind = kind;
        this.role = role;
        this.size = size;
    }

    /** Returns whether its tasks justify a machine. */
    boolean regular() {
        return kind != Kind.REVOCABLE && kind != Kind.EVERY_AGENT;
    }

    boolean finite() {
        return seconds > 0;
    }

    /** An instance of a service on a leaving host needs a replacement. */
    int missing() {
        if (kind == Kind.SERVICE) {
            return Math.max(
                    0,
                    count
                            - (int) running.stream()
                                    .filter(run -> run.host.open())
                                    .count());
        }
        return kind == Kind.GANG && !running.isEmpty() ? 0 : Math.max(0, count - finished.size() - running.size());
    }

    /** Returns the number of tasks that must fit at once. */
    int unit() {
        return kind == Kind.GANG ? count : 1;
    }

    /** The engine is not offered agents with GPUs. */
    boolean accepts(Observed.Type type) {
        return (interruptible || !type.interruptible())
                && (kind != Kind.ENGINE || type.size().gpus() == 0);
    }

    @Override
    public String toString() {
        return "'" + id + "'";
    }
}

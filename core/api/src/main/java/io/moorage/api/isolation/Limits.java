package io.moorage.api.isolation;

import io.moorage.api.Experimental;
import io.moorage.api.Resources;
import io.moorage.api.Stable;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import java.util.OptionalLong;

/**
 * The limits for the kernel to enforce on a container, independent of the mechanism. An empty value means unlimited.
 *
 * @param cpuShares the CPU weight under contention: 1024 per core, and at least 2
 * @param memBytes the usage in bytes above which the container is out of memory
 * @param pidsMax the maximum number of concurrent processes and threads
 * @param cpuThousandths the hard CPU limit in thousandths of a core, enforced even when CPUs are idle
 */
@Stable
public record Limits(OptionalLong cpuShares, OptionalLong memBytes, OptionalLong pidsMax, OptionalLong cpuThousandths) {
    public static final Limits NONE = new Limits(OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty());

    /** The minimum memory limit. As in Mesos and Docker, a floor is needed for a process to start at all. */
    public static final long MEM_BYTES_MIN = 4L << 20;

    /** More than any host has; a kernel refuses such a quota, which does not bound anything. */
    private static final long CPU_THOUSANDTHS_MAX = 100_000_000;

    private static final long CPU_SHARES_PER_CORE = 1024;
    private static final long CPU_SHARES_MIN = 2;

    /** Creates limits that allow the use of idle CPU. */
    public Limits(OptionalLong cpuShares, OptionalLong memBytes, OptionalLong pidsMax) {
        this(cpuShares, memBytes, pidsMax, OptionalLong.empty());
    }

    /** Derives limits from a task's resources and {@link TaskLimits}. Anything that neither specifies is unlimited. */
    public static Limits of(TaskInfo task) {
        return of(task.resources(), task.limits());
    }

    /** Like {@link #of(TaskInfo)}, for a task that does not exist yet. */
    @Experimental
    public static Limits of(Resources resources, TaskLimits limits) {
        var own = of(resources);
        return new Limits(
                own.cpuShares,
                limits.memBytes()
                        .map(limit -> limit == TaskLimits.UNBOUNDED ? OptionalLong.empty() : OptionalLong.of(limit))
                        .orElse(own.memBytes),
                own.pidsMax,
                limits.cpuThousandths()
                        .map(limit -> limit > CPU_THOUSANDTHS_MAX ? OptionalLong.empty() : OptionalLong.of(limit))
                        .orElse(own.cpuThousandths));
    }

    /** Derives limits from a task's resources. Omitted resources are unlimited. */
    public static Limits of(Resources resources) {
        var all = resources.flattened();
        long cpuShares = all.thousandths(Resources.CPUS) * CPU_SHARES_PER_CORE / 1000;
        long memBytes = Math.multiplyExact(all.thousandths(Resources.MEM), 1 << 20) / 1000;
        return new Limits(
                cpuShares == 0 ? OptionalLong.empty() : OptionalLong.of(Math.max(CPU_SHARES_MIN, cpuShares)),
                memBytes == 0 ? OptionalLong.empty() : OptionalLong.of(Math.max(MEM_BYTES_MIN, memBytes)),
                OptionalLong.empty());
    }

    /** Returns the stricter of the two values for each limit. */
    public Limits tightened(Limits other) {
        return new Limits(
                smaller(cpuShares, other.cpuShares),
                smaller(memBytes, other.memBytes),
                smaller(pidsMax, other.pidsMax),
                smaller(cpuThousandths, other.cpuThousandths));
    }

    private static OptionalLong smaller(OptionalLong a, OptionalLong b) {
        return a.isPresent() && b.isPresent()
                ? OptionalLong.of(Math.min(a.getAsLong(), b.getAsLong()))
                : a.isPresent() ? a : b;
    }
}

package io.moorage.api;

import java.util.Optional;

/**
 * The limits up to which a task may use idle capacity beyond its allocated resources. By default, memory is limited to
 * the allocation and the task may use any idle CPU.
 *
 * @param cpuThousandths the CPU limit in thousandths of a core, or {@link #UNBOUNDED}
 * @param memBytes the usage in bytes above which the task is out of memory, or {@link #UNBOUNDED}
 */
@Experimental
public record TaskLimits(Optional<Long> cpuThousandths, Optional<Long> memBytes) {
    public static final long UNBOUNDED = Long.MAX_VALUE;
    public static final TaskLimits NONE = new TaskLimits(Optional.empty(), Optional.empty());
}

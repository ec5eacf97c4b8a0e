package io.moorage.api;

import java.util.Objects;

/**
 * The resources that a task used in its agent's last measurement.
 *
 * @param cpus the mean number of busy CPUs since the measurement before
 * @param memBytes the resident memory
 */
@Experimental
public record TaskUsage(TaskKey task, double cpus, long memBytes) {
    public TaskUsage {
        Objects.requireNonNull(task);
        if (!Double.isFinite(cpus) || cpus < 0 || memBytes < 0) {
            throw new IllegalArgumentException(
                    "Usage must be finite and not negative; got %s cpus and %d bytes.".formatted(cpus, memBytes));
        }
    }
}

package io.moorage.api.reclaim;

import io.moorage.api.ContainerId;
import io.moorage.api.Stable;

/**
 * A request to evict a revocable container.
 *
 * @param cause a short sentence for the task's status, such as {@code The agent is short of memory.}
 * @param immediate whether to send SIGKILL at once, because the grace period would harm a regular task
 */
@Stable
public record Eviction(ContainerId containerId, String cause, boolean immediate) {}

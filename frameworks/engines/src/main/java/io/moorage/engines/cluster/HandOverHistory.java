package io.moorage.engines.cluster;

import io.moorage.api.TaskId;
import java.time.Instant;
import java.util.List;

/**
 * The stored hand-overs of a cluster since the user last ran or scaled it.
 *
 * @param tasks the workers that were still leaving at the time of the last one
 */
public record HandOverHistory(int count, Instant last, List<TaskId> tasks) {}

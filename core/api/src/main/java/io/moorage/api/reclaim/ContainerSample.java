package io.moorage.api.reclaim;

import io.moorage.api.ContainerId;
import io.moorage.api.Resources;
import io.moorage.api.Stable;
import java.time.Duration;

/**
 * The usage of one container during one sampling interval.
 *
 * @param revocable whether the container holds revocable resources, and so can be evicted
 * @param requested its scalar resources, as plain amounts
 * @param age the time since it started; zero while it is starting
 * @param cpus the mean number of busy CPUs
 * @param memBytes the memory that the kernel cannot free: anonymous and shared memory, without the page cache
 * @param cpuWaitRatio the part of the interval, from 0 to 1, in which it was runnable but waited for a CPU; 0 if unknown
 * @param memWaitRatio the part of the interval, from 0 to 1, in which it waited for memory; 0 if unknown
 * @param terminating whether it is already being killed or evicted
 */
@Stable
public record ContainerSample(
        ContainerId containerId,
        boolean revocable,
        Resources requested,
        Duration age,
        double cpus,
        long memBytes,
        double cpuWaitRatio,
        double memWaitRatio,
        boolean terminating) {}

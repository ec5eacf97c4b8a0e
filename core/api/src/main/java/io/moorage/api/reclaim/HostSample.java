package io.moorage.api.reclaim;

import io.moorage.api.Resources;
import io.moorage.api.Stable;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * The usage of an agent during one sampling interval.
 *
 * <p>At most 128 containers are measured per sample, and the others keep their previous usage. A regular container that
 * has not been measured has the age zero.
 *
 * @param time the end of the interval, on a monotonic clock with an arbitrary origin
 * @param interval the time since the previous sample; positive
 * @param capacity the agent's scalar resources, as plain amounts
 * @param memAvailableBytes the memory that the host can still allocate without swapping, if it is known
 * @param containers all containers that hold resources
 */
@Stable
public record HostSample(
        Duration time,
        Duration interval,
        Resources capacity,
        OptionalLong memAvailableBytes,
        List<ContainerSample> containers) {
    public HostSample {
        containers = List.copyOf(containers);
    }

    /** Returns the containers that cannot be evicted. */
    public List<ContainerSample> regular() {
        return containers.stream().filter(container -> !container.revocable()).toList();
    }

    /** Returns the containers that can be evicted. */
    public List<ContainerSample> revocable() {
        return containers.stream().filter(ContainerSample::revocable).toList();
    }

    /** Returns the sum of the regular containers' requests. */
    public Resources requested() {
        return Resources.sum(regular().stream().map(ContainerSample::requested).toList());
    }
}

package io.moorage.workload.spec;

import io.moorage.api.ContainerInfo;
import io.moorage.api.Experimental;
import java.util.List;

/**
 * The image and host volumes of a task.
 *
 * @param image empty for a process
 */
@Experimental(since = "0.2")
public record ContainerSpec(
        Type type,
        String image,
        boolean forcePullImage,
        boolean privileged,
        List<ContainerInfo.Parameter> parameters,
        List<ContainerInfo.Volume> volumes) {
    /** A process without volumes. */
    public static final ContainerSpec PROCESS = new ContainerSpec(Type.MESOS, "", false, false, List.of(), List.of());

    public ContainerSpec {
        parameters = List.copyOf(parameters);
        volumes = List.copyOf(volumes);
    }

    /** The containerizer that the user named. Docker runs the images of both. */
    public enum Type {
        DOCKER,
        MESOS
    }
}

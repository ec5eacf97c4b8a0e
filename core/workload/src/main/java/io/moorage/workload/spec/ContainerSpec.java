package io.moorage.workload.spec;

import io.moorage.api.ContainerInfo;
import io.moorage.api.Experimental;
import java.util.List;

/**
 * The image and volumes of a task.
 *
 * @param image empty for a process
 */
@Experimental
public record ContainerSpec(
        Type type,
        String image,
        boolean forcePullImage,
        boolean privileged,
        List<ContainerInfo.Parameter> parameters,
        List<ContainerInfo.Volume> volumes,
        List<DriverVolumeSpec> driverVolumes) {
    /** A process without volumes. */
    public static final ContainerSpec PROCESS = new ContainerSpec(Type.MESOS, "", false, false, List.of(), List.of());

    public ContainerSpec {
        parameters = List.copyOf(parameters);
        volumes = List.copyOf(volumes);
        driverVolumes = List.copyOf(driverVolumes);
    }

    /** Describes a container that has only host volumes. */
    public ContainerSpec(
            Type type,
            String image,
            boolean forcePullImage,
            boolean privileged,
            List<ContainerInfo.Parameter> parameters,
            List<ContainerInfo.Volume> volumes) {
        this(type, image, forcePullImage, privileged, parameters, volumes, List.of());
    }

    /** The containerizer that the user named. Docker runs the images of both. */
    public enum Type {
        DOCKER,
        MESOS
    }
}

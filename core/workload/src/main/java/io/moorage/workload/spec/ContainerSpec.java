package io.moorage.workload.spec;

import io.moorage.api.ContainerInfo;
import io.moorage.api.Experimental;
import io.moorage.api.ImageSettings;
import java.util.List;
import java.util.Objects;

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
        List<DriverVolumeSpec> driverVolumes,
        @Experimental(since = "0.6") ImageSettings settings) {
    /** A process without volumes. */
    public static final ContainerSpec PROCESS = new ContainerSpec(Type.MESOS, "", false, false, List.of(), List.of());

    public ContainerSpec {
        parameters = List.copyOf(parameters);
        volumes = List.copyOf(volumes);
        driverVolumes = List.copyOf(driverVolumes);
        // Plugins store specifications as JSON, and older records lack it.
        settings = Objects.requireNonNullElse(settings, ImageSettings.NONE);
    }

    /** Describes a container that has only host volumes. */
    public ContainerSpec(
            Type type,
            String image,
            boolean forcePullImage,
            boolean privileged,
            List<ContainerInfo.Parameter> parameters,
            List<ContainerInfo.Volume> volumes) {
        this(type, image, forcePullImage, privileged, parameters, volumes, List.of(), ImageSettings.NONE);
    }

    ContainerSpec withSettings(ImageSettings other) {
        return new ContainerSpec(type, image, forcePullImage, privileged, parameters, volumes, driverVolumes, other);
    }

    /** The containerizer that the user named. Docker runs the images of both. */
    public enum Type {
        DOCKER,
        MESOS
    }
}

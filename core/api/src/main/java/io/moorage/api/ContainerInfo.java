package io.moorage.api;

import java.util.List;

/** The container settings of a task. A task without them runs as a plain process. */
public record ContainerInfo(
        String image,
        Network network,
        List<PortMapping> portMappings,
        List<Volume> volumes,
        List<Parameter> parameters,
        boolean forcePullImage,
        boolean privileged) {
    public ContainerInfo {
        portMappings = List.copyOf(portMappings);
        volumes = List.copyOf(volumes);
        parameters = List.copyOf(parameters);
    }

    /** The network mode of a container. */
    public enum Network {
        HOST,
        BRIDGE,
        NONE
    }

    /** A mapping from a host port to a container port. */
    public record PortMapping(int hostPort, int containerPort, String protocol) {}

    /** A host directory mounted in the container. */
    public record Volume(String hostPath, String containerPath, boolean readOnly) {}

    /** A Docker command-line option. */
    public record Parameter(String key, String value) {}
}

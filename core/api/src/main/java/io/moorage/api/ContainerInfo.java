package io.moorage.api;

import java.util.List;
import java.util.Optional;

/**
 * The container settings of a task.
 *
 * @param image the Docker image; empty for a process task that has volumes or networks
 * @param networks the named networks to join; if there are any, {@code network} is ignored
 * @param mesosImage whether the image belongs to a container of type MESOS. Docker then runs it with the entry point,
 *     working directory and user that Mesos' own containerizer would choose.
 * @param imageUser present for a tenant's confined container that runs as a user of its image, which may be root: that
 *     user's name or IDs, or an empty string for the image's default. The parameter {@code user} then holds the role's
 *     user, which stands for the tenant on the host. The container must have its own network.
 */
@Stable
public record ContainerInfo(
        String image,
        Network network,
        List<PortMapping> portMappings,
        List<Volume> volumes,
        List<Parameter> parameters,
        boolean forcePullImage,
        boolean privileged,
        @Experimental List<NamedNetwork> networks,
        Boolean mesosImage,
        Optional<String> imageUser) {
    public ContainerInfo {
        portMappings = List.copyOf(portMappings);
        volumes = List.copyOf(volumes);
        parameters = List.copyOf(parameters);
        networks = networks == null ? List.of() : List.copyOf(networks);
        mesosImage = mesosImage != null && mesosImage;
        imageUser = imageUser == null ? Optional.empty() : imageUser;
    }

    /** Creates settings without named networks. */
    public ContainerInfo(
            String image,
            Network network,
            List<PortMapping> portMappings,
            List<Volume> volumes,
            List<Parameter> parameters,
            boolean forcePullImage,
            boolean privileged) {
        this(
                image,
                network,
                portMappings,
                volumes,
                parameters,
                forcePullImage,
                privileged,
                List.of(),
                false,
                Optional.empty());
    }

    /** Returns the settings of a process task. Port mappings need a named network. */
    @Experimental
    public static ContainerInfo process(
            List<Volume> volumes, List<NamedNetwork> networks, List<PortMapping> portMappings) {
        return new ContainerInfo(
                "", Network.HOST, portMappings, volumes, List.of(), false, false, networks, false, Optional.empty());
    }

    /** Returns a copy that joins the given networks. */
    @Experimental
    public ContainerInfo withNetworks(List<NamedNetwork> others) {
        return new ContainerInfo(
                image,
                network,
                portMappings,
                volumes,
                parameters,
                forcePullImage,
                privileged,
                others,
                mesosImage,
                imageUser);
    }

    /** Returns a copy with the given volumes. */
    public ContainerInfo withVolumes(List<Volume> others) {
        return new ContainerInfo(
                image,
                network,
                portMappings,
                others,
                parameters,
                forcePullImage,
                privileged,
                networks,
                mesosImage,
                imageUser);
    }

    /** Returns a copy with the given Docker parameters. */
    public ContainerInfo withParameters(List<Parameter> others) {
        return new ContainerInfo(
                image,
                network,
                portMappings,
                volumes,
                others,
                forcePullImage,
                privileged,
                networks,
                mesosImage,
                imageUser);
    }

    /** Returns a copy with the given {@link #imageUser}. */
    public ContainerInfo withImageUser(Optional<String> other) {
        return new ContainerInfo(
                image,
                network,
                portMappings,
                volumes,
                parameters,
                forcePullImage,
                privileged,
                networks,
                mesosImage,
                other);
    }

    /** Returns a copy with another image. */
    public ContainerInfo withImage(String other) {
        return new ContainerInfo(
                other,
                network,
                portMappings,
                volumes,
                parameters,
                forcePullImage,
                privileged,
                networks,
                mesosImage,
                imageUser);
    }

    /** Returns whether the task runs in Docker. */
    public boolean hasImage() {
        return !image.isEmpty();
    }

    /** The network mode of a container. */
    public enum Network {
        HOST,
        BRIDGE,
        NONE
    }

    /** A mapping from a host port to a container port. */
    public record PortMapping(int hostPort, int containerPort, String protocol) {}

    /**
     * A directory mounted in the container.
     *
     * @param temporary present if the mount is not a path of the host. It needs an image.
     */
    public record Volume(
            String hostPath,
            String containerPath,
            boolean readOnly,

            @Experimental Optional<TemporaryMount> temporary) {
        public Volume {
            temporary = temporary == null ? Optional.empty() : temporary;
        }

        /** Creates the mount of a host path. */
        public Volume(String hostPath, String containerPath, boolean readOnly) {
            this(hostPath, containerPath, readOnly, Optional.empty());
        }

        /**
         * Returns whether this mounts the whole persistent volume that has the given name in the task's sandbox. The
         * agent then mounts that volume without resolving {@code hostPath}, so the mount gives no access to the host.
         */
        public boolean mountsPersistent(String name) {
            return hostPath.equals(name)
                    && !name.contains("/")
                    && !List.of("", ".", "..").contains(name);
        }
    }

    /** A Docker command-line option. */
    public record Parameter(String key, String value) {}
}

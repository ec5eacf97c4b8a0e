package io.moorage.wire.scheduler;

import static io.moorage.wire.scheduler.TaskMessages.port;
import static io.moorage.wire.scheduler.TaskMessages.unserved;

import io.moorage.api.ContainerInfo;
import io.moorage.api.NamedNetwork;
import io.moorage.wire.LabelMessages;
import io.moorage.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads Mesos' {@code ContainerInfo}. Unsupported fields are rejected by name. */
final class ContainerReader {
    private static final List<String> UNSERVED_OF_CONTAINER = List.of("linux_info", "rlimit_info");

    private ContainerReader() {}

    /**
     * Reads a container. One of type MESOS without an image is a plain process.
     *
     * @param user the user of the task or executor, if it has one
     */
    static Optional<ContainerInfo> read(Optional<Message> described, Optional<String> user) {
        if (described.isEmpty()) {
            return Optional.empty();
        }
        var container = described.get();
        for (var field : UNSERVED_OF_CONTAINER) {
            if (container.has(field)) {
                throw unserved("'container.%s'".formatted(field), "Remove the field.");
            }
        }
        var docker = container.message("docker");
        if (docker.isPresent()) {
            return Optional.of(docker(container, docker.get()));
        }
        var image = container.message("mesos").flatMap(mesos -> mesos.message("image"));
        if (image.isPresent()) {
            return Optional.of(mesosImage(container, image.get(), user));
        }
        var volumes = volumes(container);
        var networks = networks(container);
        return volumes.isEmpty() && networks.isEmpty()
                ? Optional.empty()
                : Optional.of(ContainerInfo.process(volumes, networks, portMappings(named(container))));
    }

    private static Stream<Message> named(Message container) {
        return container.messages("network_infos").stream().filter(network -> network.has("name"));
    }

    private static List<NamedNetwork> networks(Message container) {
        if (named(container)
                .flatMap(network -> network.messages("ip_addresses").stream())
                .anyMatch(address -> address.has("ip_address"))) {
            throw unserved("static IP addresses", "Remove 'ip_address'.");
        }
        return named(container)
                .map(network -> new NamedNetwork(
                        network.text("name").orElseThrow(), LabelMessages.read(network.message("labels"))))
                .toList();
    }

    /** A framework may repeat a mapping in the Docker settings and in each network. */
    private static List<ContainerInfo.PortMapping> portMappings(Stream<Message> owners) {
        return owners.flatMap(owner -> owner.messages("port_mappings").stream())
                .map(ContainerReader::portMapping)
                .distinct()
                .toList();
    }

    private static ContainerInfo docker(Message container, Message docker) {
        if (docker.has("volume_driver")) {
            throw unserved("'volume_driver'", "Use host volumes.");
        }
        var networks = networks(container);
        var network = docker.text("network").orElse(networks.isEmpty() ? "HOST" : "USER");
        if (network.equals("USER") == networks.isEmpty()) {
            throw new IllegalArgumentException(
                    "Docker network USER and a name in 'network_infos' require each other. Specify both or neither.");
        }
        var parameters = docker.messages("parameters").stream()
                .map(parameter -> new ContainerInfo.Parameter(
                        parameter.text("key").orElseThrow(),
                        parameter.text("value").orElseThrow()))
                .toList();
        var hostname = container.text("hostname").map(name -> new ContainerInfo.Parameter("hostname", name));
        return new ContainerInfo(
                docker.text("image").orElseThrow(),
                networks.isEmpty() ? ContainerInfo.Network.valueOf(network) : ContainerInfo.Network.BRIDGE,
                portMappings(Stream.concat(Stream.of(docker), named(container))),
                volumes(container),
                Stream.concat(parameters.stream(), hostname.stream()).toList(),
                docker.flag("force_pull_image").orElse(false),
                docker.flag("privileged").orElse(false),
                networks,
                false,
                Optional.empty());
    }

    /** The user becomes Docker's parameter, because the launch policy and the isolators read an image's user there. */
    private static ContainerInfo mesosImage(Message container, Message image, Optional<String> user) {
        if (!container.text("type").equals(Optional.of("MESOS"))) {
            throw new IllegalArgumentException("DockerInfo 'docker' is not set for DOCKER typed ContainerInfo");
        }
        if (!image.text("type").equals(Optional.of("DOCKER"))) {
            throw unserved("APPC images", "Use an image of type DOCKER.");
        }
        var name = image.message("docker")
                .flatMap(docker -> docker.text("name"))
                .filter(text -> !text.isBlank())
                .orElseThrow(() -> new IllegalArgumentException(
                        "The container's image has no name. Set 'container.mesos.image.docker.name'."));
        var parameters = new ArrayList<ContainerInfo.Parameter>();
        user.ifPresent(value -> parameters.add(new ContainerInfo.Parameter("user", value)));
        container.text("hostname").ifPresent(value -> parameters.add(new ContainerInfo.Parameter("hostname", value)));
        var networks = networks(container);
        return new ContainerInfo(
                name,
                networks.isEmpty() ? ContainerInfo.Network.HOST : ContainerInfo.Network.BRIDGE,
                portMappings(named(container)),
                volumes(container),
                parameters,
                !image.flag("cached").orElse(true),
                false,
                networks,
                true,
                Optional.empty());
    }

    private static ContainerInfo.PortMapping portMapping(Message mapping) {
        return new ContainerInfo.PortMapping(
                port(mapping, "host_port"),
                port(mapping, "container_port"),
                mapping.text("protocol").orElse("tcp"));
    }

    private static List<ContainerInfo.Volume> volumes(Message container) {
        return container.messages("volumes").stream()
                .filter(volume -> SecretMessages.source(volume).isEmpty())
                .map(ContainerReader::volume)
                .toList();
    }

    private static ContainerInfo.Volume volume(Message volume) {
        if (volume.has("image")) {
            throw unserved("image volumes", "Specify a host_path.");
        }
        return new ContainerInfo.Volume(
                volume.message("source")
                        .map(ContainerReader::hostPath)
                        .or(() -> volume.text("host_path"))
                        .orElseThrow(() -> unserved("volumes without a host_path", "Specify a host_path.")),
                volume.text("container_path").orElseThrow(),
                volume.text("mode").filter("RO"::equals).isPresent());
    }

    /** Returns a source as a {@code host_path}, which is in the sandbox if it is relative. */
    private static String hostPath(Message source) {
        var host = source.message("host_path");
        if (host.filter(path -> path.has("mount_propagation")).isPresent()) {
            throw unserved("'mount_propagation'", "Remove the field.");
        }
        var path = host.or(() -> source.message("sandbox_path"))
                .flatMap(given -> given.text("path"))
                .orElseThrow(() -> unserved("volumes other than host volumes", "Specify a host_path."));
        if (path.startsWith("/") != host.isPresent()) {
            throw new IllegalArgumentException(
                    "Invalid volume source '%.60s'. A HOST_PATH must be absolute, and a SANDBOX_PATH relative."
                            .formatted(path));
        }
        return path;
    }
}

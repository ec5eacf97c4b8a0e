package io.moorage.wire;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.ContainerInfo;
import io.moorage.api.ContainerStatus;
import io.moorage.api.DockerOptions;
import io.moorage.api.NamedNetwork;
import java.util.List;
import java.util.Optional;

/** Containers as Mesos' {@code ContainerInfo} and {@code ContainerStatus}. */
public final class ContainerMessages {
    private ContainerMessages() {}

    /** Which it is, its first process, and where it is reached. */
    public static Message write(ContainerStatus status) {
        var address = newMessage("NetworkInfo.IPAddress")
                .set("protocol", status.ip().contains(":") ? "IPv6" : "IPv4")
                .set("ip_address", status.ip())
                .build();
        var message = newMessage("ContainerStatus")
                .set(
                        "container_id",
                        newMessage("ContainerID")
                                .set("value", status.containerId().value())
                                .set("parent", status.parent().map(parent -> StatusMessages.id("ContainerID", parent)))
                                .build())
                .set(
                        "network_infos",
                        List.of(newMessage("NetworkInfo")
                                .set("ip_addresses", List.of(address))
                                .build()));
        return status.pid() == 0
                ? message.build()
                : message.set("executor_pid", status.pid()).build();
    }

    /** Describes a container for operators, without the values of its variables. */
    public static Message summary(ContainerInfo container) {
        return write(container.withParameters(container.parameters().stream()
                .map(parameter -> new ContainerInfo.Parameter(
                        parameter.key(), HiddenVariables.inDockerOption(parameter.key(), parameter.value())))
                .toList()));
    }

    /** Describes a container without its secrets. */
    public static Message write(ContainerInfo container) {
        var message = newMessage("ContainerInfo")
                .set("type", isDocker(container) ? "DOCKER" : "MESOS")
                .set(
                        "volumes",
                        container.volumes().stream()
                                .map(ContainerMessages::write)
                                .toList())
                .set(
                        "network_infos",
                        container.networks().stream()
                                .map(network -> network(container, network))
                                .toList());
        if (container.mesosImage()) {
            message.set("mesos", mesos(container))
                    .set("hostname", DockerOptions.value(container.parameters(), "hostname"));
        }
        return isDocker(container) ? message.set("docker", docker(container)).build() : message.build();
    }

    private static boolean isDocker(ContainerInfo container) {
        return container.hasImage() && !container.mesosImage();
    }

    private static Message mesos(ContainerInfo container) {
        var image = newMessage("Image")
                .set("type", "DOCKER")
                .set(
                        "docker",
                        newMessage("Image.Docker")
                                .set("name", container.image())
                                .build())
                .set("cached", Optional.of(false).filter(value -> container.forcePullImage()));
        return newMessage("ContainerInfo.MesosInfo").set("image", image.build()).build();
    }

    private static Message network(ContainerInfo container, NamedNetwork network) {
        boolean publishes =
                !isDocker(container) && network.equals(container.networks().getFirst());
        return newMessage("NetworkInfo")
                .set("name", network.name())
                .set("labels", LabelMessages.write(network.labels()))
                .set("port_mappings", publishes ? portMappings(container, "NetworkInfo.PortMapping") : List.of())
                .build();
    }

    private static Message docker(ContainerInfo container) {
        return newMessage("ContainerInfo.DockerInfo")
                .set("image", container.image())
                .set(
                        "network",
                        container.networks().isEmpty() ? container.network().name() : "USER")
                .set("port_mappings", portMappings(container, "ContainerInfo.DockerInfo.PortMapping"))
                .set("privileged", container.privileged())
                .set(
                        "parameters",
                        container.parameters().stream()
                                .map(parameter -> newMessage("Parameter")
                                        .set("key", parameter.key())
                                        .set("value", parameter.value())
                                        .build())
                                .toList())
                .set("force_pull_image", container.forcePullImage())
                .build();
    }

    private static Message write(ContainerInfo.Volume volume) {
        return newMessage("Volume")
                .set("mode", volume.readOnly() ? "RO" : "RW")
                .set("container_path", volume.containerPath())
                .set("host_path", volume.hostPath())
                .build();
    }

    private static List<Message> portMappings(ContainerInfo container, String type) {
        return container.portMappings().stream()
                .map(mapping -> newMessage(type)
                        .set("host_port", (long) mapping.hostPort())
                        .set("container_port", (long) mapping.containerPort())
                        .set("protocol", mapping.protocol())
                        .build())
                .toList();
    }
}

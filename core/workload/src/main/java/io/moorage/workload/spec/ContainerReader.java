package io.moorage.workload.spec;

import static io.moorage.workload.json.Cursor.NAME_LENGTH_MAX;
import static io.moorage.workload.json.Cursor.VALUE_LENGTH_MAX;

import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.Internal;
import io.moorage.api.NamedNetwork;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The reader of containers, volumes and networks. Its public methods read the parts that all APIs spell alike. */
@Internal
public final class ContainerReader {

    private enum Access {
        RO,
        RW
    }

    private ContainerReader() {}

    static ContainerSpec read(Cursor container) {
        var type = container.choice("type", ContainerSpec.Type.class, ContainerSpec.Type.MESOS);
        var docker = container.object("docker");
        if (!container.has("docker") && type == ContainerSpec.Type.DOCKER) {
            container.invalidAt("docker/image", "A Docker container needs an image. Specify the image name.");
        }
        var volumes = volumes(container);
        var spec = docker.map(at -> new ContainerSpec(
                        type,
                        at.requiredText("image", VALUE_LENGTH_MAX),
                        at.bool("forcePullImage", false),
                        at.bool("privileged", false),
                        parameters(at),
                        volumes))
                .orElseGet(() -> new ContainerSpec(type, "", false, false, List.of(), volumes));
        container.rejectUnknown();
        docker.ifPresent(at -> at.get("pullConfig")); // SecretReader reads it.
        docker.ifPresent(Cursor::rejectUnknown);
        return spec;
    }

    public static List<ContainerInfo.Parameter> parameters(Cursor parent) {
        return parent.objects("parameters", SpecLimits.PARAMETERS_MAX).stream()
                .map(ContainerReader::parameter)
                .toList();
    }

    private static ContainerInfo.Parameter parameter(Cursor entry) {
        var key = entry.dialect() == Dialect.CHRONOS ? entry.text("key", "", VALUE_LENGTH_MAX) : nonEmpty(entry, "key");
        var value = entry.text("value", "", VALUE_LENGTH_MAX);
        entry.rejectUnknown();
        return new ContainerInfo.Parameter(key, value);
    }

    public static List<ContainerInfo.Volume> volumes(Cursor container) {
        return container.objects("volumes", SpecLimits.VOLUMES_MAX).stream()
                .filter(entry -> !entry.has("secret"))
                // Services read their persistent and external volumes themselves, and cron its external ones.
                .filter(entry -> entry.dialect() != Dialect.MARATHON || !entry.has("persistent"))
                .filter(entry -> entry.dialect() == Dialect.NATIVE || !entry.has("external"))
                .map(ContainerReader::volume)
                .toList();
    }

    private static ContainerInfo.Volume volume(Cursor entry) {
        Stream.of("persistent", "external")
                .filter(entry.node()::hasNonNull)
                .forEach(kind -> entry.invalidAt(kind, "Only host volumes are supported. Specify a hostPath."));
        var volume = new ContainerInfo.Volume(
                nonEmpty(entry, "hostPath"),
                nonEmpty(entry, "containerPath"),
                entry.choice("mode", Access.class, Access.RW) == Access.RO);
        entry.rejectUnknown();
        return volume;
    }

    static NetworkSpec networks(Cursor workload) {
        var entries = workload.objects("networks", SpecLimits.NETWORKS_MAX).stream()
                .map(ContainerReader::network)
                .toList();
        if (entries.size() <= 1) {
            return entries.isEmpty() ? NetworkSpec.HOST : entries.getFirst();
        }
        if (entries.stream().anyMatch(entry -> entry.mode() != NetworkSpec.Mode.NAMED)) {
            workload.invalidAt("networks", "Only networks in mode 'container' can be combined.");
        }
        return NetworkSpec.of(
                entries.stream().flatMap(entry -> entry.named().stream()).toList());
    }

    private static NetworkSpec network(Cursor entry) {
        var network = switch (entry.text("mode", "container", NAME_LENGTH_MAX).toLowerCase(Locale.ROOT)) {
            case "host" -> NetworkSpec.HOST;
            case "container/bridge" -> NetworkSpec.BRIDGE;
            case "container" ->
                NetworkSpec.of(List.of(
                        namedNetwork(entry, "name", entry.textByName("labels", SpecLimits.NETWORK_LABELS_MAX))));
            default -> {
                entry.invalidAt("mode", "Must be 'host', 'container/bridge' or 'container'.");
                yield NetworkSpec.HOST;
            }
        };
        if (network.mode() != NetworkSpec.Mode.NAMED && entry.has("name")) {
            entry.invalidAt("name", "Only a network in mode 'container' can have a name.");
        }
        entry.rejectUnknown();
        return network;
    }

    /** Reads a network whose name is in the given field. */
    public static NamedNetwork namedNetwork(Cursor parent, String field, Map<String, String> labels) {
        var name = parent.text(field, "", NAME_LENGTH_MAX);
        if (DockerOptions.NETWORK_MODES.contains(name)) {
            parent.invalidAt(field, "Must not be '%s', which is a network mode.", name);
        }
        try {
            return new NamedNetwork(name, new TreeMap<>(labels));
        } catch (IllegalArgumentException e) {
            var unnamed = parent.dialect() == Dialect.MARATHON
                    ? "Must name the network. Add a name, use a bridge network, or ask an operator to set service.default_network_name."
                    : "Must name the network.";
            parent.invalidAt(field, "%s", name.isEmpty() ? unnamed : String.valueOf(e.getMessage()));
            return NamedNetwork.of("invalid");
        }
    }

    private static String nonEmpty(Cursor parent, String field) {
        var text = parent.text(field, "", VALUE_LENGTH_MAX);
        if (text.isEmpty()) {
            parent.invalidAt(field, "Must not be empty.");
        }
        return text;
    }
}

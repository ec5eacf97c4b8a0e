package io.moorage.service.model;

import io.moorage.workload.json.Cursor;
import io.moorage.workload.spec.NetworkSpec;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The reader of a pod's endpoints, which form one list of ports in the order of the containers. */
final class PodEndpoints {
    private final Cursor pod;
    private final List<Cursor> endpoints;

    PodEndpoints(Cursor pod, Collection<Cursor> containers) {
        this.pod = pod;
        var all = containers.stream()
                .flatMap(container -> container.objects("endpoints", AppLimits.PORTS_MAX).stream())
                .toList();
        if (all.size() > AppLimits.PORTS_MAX) {
            pod.invalidAt("containers", "Too many endpoints: %d (limit %d).", all.size(), AppLimits.PORTS_MAX);
        }
        endpoints = all.stream().limit(AppLimits.PORTS_MAX).toList();
    }

    int size() {
        return endpoints.size();
    }

    List<Integer> indicesOf(Cursor container) {
        return IntStream.range(0, size())
                .filter(i -> endpoints.get(i).path().startsWith(container.path()))
                .boxed()
                .toList();
    }

    Optional<Integer> find(Cursor container, String name) {
        return indicesOf(container).stream()
                .filter(i -> endpoints.get(i).get("name").asText().equals(name))
                .findFirst();
    }

    Networking networking(NetworkSpec.Mode mode) {
        var ports = endpoints.stream().map(endpoint -> port(endpoint, mode)).toList();
        NetworkReader.checkUnique(pod, "containers", mode, ports);
        return new Networking(mode, ports, false);
    }

    private static Networking.Port port(Cursor endpoint, NetworkSpec.Mode mode) {
        int containerPort = endpoint.integer("containerPort", 0, 0, AppLimits.PORT_MAX);
        var protocols = new TreeSet<>(endpoint.texts("protocol", AppLimits.PORTS_MAX, AppLimits.NAME_LENGTH_MAX));
        // Marathon accepts any name here, such as "http".
        boolean udp = protocols.remove("udp");
        var withUdp = protocols.isEmpty() ? "udp" : "udp,tcp";
        return new Networking.Port(
                mode == NetworkSpec.Mode.HOST ? 0 : containerPort,
                endpoint.integer(
                        "hostPort", mode == NetworkSpec.Mode.NAMED ? Networking.UNPUBLISHED : 0, 0, AppLimits.PORT_MAX),
                0,
                udp ? withUdp : "tcp",
                Optional.of(endpoint.requiredText("name", AppLimits.NAME_LENGTH_MAX)),
                endpoint.textByName("labels", AppLimits.LABELS_MAX));
    }
}

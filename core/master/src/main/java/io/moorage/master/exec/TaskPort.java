package io.moorage.master.exec;

import io.moorage.api.ContainerInfo;
import io.moorage.api.DiscoveryInfo;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.TaskInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A TCP port that a client may reach in a task.
 *
 * @param port the number in the task's own network
 * @param hostPort the allocated port of the host, without which the agent does not use the host's network
 */
record TaskPort(int port, Optional<Integer> hostPort) {
    private static final int LISTED_MAX = 1_024;

    /** Finds a port by its number inside the task or on the host, by its name, or as {@code PORTn}. */
    static Optional<TaskPort> find(TaskInfo task, String wanted) {
        var ports = all(task);
        if (wanted.matches("PORT\\d{1,4}")) {
            return ports.stream()
                    .skip(Integer.parseInt(wanted.substring("PORT".length())))
                    .findFirst();
        }
        var number = wanted.matches("\\d{1,5}")
                ? Optional.of(Integer.valueOf(wanted))
                : declared(task)
                        .filter(port -> port.name().equals(Optional.of(wanted)))
                        .map(DiscoveryInfo.Port::number)
                        .findFirst();
        return number.flatMap(one -> byNumber(ports, one));
    }

    /** Returns the task's ports: first those that it declares for discovery, in their order. */
    static List<TaskPort> all(TaskInfo task) {
        var allocated = allocated(task);
        var known = new ArrayList<TaskPort>();
        var containers = Stream.concat(
                        task.container().stream(), task.executor().flatMap(ExecutorInfo::container).stream())
                .toList();
        containers.stream()
                .flatMap(container -> container.portMappings().stream())
                .filter(mapping -> !mapping.protocol().equalsIgnoreCase("udp"))
                .forEach(mapping -> known.add(new TaskPort(
                        mapping.containerPort(), Optional.of(mapping.hostPort()).filter(allocated::contains))));
        allocated.stream()
                .filter(port -> known.stream().noneMatch(one -> one.hostPort().equals(Optional.of(port))))
                .forEach(port -> known.add(new TaskPort(port, Optional.of(port))));
        boolean ownNetwork = containers.stream()
                .anyMatch(one -> one.network() != ContainerInfo.Network.HOST
                        || !one.networks().isEmpty());
        var declared = declared(task)
                .flatMap(port -> byNumber(known, port.number())
                        .or(() -> Optional.of(new TaskPort(port.number(), Optional.empty()))
                                .filter(any -> ownNetwork))
                        .stream());
        return Stream.concat(declared, known.stream()).distinct().toList();
    }

    private static Optional<TaskPort> byNumber(List<TaskPort> ports, int number) {
        return Stream.concat(
                        ports.stream().filter(one -> one.port() == number),
                        ports.stream().filter(one -> one.hostPort().equals(Optional.of(number))))
                .findFirst();
    }

    private static Stream<DiscoveryInfo.Port> declared(TaskInfo task) {
        return task.discovery().stream().flatMap(discovery -> discovery.ports().stream());
    }

    /** The executor of a task group holds the ports of its members. */
    private static List<Integer> allocated(TaskInfo task) {
        return Stream.concat(Stream.of(task.resources()), task.executor().map(ExecutorInfo::resources).stream())
                .flatMap(resources -> resources.flattened().ports().ranges().stream())
                .flatMap(range -> IntStream.rangeClosed((int) range.begin(), (int) range.end())
                        .boxed())
                .limit(LISTED_MAX)
                .toList();
    }
}

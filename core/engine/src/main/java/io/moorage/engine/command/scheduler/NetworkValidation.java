package io.moorage.engine.command.scheduler;

import io.moorage.api.ContainerInfo;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.NamedNetwork;
import io.moorage.api.TaskInfo;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the named networks of a task and its executor, and the port mappings that isolators will publish. */
final class NetworkValidation {
    static final int NETWORKS_MAX = 16;

    private NetworkValidation() {}

    static Optional<String> problem(TaskInfo task) {
        return task.container()
                .flatMap(info -> problem(task, info))
                .or(() -> task.executor().flatMap(ExecutorInfo::container).flatMap(info -> problem(task, info)))
                .map(cause ->
                        "Cannot launch task '%s': %s.".formatted(task.taskId().value(), cause));
    }

    private static Optional<String> problem(TaskInfo task, ContainerInfo info) {
        int count = info.networks().size();
        if (count > NETWORKS_MAX
                || info.networks().stream().map(NamedNetwork::name).distinct().count() < count) {
            return Optional.of("specify at most %d networks, and each only once".formatted(NETWORKS_MAX));
        }
        // The Docker runtime and the rules for task groups validate their own mappings.
        boolean member = task.executor().filter(executor -> !executor.custom()).isPresent();
        if (info.hasImage() || member || info.portMappings().isEmpty()) {
            return Optional.empty();
        }
        if (count == 0) {
            return Optional.of("port mappings need an image or a named network");
        }
        var ports = Stream.concat(Stream.of(task.resources()), task.executor().map(ExecutorInfo::resources).stream())
                .flatMap(resources -> resources.flattened().ports().ranges().stream())
                .toList();
        return info.portMappings().stream()
                .map(ContainerInfo.PortMapping::hostPort)
                .filter(port -> ports.stream().noneMatch(range -> range.begin() <= port && port <= range.end()))
                .findFirst()
                .map(port -> "host port %d is not among its ports. Add it to the task's resources".formatted(port));
    }
}

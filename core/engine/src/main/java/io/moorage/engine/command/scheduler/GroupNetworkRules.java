package io.moorage.engine.command.scheduler;

import io.moorage.api.ContainerInfo;
import io.moorage.api.NamedNetwork;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that the members of a task group can share one network namespace. */
final class GroupNetworkRules {
    private static final String HOST = ContainerInfo.Network.HOST.name();

    private GroupNetworkRules() {}

    static Optional<String> problem(SchedulerCall.LaunchGroup group) {
        var executor = group.executor().container();
        if (executor.filter(info -> info.networks().isEmpty() && info.network() != ContainerInfo.Network.HOST)
                .isPresent()) {
            return Optional.of("A DEFAULT executor can only join named networks. Set BRIDGE or NONE on its tasks.");
        }
        var inherited = network(executor);
        var networks = new TreeSet<String>();
        group.tasks().stream()
                .map(task -> network(task.container()))
                .forEach(own -> networks.add(own.equals(HOST) ? inherited : own));
        if (!inherited.equals(HOST)) {
            networks.add(inherited);
        }
        if (networks.size() > 1) {
            return Optional.of("The tasks of a group share one network, but this group specifies %s. Use only one."
                    .formatted(String.join(" and ", networks)));
        }
        long images = group.tasks().stream()
                .flatMap(task -> task.container().stream())
                .filter(ContainerInfo::hasImage)
                .count();
        if (!networks.contains(HOST) && images > 0 && images < group.tasks().size()) {
            return Optional.of(
                    "Processes and Docker containers can share only network HOST. Give all tasks of the group an image, or none.");
        }
        return portProblem(group);
    }

    /** Returns whether a member specifies a network or ports itself, instead of inheriting its executor's. */
    static boolean configuresNetwork(TaskInfo member) {
        return !network(member.container()).equals(HOST)
                || member.container()
                        .filter(info -> !info.portMappings().isEmpty())
                        .isPresent();
    }

    private static Optional<String> portProblem(SchedulerCall.LaunchGroup group) {
        var allocated = group.executor().resources().flattened().ports().ranges();
        return Stream.concat(
                        group.executor().container().stream(),
                        group.tasks().stream().flatMap(task -> task.container().stream()))
                .flatMap(info -> info.portMappings().stream())
                .map(ContainerInfo.PortMapping::hostPort)
                .filter(port -> allocated.stream().noneMatch(range -> range.begin() <= port && port <= range.end()))
                .findFirst()
                .map(port ->
                        "Host port %d stays published until the group's last task terminates. Add it to the executor's resources."
                                .formatted(port));
    }

    private static String network(Optional<ContainerInfo> container) {
        return container
                .map(info -> info.networks().isEmpty()
                        ? info.network().name()
                        : info.networks().stream()
                                .map(NamedNetwork::name)
                                .toList()
                                .toString())
                .orElse(HOST);
    }
}

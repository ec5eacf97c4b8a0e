package io.moorage.agent.runtime.python;

import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.FetchUri;
import io.moorage.api.PythonEnvironment;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.containerizer.ContainerConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes the container that installs a task's environment before the task starts. It has the task's user, limits, variables,
 * secrets, files and networks, but none of its ports, devices or data. The agent's journal does not know it, so an agent that
 * restarts destroys it.
 */
public final class InstallContainer {
    /** The directory in its sandbox that it creates. */
    static final String RESULT = "environment";

    /** A task that is prepared again gets another ID, because its previous installation may still be being destroyed. */
    private static final Pattern SUFFIX = Pattern.compile("\\.python-[0-9a-f]{8}$");

    private static final Set<String> LIMITED = Set.of(Resources.CPUS, Resources.MEM);

    private InstallContainer() {}

    /** Returns the task's container for that of an installation, and any other ID unchanged. */
    public static ContainerId taskOf(ContainerId id) {
        return new ContainerId(SUFFIX.matcher(id.value()).replaceFirst(""));
    }

    static ContainerConfig of(ContainerConfig container, Path sandbox, Path script) {
        var task = container.task();
        var python = task.python().orElseThrow();
        var variables = new TreeMap<>(container.environment());
        var environment = variables.remove(PythonEnvironment.VARIABLE);
        variables.computeIfPresent("PATH", (name, path) -> path.replace(environment + "/bin:", ""));
        variables.put("MESOS_SANDBOX", sandbox.toString());
        var command = new CommandInfo(
                false,
                script.toString(),
                List.of(script.toString(), "install", python.version().orElse("")),
                task.command().environment(),
                Stream.concat(bundle(python.source(), "source"), bundle(python.lock(), "lock"))
                        .toList(),
                task.command().user());
        var installation = TaskInfo.builder(task.taskId(), task.agentId())
                .name(task.name())
                .resources(Resources.of(task.resources().stream()
                        .filter(resource -> LIMITED.contains(resource.name()))
                        .toList()))
                .limits(task.limits())
                .command(command)
                .container(invocation(container))
                .labels(task.labels())
                .secrets(task.secrets())
                .secretFiles(task.secretFiles())
                .configFiles(task.configFiles())
                .settings(TaskSettings.of(task).withSteps(List.of()))
                .build();
        return new ContainerConfig(
                new ContainerId(
                        "%s.python-%.8s".formatted(container.containerId().value(), UUID.randomUUID())),
                container.frameworkId(),
                installation,
                sandbox.toString(),
                variables,
                UUID.randomUUID().toString().replace("-", ""));
    }

    private static Stream<FetchUri> bundle(Optional<String> id, String directory) {
        return id.stream()
                .map(one -> new FetchUri(FetchUri.ofBundle(one).value(), false, true, Optional.of(directory)));
    }

    /** The host's directories may have packages or certificates. */
    private static Optional<ContainerInfo> invocation(ContainerConfig container) {
        var volumes = container.task().container().stream()
                .flatMap(info -> info.volumes().stream())
                .filter(volume -> volume.hostPath().startsWith("/"))
                .toList();
        return volumes.isEmpty() && container.networks().isEmpty()
                ? Optional.empty()
                : Optional.of(ContainerInfo.process(volumes, container.networks(), List.of()));
    }
}

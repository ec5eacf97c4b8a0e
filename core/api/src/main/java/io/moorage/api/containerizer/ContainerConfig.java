package io.moorage.api.containerizer;

import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Experimental;
import io.moorage.api.FrameworkId;
import io.moorage.api.NamedNetwork;
import io.moorage.api.Stable;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.Value;
import io.moorage.api.VolumeMount;
import io.moorage.api.task.SettingVariables;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The configuration of one run of a task.
 *
 * @param sandbox the absolute path of the task's only directory, which contains the stdout and stderr files
 * @param volumes the directories that outlive the container, created before it starts
 * @param environment the complete environment; nothing is inherited from the agent
 * @param token 128 random bits in hexadecimal, exported as {@code MOORAGE_TASK_TOKEN} so that the process can be found
 *     again
 * @param parent the executor that this container is nested in; present for the members of a task group
 */
@Stable
public record ContainerConfig(
        ContainerId containerId,
        FrameworkId frameworkId,
        TaskInfo task,
        String sandbox,
        List<MountedVolume> volumes,
        SortedMap<String, String> environment,
        String token,
        Optional<Parent> parent) {

    /**
     * The built-in executor of a task group. It has no process, so runtimes and isolators see only its members.
     *
     * @param portMappings the mappings of the executor and of all members, which their shared network publishes
     */
    public record Parent(ContainerId containerId, String sandbox, List<ContainerInfo.PortMapping> portMappings) {
        public Parent {
            portMappings = List.copyOf(portMappings);
        }
    }

    /**
     * A persistent volume mounted for a task.
     *
     * @param hostPath the absolute path on the host
     * @param containerPath a path relative to the sandbox, or an absolute path
     */
    public record MountedVolume(String hostPath, String containerPath) {}

    /** Creates a configuration without volumes. */
    public ContainerConfig(
            ContainerId containerId,
            FrameworkId frameworkId,
            TaskInfo task,
            String sandbox,
            SortedMap<String, String> environment,
            String token) {
        this(containerId, frameworkId, task, sandbox, List.of(), environment, token);
    }

    /** Creates a configuration without a parent. */
    public ContainerConfig(
            ContainerId containerId,
            FrameworkId frameworkId,
            TaskInfo task,
            String sandbox,
            List<MountedVolume> volumes,
            SortedMap<String, String> environment,
            String token) {
        this(containerId, frameworkId, task, sandbox, volumes, environment, token, Optional.empty());
    }

    public ContainerConfig {
        parent = parent == null ? Optional.empty() : parent;
        // What was journalled before there were volumes has none, and a codec then gives null.
        volumes = volumes == null ? List.of() : List.copyOf(volumes);
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
    }

    /** Returns this container with another description of its program and resources. */
    public ContainerConfig withTask(TaskInfo other) {
        return new ContainerConfig(containerId, frameworkId, other, sandbox, volumes, environment, token, parent);
    }

    /**
     * Returns the task's settings, also those that it has as variables.
     *
     * @since 0.6
     */
    @Experimental(since = "0.6")
    public TaskSettings settings() {
        return SettingVariables.read(
                task.settings(),
                name -> task.command().environment().getOrDefault(name, environment.getOrDefault(name, "")));
    }

    /** Returns this container with another environment. */
    public ContainerConfig withEnvironment(SortedMap<String, String> other) {
        return new ContainerConfig(containerId, frameworkId, task, sandbox, volumes, other, token, parent);
    }

    /** Returns the task's mount if one of {@link #volumes} is a named volume. */
    @Experimental
    public Optional<VolumeMount> namedMount(MountedVolume volume) {
        return task.volumes().stream()
                .filter(mount -> mount.path().equals(volume.containerPath()))
                .findFirst();
    }

    /** Returns whether one of {@link #volumes} must be mounted read-only. */
    public boolean isReadOnly(MountedVolume volume) {
        return namedMount(volume).filter(VolumeMount::readOnly).isPresent();
    }

    /** Returns whether the container has an image. */
    public boolean hasImage() {
        return task.container().filter(ContainerInfo::hasImage).isPresent();
    }

    /**
     * Returns whether this is a tenant's confined container that runs as a user of its image. Its processes can have any
     * user, including root, so only its own network identifies them.
     */
    public boolean hasImageUser() {
        return task.container().flatMap(ContainerInfo::imageUser).isPresent();
    }

    /** Returns the named networks to join: the executor's, if it has any, or else the task's own. */
    @Experimental
    public List<NamedNetwork> networks() {
        return executorNetworking()
                .or(task::container)
                .map(ContainerInfo::networks)
                .orElse(List.of());
    }

    /** Returns the port mappings that belong to {@link #networks}. */
    @Experimental
    public List<ContainerInfo.PortMapping> portMappings() {
        return parent.map(Parent::portMappings)
                .or(() -> executorNetworking().or(task::container).map(ContainerInfo::portMappings))
                .orElse(List.of());
    }

    /** Returns the allocated ports of the host, with those that the executor holds for a task group. */
    public Value.Ranges hostPorts() {
        var shared = task.executor().filter(executor -> parent.isPresent()).map(ExecutorInfo::resources);
        return shared.map(task.resources()::plus)
                .orElseGet(task::resources)
                .flattened()
                .ports();
    }

    /** Returns the ID that all containers in one network namespace have in common: the parent's, or else this one's. */
    public ContainerId networkOwner() {
        return parent.map(Parent::containerId).orElse(containerId);
    }

    private Optional<ContainerInfo> executorNetworking() {
        return task.executor()
                .flatMap(ExecutorInfo::container)
                .filter(info -> !info.networks().isEmpty());
    }
}

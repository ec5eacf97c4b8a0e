package io.moorage.api.tenancy;

import io.moorage.api.CommandInfo;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Disk;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import java.util.ArrayList;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of a task or executor that determine its access to the host. */
record ProcessAccess(CommandInfo command, Optional<ContainerInfo> container, Resources resources) {
    static final String ROOT = "root";
    static final String USER_PARAMETER = "user";
    private static final Pattern ROOT_ID = Pattern.compile("[+-]?0*");

    static ProcessAccess of(TaskInfo task) {
        return new ProcessAccess(task.command(), task.container(), task.resources());
    }

    static ProcessAccess of(ExecutorInfo executor) {
        return new ProcessAccess(executor.command(), executor.container(), executor.resources());
    }

    /** Returns the task and its executor. Either may have no process of its own, and then shares the other's user. */
    static Stream<ProcessAccess> all(TaskInfo task) {
        var own = of(task);
        if (task.executor().isEmpty()) {
            return Stream.of(own);
        }
        var executor = of(task.executor().get());
        return task.executor().get().custom()
                ? Stream.of(executor, own.withDefault(executor.user()))
                : Stream.of(own, executor.withDefault(own.user()));
    }

    boolean hasImage() {
        return container.filter(ContainerInfo::hasImage).isPresent();
    }

    /** Returns whether a mount is temporary, or names one of this process's own persistent volumes. */
    boolean owns(ContainerInfo.Volume mount) {
        if (mount.temporary().isPresent()) {
            return hasImage();
        }
        return resources.persistentVolumes().special().stream()
                .flatMap(resource -> resource.kind().disk().flatMap(Disk::volume).stream())
                .anyMatch(volume -> mount.mountsPersistent(volume.containerPath()));
    }

    /** Returns the user as written, or an empty string. Docker uses the last parameter and ignores the command's. */
    String user() {
        return hasImage()
                ? container.orElseThrow().parameters().stream()
                        .filter(parameter -> parameter.key().equals(USER_PARAMETER))
                        .map(ContainerInfo.Parameter::value)
                        .reduce("", (earlier, later) -> later)
                : command.user().orElse("");
    }

    /** Returns the user without its group. No user and UID 0 count as root. */
    String account() {
        return account(user());
    }

    /** Returns the account on the host, and that in a confined container. */
    Stream<String> accounts() {
        return Stream.concat(Stream.of(user()), imageUser().stream()).map(ProcessAccess::account);
    }

    Optional<String> imageUser() {
        return container.flatMap(ContainerInfo::imageUser);
    }

    /** Returns a setting that a container with an image user must not have. Root could read any file of a host path. */
    Optional<String> imageUserConflict() {
        return container
                .filter(info -> info.imageUser().isPresent())
                .flatMap(info -> ImageUser.conflict(info)
                        .or(() -> info.volumes().stream()
                                .filter(volume -> !owns(volume))
                                .findFirst()
                                .map(volume -> "the host path '%s'".formatted(volume.hostPath()))));
    }

    private static String account(String user) {
        var name = user.split(":", 2)[0];
        return ROOT_ID.matcher(name).matches() ? ROOT : name;
    }

    ProcessAccess withDefault(String user) {
        if (!user().isEmpty()) {
            return this;
        }
        if (!hasImage()) {
            return new ProcessAccess(command.as(Optional.of(user)), container, resources);
        }
        var old = container.orElseThrow();
        var parameters = new ArrayList<>(old.parameters());
        parameters.add(new ContainerInfo.Parameter(USER_PARAMETER, user));
        var changed = old.withParameters(parameters);
        return new ProcessAccess(command.as(Optional.of(user)), Optional.of(changed), resources);
    }

    TaskInfo applyTo(TaskInfo task) {
        return task.toBuilder().command(command).container(container).build();
    }

    ExecutorInfo applyTo(ExecutorInfo old) {
        return new ExecutorInfo(
                old.type(),
                old.executorId(),
                old.name(),
                old.source(),
                resources,
                command,
                container,
                old.data(),
                old.shutdownGracePeriod(),
                old.labels());
    }
}

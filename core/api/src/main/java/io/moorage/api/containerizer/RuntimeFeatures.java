package io.moorage.api.containerizer;

import io.moorage.api.ContainerInfo;
import io.moorage.api.DockerOptions;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Experimental;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskSettings;
import io.moorage.api.bundle.StoredImage;
import io.moorage.api.tenancy.RoleUser;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a task needs of a plugin's runtime. Besides these constants, each option of {@code docker run} that a task or an isolator sets
 * is a feature with the option's name, such as {@code cap-drop}. A runtime never gets a task that needs a feature that it lacks, so
 * nothing is silently ignored.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public final class RuntimeFeatures {
    /** Tasks without an image. */
    public static final String HOST_COMMAND = "host-command";

    /** Tasks with an image. */
    public static final String IMAGE = "image";

    /** Images that Moorage has built and stores. */
    public static final String BUILT_IMAGE = "built-image";

    /** The registry login in the task's pull secret. */
    public static final String PULL_SECRET = "pull-secret";

    /**
     * The tasks of teams, and all others with a role's user. The runtime must keep them from gaining privileges, from other users'
     * files and from images that only another team may pull.
     */
    public static final String CONFINEMENT = "confinement";

    /** The user of the command, or with an image the parameter {@code user}. */
    public static final String USER = "user";

    /** The volumes of the task's container and of the configuration. */
    public static final String MOUNTS = "mounts";

    /** Temporary mounts, and directories that are created if they are missing. */
    public static final String GENERATED_MOUNTS = "generated-mounts";

    /** A network namespace for the container alone, with published ports. */
    public static final String OWN_NETWORK = "own-network";

    /** Named networks, internal ones, and those that the members of a task group share. */
    public static final String SHARED_NETWORK = "shared-network";

    public static final String PRIVILEGED = "privileged";
    public static final String TERMINAL = "terminal";
    public static final String PYTHON = "python";

    /** The idle priority of tasks on revocable resources. */
    public static final String REVOCABLE = "revocable";

    private RuntimeFeatures() {}

    /** Returns the name of a task's runtime. */
    public static String runtimeOf(TaskInfo task) {
        return TaskSettings.of(task)
                .runtime()
                .orElse(
                        container(task).filter(ContainerInfo::hasImage).isPresent()
                                ? RuntimeStatus.DOCKER
                                : RuntimeStatus.PROCESS);
    }

    /**
     * Returns why a runtime with these features must not get the task, as part of a sentence.
     *
     * @param ofTeam whether a launch policy restricts the task
     */
    public static Optional<String> problem(Collection<String> features, TaskInfo task, boolean ofTeam) {
        var lacking = neededBy(task, ofTeam);
        lacking.removeAll(features);
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                lacking.contains(CONFINEMENT)
                        ? "runtime '%s' cannot confine the tasks of teams".formatted(runtimeOf(task))
                        : "runtime '%s' does not support %s".formatted(runtimeOf(task), String.join(", ", lacking)));
    }

    private static SortedSet<String> neededBy(TaskInfo task, boolean ofTeam) {
        var needed = new TreeSet<String>();
        var container = container(task);
        var image = container.filter(ContainerInfo::hasImage);
        var settings = TaskSettings.of(task).image();
        var command = task.executor()
                .filter(ExecutorInfo::custom)
                .map(ExecutorInfo::command)
                .orElse(task.command());
        var user = image.isPresent() ? DockerOptions.value(image.get().parameters(), "user") : command.user();
        boolean grouped = task.executor().filter(executor -> !executor.custom()).isPresent();
        needed.add(image.isPresent() ? IMAGE : HOST_COMMAND);
        add(needed, CONFINEMENT, ofTeam || user.flatMap(RoleUser::id).isPresent());
        add(needed, USER, user.isPresent());
        add(needed, PULL_SECRET, task.pullSecret().isPresent());
        add(needed, MOUNTS, !task.volumes().isEmpty() || !task.models().isEmpty());
        add(needed, MOUNTS, !task.resources().persistentVolumes().isEmpty());
        add(needed, GENERATED_MOUNTS, !settings.createDirectories().isEmpty());
        add(needed, SHARED_NETWORK, settings.internal());
        add(needed, TERMINAL, task.terminal().isPresent());
        add(needed, PYTHON, task.python().isPresent());
        add(needed, REVOCABLE, task.resources().anyRevocable());
        task.executor()
                .flatMap(ExecutorInfo::container)
                .ifPresent(info -> add(needed, SHARED_NETWORK, !info.networks().isEmpty()));
        container.ifPresent(info -> {
            add(needed, CONFINEMENT, info.imageUser().isPresent());
            add(needed, BUILT_IMAGE, StoredImage.parse(info.image()).isPresent());
            add(needed, PRIVILEGED, info.privileged());
            add(needed, SHARED_NETWORK, !info.networks().isEmpty());
            add(needed, grouped ? SHARED_NETWORK : OWN_NETWORK, info.network() != ContainerInfo.Network.HOST);
            info.volumes().forEach(volume -> needed.add(volume.temporary().isPresent() ? GENERATED_MOUNTS : MOUNTS));
            info.parameters().forEach(parameter -> needed.add(DockerOptions.name(parameter)));
        });
        return needed;
    }

    private static Optional<ContainerInfo> container(TaskInfo task) {
        return task.executor()
                .filter(ExecutorInfo::custom)
                .flatMap(ExecutorInfo::container)
                .or(task::container);
    }

    private static void add(SortedSet<String> needed, String feature, boolean condition) {
        if (condition) {
            needed.add(feature);
        }
    }
}

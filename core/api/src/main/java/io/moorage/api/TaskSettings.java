package io.moorage.api;

import io.moorage.api.format.Compatible;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How the agent runs a task, in the respects that Mesos has no field for.
 *
 * @param imageResolution empty if the image's tag runs as the host has it
 * @param killsLeftovers whether a kill's grace period ends when the first process exits
 * @param shutdownGrace a shorter grace period for an agent that stops with all its tasks. A task needs it if it can use its full
 *     grace period only while other tasks run
 * @param confined whether a task of a default role is protected like a team's, if its agent can do so
 * @param routedPort the host port to which routes lead, which ingresses may reach although the task is protected
 * @param generatedSecrets the names of the task's secrets that the master creates with a random value if they do not exist
 * @param runtime the runtime of a plugin; empty for Docker or a process, depending on the image
 * @param steps the steps of plugins that prepare the task
 * @since 0.6
 */
@Experimental(since = "0.6")
@Compatible("Only in a field that an older peer ignores.")
public record TaskSettings(
        ImageSettings image,
        Optional<ImageResolution> imageResolution,
        Optional<KeptDataRequest> keptData,
        boolean killsLeftovers,
        Optional<Duration> shutdownGrace,
        boolean confined,
        Optional<Integer> routedPort,
        List<String> generatedSecrets,
        Optional<String> runtime,
        List<TaskStep> steps) {
    public static final TaskSettings NONE = of(ImageSettings.NONE, false);

    public TaskSettings {
        generatedSecrets = generatedSecrets == null ? List.of() : List.copyOf(generatedSecrets);
        steps = steps == null ? List.of() : List.copyOf(steps);
        runtime = runtime == null ? Optional.empty() : runtime;
    }

    public static TaskSettings of(ImageSettings image, boolean confined) {
        return new TaskSettings(
                image,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                confined,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of());
    }

    /** Returns the field of a task, or {@link #NONE}. Agents use {@code ContainerConfig.settings} instead. */
    public static TaskSettings of(TaskInfo task) {
        return task.settings().orElse(NONE);
    }

    public TaskSettings withImage(ImageSettings other) {
        return new TaskSettings(
                other,
                imageResolution,
                keptData,
                killsLeftovers,
                shutdownGrace,
                confined,
                routedPort,
                generatedSecrets,
                runtime,
                steps);
    }

    public TaskSettings withImageResolution(ImageResolution other) {
        return new TaskSettings(
                image,
                Optional.of(other),
                keptData,
                killsLeftovers,
                shutdownGrace,
                confined,
                routedPort,
                generatedSecrets,
                runtime,
                steps);
    }

    public TaskSettings withKeptData(KeptDataRequest other) {
        return new TaskSettings(
                image,
                imageResolution,
                Optional.of(other),
                killsLeftovers,
                shutdownGrace,
                confined,
                routedPort,
                generatedSecrets,
                runtime,
                steps);
    }

    public TaskSettings withRoutedPort(Optional<Integer> port) {
        return new TaskSettings(
                image,
                imageResolution,
                keptData,
                killsLeftovers,
                shutdownGrace,
                confined,
                port,
                generatedSecrets,
                runtime,
                steps);
    }

    /** Returns a copy with another {@link #killsLeftovers} and {@link #shutdownGrace}. */
    public TaskSettings withStop(boolean kills, Optional<Duration> grace) {
        return new TaskSettings(
                image, imageResolution, keptData, kills, grace, confined, routedPort, generatedSecrets, runtime, steps);
    }

    public TaskSettings withGeneratedSecrets(List<String> names) {
        return new TaskSettings(
                image,
                imageResolution,
                keptData,
                killsLeftovers,
                shutdownGrace,
                confined,
                routedPort,
                names,
                runtime,
                steps);
    }

    public TaskSettings withRuntime(Optional<String> name) {
        return new TaskSettings(
                image,
                imageResolution,
                keptData,
                killsLeftovers,
                shutdownGrace,
                confined,
                routedPort,
                generatedSecrets,
                name,
                steps);
    }

    public TaskSettings withSteps(List<TaskStep> others) {
        return new TaskSettings(
                image,
                imageResolution,
                keptData,
                killsLeftovers,
                shutdownGrace,
                confined,
                routedPort,
                generatedSecrets,
                runtime,
                others);
    }
}

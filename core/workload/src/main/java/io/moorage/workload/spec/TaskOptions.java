package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Experimental;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.TaskStep;
import io.moorage.api.TokenScope;
import io.moorage.workload.child.Owner;
import io.moorage.workload.format.Units;
import io.moorage.workload.format.Values;
import io.moorage.workload.mount.NamedMount;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The optional fields that every kind of workload spells alike. A {@link TaskSpec} copies them as one value, so a new
 * field needs no change in the frameworks.
 *
 * @param outputs the files and directories in the sandbox that the agent archives when the command exits
 * @param notifications the field {@code notify}, which the framework passes to its {@code Notifier}
 * @param stopTimeout the time between SIGTERM and SIGKILL; empty for the agent's default.
 * @param origin present if the definition is in the format {@code moorage: 1}.
 * @param token the scope of each task's token.
 * @param mounts the named volumes.
 * @param python the Python environment.
 * @param models the models, sorted by path.
 * @param submitter who last submitted a definition with a token; no definition can set it.
 * @param confinement the field {@code confined}.
 * @param runtime the field {@code runtime}.
 * @param steps the field {@code prepare}, sorted by name.
 */
@Experimental
public record TaskOptions(
        List<String> outputs,
        Optional<NotifySpec> notifications,
        Optional<Duration> stopTimeout,
        Optional<Origin> origin,
        Optional<TokenScope> token,
        List<NamedMount> mounts,
        Optional<PythonSpec> python,
        List<ModelSpec> models,
        Optional<String> submitter,
        Confinement confinement,
        Optional<String> runtime,
        List<TaskStep> steps) {
    public static final TaskOptions NONE = new TaskOptions(
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of());

    private static final Duration AGENT_STOP_TIMEOUT = Duration.ofSeconds(3);

    /** A field that a framework may support. */
    public enum Field {
        OUTPUTS,
        NOTIFY
    }

    public TaskOptions {
        outputs = List.copyOf(outputs);
        // Plugins store specifications as JSON, and older records lack these.
        stopTimeout = Objects.requireNonNullElse(stopTimeout, Optional.empty());
        origin = Objects.requireNonNullElse(origin, Optional.empty());
        token = Objects.requireNonNullElse(token, Optional.empty());
        mounts = mounts == null ? List.of() : List.copyOf(mounts);
        python = Objects.requireNonNullElse(python, Optional.empty());
        models = models == null ? List.of() : List.copyOf(models);
        submitter = Objects.requireNonNullElse(submitter, Optional.empty());
        confinement = Objects.requireNonNullElse(confinement, Confinement.NONE);
        steps = steps == null ? List.of() : List.copyOf(steps);
        runtime = Objects.requireNonNullElse(runtime, Optional.empty());
    }

    /** Creates options that have not been admitted yet. */
    public TaskOptions(
            List<String> outputs,
            Optional<NotifySpec> notifications,
            Optional<Duration> stopTimeout,
            Optional<Origin> origin,
            Optional<TokenScope> token,
            List<NamedMount> mounts,
            Optional<PythonSpec> python,
            List<ModelSpec> models) {
        this(
                outputs,
                notifications,
                stopTimeout,
                origin,
                token,
                mounts,
                python,
                models,
                Optional.empty(),
                Confinement.NONE,
                Optional.empty(),
                List.of());
    }

    /** Returns a copy with another submitter. */
    public TaskOptions withSubmitter(Optional<String> other) {
        return new TaskOptions(
                outputs,
                notifications,
                stopTimeout,
                origin,
                token,
                mounts,
                python,
                models,
                other,
                confinement,
                runtime,
                steps);
    }

    /** Returns a copy with another confinement. */
    public TaskOptions withConfinement(Confinement other) {
        return new TaskOptions(
                outputs,
                notifications,
                stopTimeout,
                origin,
                token,
                mounts,
                python,
                models,
                submitter,
                other,
                runtime,
                steps);
    }

    /** Returns a copy with other steps. */
    public TaskOptions withSteps(List<TaskStep> others) {
        return new TaskOptions(
                outputs,
                notifications,
                stopTimeout,
                origin,
                token,
                mounts,
                python,
                models,
                submitter,
                confinement,
                runtime,
                others);
    }

    /** Returns a copy with another runtime. */
    public TaskOptions withRuntime(Optional<String> other) {
        return new TaskOptions(
                outputs,
                notifications,
                stopTimeout,
                origin,
                token,
                mounts,
                python,
                models,
                submitter,
                confinement,
                other,
                steps);
    }

    /** Returns the runtime if it is a plugin's. The image decides between the built-in ones. */
    public Optional<String> pluginRuntime() {
        return runtime.filter(RuntimeStatus::isOfPlugin);
    }

    /** Returns whether the tasks are {@link Confinement#CONFINED}. */
    public boolean confined() {
        return confinement == Confinement.CONFINED;
    }

    /** Returns a copy without the options that do not affect tasks, so that a change of those restarts none. */
    public TaskOptions affectingTasks() {
        var anonymous =
                mounts.stream().map(mount -> mount.withWriter(Optional.empty())).toList();
        return new TaskOptions(
                        outputs, Optional.empty(), stopTimeout, Optional.empty(), token, anonymous, python, models)
                .withConfinement(confined() ? confinement : Confinement.NONE)
                .withSteps(steps)
                .withRuntime(pluginRuntime());
    }

    /** Returns a copy with other notifications, such as those of the workload for one of its parts. */
    public TaskOptions withNotifications(Optional<NotifySpec> other) {
        return new TaskOptions(
                outputs,
                other,
                stopTimeout,
                origin,
                token,
                mounts,
                python,
                models,
                submitter,
                confinement,
                runtime,
                steps);
    }

    /** Returns a copy with another origin. */
    public TaskOptions withOrigin(Optional<Origin> other) {
        return new TaskOptions(
                outputs,
                notifications,
                stopTimeout,
                other,
                token,
                mounts,
                python,
                models,
                submitter,
                confinement,
                runtime,
                steps);
    }

    /** Returns a copy with other named volumes. */
    public TaskOptions withMounts(List<NamedMount> others) {
        return new TaskOptions(
                outputs,
                notifications,
                stopTimeout,
                origin,
                token,
                others,
                python,
                models,
                submitter,
                confinement,
                runtime,
                steps);
    }

    /** Returns a copy with another Python environment. */
    public TaskOptions withPython(Optional<PythonSpec> other) {
        return new TaskOptions(
                outputs,
                notifications,
                stopTimeout,
                origin,
                token,
                mounts,
                other,
                models,
                submitter,
                confinement,
                runtime,
                steps);
    }

    /** Returns a copy with other models. */
    public TaskOptions withModels(List<ModelSpec> others) {
        return new TaskOptions(
                outputs,
                notifications,
                stopTimeout,
                origin,
                token,
                mounts,
                python,
                others,
                submitter,
                confinement,
                runtime,
                steps);
    }

    static TaskOptions read(Values task) {
        return new TaskOptions(
                SpecReader.outputs(task.cursor()),
                NotifyField.read(task),
                task.optionalDuration("stopTimeout"),
                Optional.of(Origin.of(task.root().json())),
                task.optionalText("token").flatMap(TokenScope::parse),
                MountFields.read(task),
                PythonSpec.read(task.cursor(), task.has("image") || task.has("build")),
                ModelSpec.read(task),
                Optional.empty(),
                Confinement.read(task),
                RuntimeField.read(task),
                PrepareField.read(task));
    }

    void write(ObjectNode task) {
        mounts.forEach(mount -> MountFields.write(task, mount));
        outputs.forEach(path -> task.withArrayProperty("outputs").add(path));
        notifications.ifPresent(spec -> NotifyField.write(task, spec));
        python.ifPresent(spec -> spec.write(task));
        models.forEach(model -> model.write(task));
        steps.forEach(step -> PrepareField.write(task, step));
        token.ifPresent(scope -> task.put("token", scope.word()));
        if (confined()) {
            task.put(Confinement.FIELD.name(), true);
        }
        runtime.ifPresent(name -> task.put(RuntimeField.FIELD.name(), name));
        task.put("stopTimeout", Units.text(stopTimeout.orElse(AGENT_STOP_TIMEOUT)));
    }

    /**
     * Returns the operator's workload that owns the task's workload.
     *
     * @since 0.6
     */
    public Optional<Owner> owner() {
        return source().flatMap(Owner::ofSource);
    }

    /** Returns the field {@code source}. */
    public Optional<String> source() {
        return origin.flatMap(Origin::source);
    }

    /** Returns a copy with the {@code source} of other options, if both can have one. */
    public TaskOptions withSourceOf(TaskOptions other) {
        return origin.isPresent() && other.origin.isPresent() ? withOrigin(other.origin) : this;
    }
}

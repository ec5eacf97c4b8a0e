package io.moorage.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Builds or copies a {@link TaskInfo}. A copy keeps every field that is not set again. */
@Experimental
public final class TaskInfoBuilder {
    private TaskId taskId;
    private String name;
    private AgentId agentId;
    private Resources resources;
    private CommandInfo command;
    private Optional<ContainerInfo> container;
    private Optional<HealthCheck> healthCheck;
    private Optional<Duration> killGracePeriod;
    private SortedMap<String, String> labels;
    private Optional<DiscoveryInfo> discovery;
    private Optional<Duration> maxCompletionTime;
    private Optional<CheckInfo> check;
    private TaskLimits limits;
    private Optional<ExecutorInfo> executor;
    private Blob data;
    private List<HealthCheck> additionalHealthChecks;
    private SortedMap<String, SecretReference> secrets;
    private SortedMap<String, SecretReference> secretFiles;
    private Optional<SecretReference> pullSecret;
    private List<TaskId> group;
    private List<SharedDirectory> sharedDirectories;
    private Optional<TerminalSize> terminal;
    private Optional<TaskFiles> files;
    private SortedMap<String, String> devices;
    private SortedMap<String, ConfigFile> configFiles;
    private Optional<TaskSubmission> submission;
    private boolean restartsAlone;
    private List<VolumeMount> volumes;
    private Optional<PythonEnvironment> python;
    private List<TaskModel> models;
    private Optional<TaskSettings> settings;

    TaskInfoBuilder(TaskInfo task) {
        taskId = task.taskId();
        name = task.name();
        agentId = task.agentId();
        resources = task.resources();
        command = task.command();
        container = task.container();
        healthCheck = task.healthCheck();
        killGracePeriod = task.killGracePeriod();
        labels = task.labels();
        discovery = task.discovery();
        maxCompletionTime = task.maxCompletionTime();
        check = task.check();
        limits = task.limits();
        executor = task.executor();
        data = task.data();
        additionalHealthChecks = task.additionalHealthChecks();
        secrets = task.secrets();
        secretFiles = task.secretFiles();
        pullSecret = task.pullSecret();
        group = task.group();
        sharedDirectories = task.sharedDirectories();
        terminal = task.terminal();
        files = task.files();
        devices = task.devices();
        configFiles = task.configFiles();
        submission = task.submission();
        restartsAlone = task.restartsAlone();
        volumes = task.volumes();
        python = task.python();
        models = task.models();
        settings = task.settings();
    }

    public TaskInfoBuilder taskId(TaskId value) {
        taskId = value;
        return this;
    }

    public TaskInfoBuilder name(String value) {
        name = value;
        return this;
    }

    public TaskInfoBuilder agentId(AgentId value) {
        agentId = value;
        return this;
    }

    public TaskInfoBuilder resources(Resources value) {
        resources = value;
        return this;
    }

    public TaskInfoBuilder command(CommandInfo value) {
        command = value;
        return this;
    }

    public TaskInfoBuilder container(Optional<ContainerInfo> value) {
        container = value;
        return this;
    }

    public TaskInfoBuilder killGracePeriod(Optional<Duration> value) {
        killGracePeriod = value;
        return this;
    }

    public TaskInfoBuilder labels(SortedMap<String, String> value) {
        labels = value;
        return this;
    }

    public TaskInfoBuilder discovery(Optional<DiscoveryInfo> value) {
        discovery = value;
        return this;
    }

    public TaskInfoBuilder maxCompletionTime(Optional<Duration> value) {
        maxCompletionTime = value;
        return this;
    }

    public TaskInfoBuilder check(Optional<CheckInfo> value) {
        check = value;
        return this;
    }

    public TaskInfoBuilder limits(TaskLimits value) {
        limits = value;
        return this;
    }

    /** Runs the task in a custom executor. The task must then have no command. */
    public TaskInfoBuilder executor(Optional<ExecutorInfo> value) {
        executor = value;
        return this;
    }

    /** Sets bytes for the custom executor to interpret. */
    public TaskInfoBuilder data(Blob value) {
        data = value;
        return this;
    }

    /** Sets the secrets to expose, by environment variable. A custom executor gets the secrets of its first task. */
    public TaskInfoBuilder secrets(SortedMap<String, SecretReference> value) {
        secrets = value;
        return this;
    }

    /** Sets the secrets to expose as files, by path. A relative path is in the sandbox. */
    public TaskInfoBuilder secretFiles(SortedMap<String, SecretReference> value) {
        secretFiles = value;
        return this;
    }

    /** Sets the files that the agent writes before the task starts, by path. */
    public TaskInfoBuilder configFiles(SortedMap<String, ConfigFile> value) {
        configFiles = value;
        return this;
    }

    /** Sets what the task history records of the time before the launch. */
    public TaskInfoBuilder submission(Optional<TaskSubmission> value) {
        submission = value;
        return this;
    }

    /** Sets the secret that holds a Docker {@code config.json} for pulling the image. */
    public TaskInfoBuilder pullSecret(Optional<SecretReference> value) {
        pullSecret = value;
        return this;
    }

    /** Sets all health checks. The task is healthy while all of them pass. */
    public TaskInfoBuilder healthChecks(List<HealthCheck> all) {
        healthCheck = all.isEmpty() ? Optional.empty() : Optional.of(all.getFirst());
        additionalHealthChecks = all.size() < 2 ? List.of() : List.copyOf(all.subList(1, all.size()));
        return this;
    }

    /** Sets the IDs of all tasks in the group. The master does this; schedulers use {@code LaunchGroup}. */
    public TaskInfoBuilder group(List<TaskId> value) {
        group = value;
        return this;
    }

    public TaskInfoBuilder sharedDirectories(List<SharedDirectory> value) {
        sharedDirectories = value;
        return this;
    }

    /** Runs the command on a terminal that clients can attach to. Ignored with an image or a custom executor. */
    public TaskInfoBuilder terminal(Optional<TerminalSize> value) {
        terminal = value;
        return this;
    }

    /** Sets the files that the task receives from earlier tasks and keeps for later ones. */
    public TaskInfoBuilder files(Optional<TaskFiles> value) {
        files = value;
        return this;
    }

    /** Sets the chosen device of each resource. The master does this. */
    public TaskInfoBuilder devices(SortedMap<String, String> value) {
        devices = value;
        return this;
    }

    /**
     * Sets whether the agent restarts this {@link GroupMemberKind#SIDECAR} in place, with backoff, when it exits or fails its
     * health check. The task stays in TASK_RUNNING meanwhile. Ignored for other tasks.
     */
    public TaskInfoBuilder restartsAlone(boolean value) {
        restartsAlone = value;
        return this;
    }

    /** Sets the named volumes to mount. */
    public TaskInfoBuilder volumes(List<VolumeMount> value) {
        volumes = value;
        return this;
    }

    /** Sets the Python environment of a task without an image. */
    public TaskInfoBuilder python(Optional<PythonEnvironment> value) {
        python = value;
        return this;
    }

    /** Sets the models that the task mounts. */
    public TaskInfoBuilder models(List<TaskModel> value) {
        models = value;
        return this;
    }

    /**
     * Sets how the agent runs the task.
     *
     * @since 0.6
     */
    public TaskInfoBuilder settings(TaskSettings value) {
        settings = value.equals(TaskSettings.NONE) ? Optional.empty() : Optional.of(value);
        return this;
    }

    public TaskInfo build() {
        return new TaskInfo(
                taskId,
                name,
                agentId,
                resources,
                command,
                container,
                healthCheck,
                killGracePeriod,
                labels,
                discovery,
                maxCompletionTime,
                check,
                limits,
                executor,
                data,
                additionalHealthChecks,
                secrets,
                group,
                sharedDirectories,
                terminal,
                secretFiles,
                pullSecret,
                files,
                devices,
                configFiles,
                submission,
                restartsAlone,
                volumes,
                python,
                models,
                settings);
    }
}

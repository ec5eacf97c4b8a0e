package io.moorage.api;

import io.moorage.api.format.Compatible;
import io.moorage.api.format.Requires;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The description of a task that a framework launches on an agent.
 *
 * @param killGracePeriod the time between the termination signal and the forced kill, or empty for the agent's default
 * @param maxCompletionTime the run time after which the task is killed and reported as failed; 0 means unlimited
 * @param check a check whose results are reported to the framework while the task runs
 * @param limits the limits up to which the task may exceed its resources
 * @param devices the device that the master chose for each resource that needs one. A scheduler's value is ignored
 * @param configFiles the files that the agent writes before the task starts, by path
 * @param submission what the task history records beside the fields above
 * @param restartsAlone see {@link TaskInfoBuilder#restartsAlone}
 * @param volumes the named volumes that the task mounts
 * @param python the task's Python environment
 * @param models the models that the task mounts
 * @param settings empty for {@link TaskSettings#NONE}
 */
@Stable
public record TaskInfo(
        TaskId taskId,
        String name,
        AgentId agentId,
        Resources resources,
        CommandInfo command,
        Optional<ContainerInfo> container,
        @Experimental Optional<HealthCheck> healthCheck,
        Optional<Duration> killGracePeriod,
        SortedMap<String, String> labels,
        @Experimental Optional<DiscoveryInfo> discovery,
        Optional<Duration> maxCompletionTime,
        @Experimental Optional<CheckInfo> check,
        @Experimental TaskLimits limits,
        @Experimental Optional<ExecutorInfo> executor,
        Blob data,
        @Experimental List<HealthCheck> additionalHealthChecks,

        @Experimental SortedMap<String, SecretReference> secrets,

        List<TaskId> group,
        @Experimental List<SharedDirectory> sharedDirectories,
        @Experimental Optional<TerminalSize> terminal,
        @Experimental SortedMap<String, SecretReference> secretFiles,
        @Experimental Optional<SecretReference> pullSecret,
        @Experimental Optional<TaskFiles> files,

        SortedMap<String, String> devices,

        @Experimental SortedMap<String, ConfigFile> configFiles,

        @Experimental Optional<TaskSubmission> submission,

        Boolean restartsAlone,

        @Experimental List<VolumeMount> volumes,

        @Experimental @Requires(PythonEnvironment.CAPABILITY)
        Optional<PythonEnvironment> python,

        @Experimental List<TaskModel> models,

        @Experimental @Compatible("An older agent gets the settings that it knows as variables.")
        Optional<TaskSettings> settings) {
    private static final CommandInfo NO_COMMAND = new CommandInfo(false, "", List.of(), new TreeMap<>());

    public TaskInfo {
        labels = SortedArrayMap.copyOf(labels);
        // What was written before tasks said these leaves them out, and a codec then gives null.
        discovery = discovery == null ? Optional.empty() : discovery;
        maxCompletionTime = maxCompletionTime == null ? Optional.empty() : maxCompletionTime;
        check = check == null ? Optional.empty() : check;
        limits = limits == null ? TaskLimits.NONE : limits;
        executor = executor == null ? Optional.empty() : executor;
        group = group == null ? List.of() : List.copyOf(group);
        sharedDirectories = sharedDirectories == null ? List.of() : List.copyOf(sharedDirectories);
        terminal = terminal == null ? Optional.empty() : terminal;
        data = data == null ? Blob.EMPTY : data;
        additionalHealthChecks = additionalHealthChecks == null ? List.of() : List.copyOf(additionalHealthChecks);
        secrets = secrets == null || secrets.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(secrets));
        secretFiles = secretFiles == null || secretFiles.isEmpty()
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(secretFiles));
        pullSecret = pullSecret == null ? Optional.empty() : pullSecret;
        submission = submission == null ? Optional.empty() : submission;
        volumes = volumes == null ? List.of() : List.copyOf(volumes);
        python = python == null ? Optional.empty() : python;
        models = models == null ? List.of() : List.copyOf(models);
        settings = settings == null ? Optional.empty() : settings;
        restartsAlone = Boolean.TRUE.equals(restartsAlone);
        files = files == null ? Optional.empty() : files;
        devices = devices == null || devices.isEmpty() ? Collections.emptySortedMap() : SortedArrayMap.copyOf(devices);
        configFiles = configFiles == null || configFiles.isEmpty()
                ? Collections.emptySortedMap()
                : SortedArrayMap.copyOf(configFiles);
    }

    /** Creates a task with no discovery information, maximum completion time, check or limits. */
    @Experimental
    public TaskInfo(
            TaskId taskId,
            String name,
            AgentId agentId,
            Resources resources,
            CommandInfo command,
            Optional<ContainerInfo> container,
            Optional<HealthCheck> healthCheck,
            Optional<Duration> killGracePeriod,
            SortedMap<String, String> labels) {
        this(
                taskId,
                name,
                agentId,
                resources,
                command,
                container,
                healthCheck,
                killGracePeriod,
                labels,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                TaskLimits.NONE,
                Optional.empty(),
                Blob.EMPTY,
                List.of(),
                Collections.emptySortedMap(),
                List.of(),
                List.of(),
                Optional.empty(),
                Collections.emptySortedMap(),
                Optional.empty(),
                Optional.empty(),
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                Optional.empty(),
                false,
                List.of(),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    /** Returns a copy with the given resources. */
    public TaskInfo with(Resources others) {
        return others.equals(resources) ? this : toBuilder().resources(others).build();
    }

    /** Returns a copy with the given maximum completion time and check. */
    @Experimental
    public TaskInfo with(Optional<Duration> otherMaxCompletionTime, Optional<CheckInfo> otherCheck) {
        return toBuilder()
                .maxCompletionTime(otherMaxCompletionTime)
                .check(otherCheck)
                .build();
    }

    /** Returns a copy with the given limits. */
    @Experimental
    public TaskInfo with(TaskLimits others) {
        return toBuilder().limits(others).build();
    }

    /** Returns a builder of a task that still needs resources and a command, container or executor. */
    @Experimental
    public static TaskInfoBuilder builder(TaskId taskId, AgentId agentId) {
        return process(taskId, "", agentId, Resources.NONE, NO_COMMAND).toBuilder();
    }

    /** Returns a builder that starts with every field of this task. */
    @Experimental
    public TaskInfoBuilder toBuilder() {
        return new TaskInfoBuilder(this);
    }

    /** Returns {@link #healthCheck} followed by {@link #additionalHealthChecks}. */
    @Experimental
    public List<HealthCheck> healthChecks() {
        return healthCheck.isEmpty()
                ? additionalHealthChecks
                : Stream.concat(healthCheck.stream(), additionalHealthChecks.stream())
                        .toList();
    }

    /** Returns a plain process task with the agent's default grace period and no health check or labels. */
    public static TaskInfo process(
            TaskId taskId, String name, AgentId agentId, Resources resources, CommandInfo command) {
        return new TaskInfo(
                taskId,
                name,
                agentId,
                resources,
                command,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>());
    }

    /** Returns the secrets of the variables, then of the files, the pull credentials, and those in templates. */
    @Experimental
    public List<SecretReference> secretReferences() {
        if (secrets.isEmpty() && secretFiles.isEmpty() && pullSecret.isEmpty() && configFiles.isEmpty()) {
            return List.of();
        }
        return Stream.of(
                        secrets.values().stream(),
                        secretFiles.values().stream(),
                        pullSecret.stream(),
                        configFiles.values().stream().flatMap(file -> file.secrets().values().stream()))
                .flatMap(references -> references)
                .toList();
    }

    /** Returns the distinct secrets that have {@link SecretReference#onChange}. */
    @Experimental
    public List<SecretReference> followedSecrets() {
        var references = secretReferences();
        return references.isEmpty()
                ? references
                : references.stream()
                        .filter(reference -> reference.onChange().isPresent())
                        .distinct()
                        .toList();
    }
}

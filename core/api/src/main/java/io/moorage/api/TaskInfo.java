package io.moorage.api;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The description of a task that a framework launches on an agent.
 *
 * @param killGracePeriod the time between the termination signal and the forced kill, or empty for the agent's default
 * @param maxCompletionTime the run time after which the task is killed and reported as failed; 0 means unlimited
 * @param check a check whose results are reported to the framework while the task runs
 * @param limits the limits up to which the task may exceed its resources
 */
public record TaskInfo(
        TaskId taskId,
        String name,
        AgentId agentId,
        Resources resources,
        CommandInfo command,
        Optional<ContainerInfo> container,
        Optional<HealthCheck> healthCheck,
        Optional<Duration> killGracePeriod,
        SortedMap<String, String> labels,
        Optional<DiscoveryInfo> discovery,
        Optional<Duration> maxCompletionTime,
        Optional<CheckInfo> check,
        TaskLimits limits) {
    public TaskInfo {
        labels = Texts.copyOf(labels);
        // What was written before tasks said these leaves them out, and a codec then gives null.
        discovery = discovery == null ? Optional.empty() : discovery;
        maxCompletionTime = maxCompletionTime == null ? Optional.empty() : maxCompletionTime;
        check = check == null ? Optional.empty() : check;
        limits = limits == null ? TaskLimits.NONE : limits;
    }

    /** Creates a task with no maximum completion time, check or limits. */
    public TaskInfo(
            TaskId taskId,
            String name,
            AgentId agentId,
            Resources resources,
            CommandInfo command,
            Optional<ContainerInfo> container,
            Optional<HealthCheck> healthCheck,
            Optional<Duration> killGracePeriod,
            SortedMap<String, String> labels,
            Optional<DiscoveryInfo> discovery) {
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
                discovery,
                Optional.empty(),
                Optional.empty(),
                TaskLimits.NONE);
    }

    /** Creates a task with no discovery information, maximum completion time, check or limits. */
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
                Optional.empty());
    }

    /** Returns a copy with the given resources. */
    public TaskInfo with(Resources others) {
        return with(others, maxCompletionTime, check, limits);
    }

    /** Returns a copy with the given maximum completion time and check. */
    public TaskInfo with(Optional<Duration> otherMaxCompletionTime, Optional<CheckInfo> otherCheck) {
        return with(resources, otherMaxCompletionTime, otherCheck, limits);
    }

    /** Returns a copy with the given limits. */
    public TaskInfo with(TaskLimits others) {
        return with(resources, maxCompletionTime, check, others);
    }

    private TaskInfo with(
            Resources otherResources,
            Optional<Duration> otherMaxCompletionTime,
            Optional<CheckInfo> otherCheck,
            TaskLimits otherLimits) {
        return new TaskInfo(
                taskId,
                name,
                agentId,
                otherResources,
                command,
                container,
                healthCheck,
                killGracePeriod,
                labels,
                discovery,
                otherMaxCompletionTime,
                otherCheck,
                otherLimits);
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
}

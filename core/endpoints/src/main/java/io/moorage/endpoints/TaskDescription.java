package io.moorage.endpoints;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.CheckInfo;
import io.moorage.api.ContainerStatus;
import io.moorage.api.FrameworkId;
import io.moorage.api.HealthCheck;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskLimits;
import io.moorage.api.TaskStatus;
import io.moorage.wire.ContainerMessages;
import io.moorage.wire.DiscoveryMessages;
import io.moorage.wire.ExecutorMessages;
import io.moorage.wire.LabelMessages;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.StatusMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What masters and agents tell alike of a task beside its names and resources: how it is found, kept healthy and ended. Service discovery reads it.
 * What a task runs is not told: it may hold secrets.
 */
public final class TaskDescription {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double THOUSAND = 1_000;
    private static final double BYTES_PER_MIB = 1 << 20;

    private TaskDescription() {}

    /** For a {@code Task} of the v1 API. */
    public static Message.Builder describe(Message.Builder task, TaskInfo info) {
        return settings(task, info)
                .set(
                        "executor_id",
                        info.executor().map(executor -> StatusMessages.id("ExecutorID", executor.executorId())));
    }

    /** Describes a task completely, as its custom executor receives it. */
    public static Message forExecutor(FrameworkId frameworkId, TaskInfo info, ResourceMessages.Form form) {
        return settings(newMessage("TaskInfo"), info)
                .set("name", info.name())
                .set(
                        "command",
                        Optional.of(info.command())
                                .filter(command -> !command.value().isEmpty())
                                .map(ExecutorMessages::command))
                .set("container", info.container().map(ContainerMessages::write))
                .set("task_id", StatusMessages.id("TaskID", info.taskId()))
                .set("agent_id", StatusMessages.id("AgentID", info.agentId()))
                .set("resources", ResourceMessages.write(info.resources(), form))
                .set("executor", info.executor().map(executor -> ExecutorMessages.write(frameworkId, executor, form)))
                .set("data", Optional.of(info.data()).filter(data -> data.length() > 0))
                .set("health_check", info.healthCheck().map(TaskDescription::withCommand))
                .set("check", info.check().map(TaskDescription::check))
                .set("max_completion_time", info.maxCompletionTime().map(ExecutorMessages::duration))
                .build();
    }

    private static Message withCommand(HealthCheck check) {
        return check.probe() instanceof HealthCheck.Command probe
                ? write(check).toBuilder()
                        .set("command", ExecutorMessages.command(probe.command()))
                        .build()
                : write(check);
    }

    private static Message check(CheckInfo check) {
        var message = newMessage("CheckInfo")
                .set("delay_seconds", seconds(check.delay()))
                .set("interval_seconds", seconds(check.interval()))
                .set("timeout_seconds", seconds(check.timeout()));
        switch (check.probe()) {
            case HealthCheck.Http http ->
                message.set("type", "HTTP")
                        .set(
                                "http",
                                newMessage("CheckInfo.Http")
                                        .set("port", (long) http.port())
                                        .set("path", http.path())
                                        .build());
            case HealthCheck.Tcp tcp ->
                message.set("type", "TCP")
                        .set(
                                "tcp",
                                newMessage("CheckInfo.Tcp")
                                        .set("port", (long) tcp.port())
                                        .build());
            case HealthCheck.Command probe ->
                message.set("type", "COMMAND")
                        .set(
                                "command",
                                newMessage("CheckInfo.Command")
                                        .set("command", ExecutorMessages.command(probe.command()))
                                        .build());
        }
        return message.build();
    }

    private static Message.Builder settings(Message.Builder task, TaskInfo info) {
        return task.set("labels", LabelMessages.write(info.labels()))
                .set("discovery", info.discovery().map(DiscoveryMessages::write))
                .set("container", info.container().map(ContainerMessages::summary))
                .set("health_check", info.healthCheck().map(TaskDescription::write))
                .set("kill_policy", info.killGracePeriod().map(TaskDescription::killPolicy))
                .set("limits", limits(info.limits()));
    }

    private static Map<String, Message> limits(TaskLimits limits) {
        var all = new TreeMap<String, Message>();
        limits.cpuThousandths().ifPresent(limit -> all.put(Resources.CPUS, scalar(limit, THOUSAND)));
        limits.memBytes().ifPresent(limit -> all.put(Resources.MEM, scalar(limit, BYTES_PER_MIB)));
        return all;
    }

    private static Message scalar(long limit, double unit) {
        return newMessage("Value.Scalar")
                .set("value", limit == TaskLimits.UNBOUNDED ? Double.POSITIVE_INFINITY : limit / unit)
                .build();
    }

    /** Within the braces of a task of the older endpoints, which leave out how it is ended. */
    public static void describe(ClassicJson out, TaskInfo info) throws IOException {
        out.labels(info.labels());
        message(out, "discovery", info.discovery().map(DiscoveryMessages::write));
        message(out, "container", info.container().map(ContainerMessages::summary));
        message(out, "health_check", info.healthCheck().map(TaskDescription::write));
    }

    /** As the older endpoints have it, without the process. */
    public static void status(ClassicJson out, TaskStatus status) throws IOException {
        out.object(() -> {
            out.text("state", status.state().name()).time("timestamp", status.timestamp());
            message(
                    out,
                    "container_status",
                    status.container()
                            .map(container -> ContainerMessages.write(new ContainerStatus(
                                    container.containerId(),
                                    container.ip(),
                                    0,
                                    container.parent(),
                                    List.of(),
                                    Optional.empty(),
                                    Optional.empty()))));
            if (StatusMessages.healthy(status).isPresent()) {
                out.flag("healthy", status.healthy().get());
            }
        });
    }

    private static void message(ClassicJson out, String name, Optional<Message> message) throws IOException {
        if (message.isPresent()) {
            out.message(name, message.get());
        }
    }

    public static Message killPolicy(Duration grace) {
        return newMessage("KillPolicy")
                .set("grace_period", ExecutorMessages.duration(grace))
                .build();
    }

    private static Message write(HealthCheck check) {
        var message = newMessage("HealthCheck")
                .set("delay_seconds", seconds(check.delay()))
                .set("interval_seconds", seconds(check.interval()))
                .set("timeout_seconds", seconds(check.timeout()))
                .set("consecutive_failures", (long) check.maxConsecutiveFailures())
                .set("grace_period_seconds", seconds(check.gracePeriod()));
        return switch (check.probe()) {
            case HealthCheck.Http http ->
                message.set("type", "HTTP")
                        .set(
                                "http",
                                newMessage("HealthCheck.HTTPCheckInfo")
                                        .set("scheme", http.scheme())
                                        .set("port", (long) http.port())
                                        .set("path", http.path())
                                        .build())
                        .build();
            case HealthCheck.Tcp tcp ->
                message.set("type", "TCP")
                        .set(
                                "tcp",
                                newMessage("HealthCheck.TCPCheckInfo")
                                        .set("port", (long) tcp.port())
                                        .build())
                        .build();
            case HealthCheck.Command command ->
                message.set("type", "COMMAND")
                        .set("command", ExecutorMessages.commandLine(command.command()))
                        .build();
        };
    }

    private static double seconds(Duration time) {
        return time.getSeconds() + time.getNano() / NANOS_PER_SECOND;
    }
}

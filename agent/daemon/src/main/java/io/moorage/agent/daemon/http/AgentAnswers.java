package io.moorage.agent.daemon.http;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.CommandInfo;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskStatus;
import io.moorage.endpoints.AgentMessages;
import io.moorage.endpoints.TaskDescription;
import io.moorage.wire.DiscoveryMessages;
import io.moorage.wire.ExecutorMessages;
import io.moorage.wire.LabelMessages;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.StatusMessages;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Answers the calls of Mesos' operator API for agents that only read. */
final class AgentAnswers {
    private static final Set<String> READING = Set.of(
            "GET_STATE",
            "GET_CONTAINERS",
            "GET_FRAMEWORKS",
            "GET_EXECUTORS",
            "GET_OPERATIONS",
            "GET_TASKS",
            "GET_AGENT",
            "GET_RESOURCE_PROVIDERS");

    private final ThisAgent agent;
    private final Containers containers;
    private final Access access;

    AgentAnswers(ThisAgent agent, Containers containers, Access access) {
        this.agent = agent;
        this.containers = containers;
        this.access = access;
    }

    static boolean has(String call) {
        return READING.contains(call);
    }

    /**
     * The answer to a call that {@link #has} it.
     *
     * @param nested whether GET_CONTAINERS also lists the members of task groups
     */
    Message to(String call, boolean nested) {
        var answer = switch (call) {
            case "GET_STATE" ->
                newMessage("agent.Response.GetState")
                        .set("get_tasks", tasks())
                        .set("get_executors", executors())
                        .set("get_frameworks", frameworks())
                        .build();
            case "GET_CONTAINERS" -> containers(nested);
            case "GET_FRAMEWORKS" -> frameworks();
            case "GET_EXECUTORS" -> executors();
            case "GET_OPERATIONS" -> newMessage("master.Response.GetOperations").build();
            case "GET_TASKS" -> tasks();
            case "GET_AGENT" -> agent();
            case "GET_RESOURCE_PROVIDERS" ->
                newMessage("agent.Response.GetResourceProviders").build();
            default -> throw new IllegalArgumentException("'%s' is not a read-only call.".formatted(call));
        };
        return newMessage("agent.Response")
                .set("type", call)
                .set(call.toLowerCase(Locale.ROOT), answer)
                .build();
    }

    private static Message id(String type, String value) {
        return newMessage(type).set("value", value).build();
    }

    private Message tasks() {
        var image = agent.image().get();
        var held = agent.held(image);
        return newMessage("agent.Response.GetTasks")
                .set("launched_tasks", tasks(held, task -> !over(task)))
                .set("terminated_tasks", tasks(held, AgentAnswers::over))
                .set("completed_tasks", tasks(agent.completed(image), task -> true))
                .build();
    }

    private static boolean over(TaskView task) {
        return task.held().state().terminal();
    }

    private List<Message> tasks(List<TaskView> tasks, Predicate<TaskView> wanted) {
        return tasks.stream().filter(wanted).map(this::task).toList();
    }

    private Message task(TaskView task) {
        var message = newMessage("Task")
                .set("name", task.name())
                .set("task_id", id("TaskID", task.id()))
                .set("framework_id", id("FrameworkID", task.frameworkId()))
                .set("agent_id", id("AgentID", ThisAgent.id(agent.image().get())))
                .set("state", task.held().state().name())
                .set("resources", resources(task))
                .set(
                        "status_update_state",
                        task.forwarded().map(status -> status.state().name()))
                .set(
                        "status_update_uuid",
                        task.forwarded().flatMap(TaskStatus::uuid).map(StatusMessages::uuid))
                .set(
                        "statuses",
                        task.statuses().stream()
                                .map(status -> StatusMessages.write(status.withoutPayload()).toBuilder()
                                        .set("executor_id", id("ExecutorID", task.executorId()))
                                        .build())
                                .toList());
        return task.held()
                .task()
                .map(info -> TaskDescription.describe(message, info))
                .orElse(message)
                .build();
    }

    /** With the role that holds them. */
    private static List<Message> resources(TaskView task) {
        return ResourceMessages.write(
                task.resources(), new ResourceMessages.Form(task.held().terms().role(), true));
    }

    private Message executors() {
        var all = ExecutorView.all(agent, agent.image().get());
        return newMessage("agent.Response.GetExecutors")
                .set("executors", executors(ExecutorView.select(all, false)))
                .set("completed_executors", executors(ExecutorView.select(all, true)))
                .build();
    }

    private static List<Message> executors(List<ExecutorView> executors) {
        return executors.stream()
                .map(executor -> newMessage("agent.Response.GetExecutors.Executor")
                        .set("executor_info", info(executor).build())
                        .build())
                .toList();
    }

    private static Message.Builder info(ExecutorView executor) {
        var form = new ResourceMessages.Form(executor.terms().role(), true);
        if (executor.info().isPresent()) {
            return ExecutorMessages.summary(
                    executor.frameworkId(), executor.info().get(), form);
        }
        var task = Stream.concat(executor.tasks().stream(), executor.completedTasks().stream())
                .findFirst()
                .flatMap(view -> view.held().task());
        return newMessage("ExecutorInfo")
                .set("command", task.map(info -> program(info.command())))
                .set("discovery", task.flatMap(TaskInfo::discovery).map(DiscoveryMessages::write))
                .set("executor_id", id("ExecutorID", executor.id()))
                .set("framework_id", id("FrameworkID", executor.frameworkId().value()))
                .set("resources", ResourceMessages.write(executor.resources(), form))
                .set("name", executor.name())
                .set("source", executor.source())
                .set("labels", LabelMessages.write(new TreeMap<>(executor.labels())));
    }

    /** A command task has no executor process, so its own program is reported, without arguments. */
    private static Message program(CommandInfo command) {
        var program = command.shell() ? "/bin/sh" : command.value();
        return ExecutorMessages.commandLine(new CommandInfo(false, program, List.of(program), new TreeMap<>()));
    }

    private Message frameworks() {
        var all = ExecutorView.all(agent, agent.image().get());
        var here = ExecutorView.byFramework(ExecutorView.select(all, false));
        var over = ExecutorView.byFramework(ExecutorView.select(all, true));
        over.keySet().removeAll(here.keySet());
        return newMessage("agent.Response.GetFrameworks")
                .set("frameworks", frameworks(here))
                .set("completed_frameworks", frameworks(over))
                .build();
    }

    private static List<Message> frameworks(SortedMap<String, List<ExecutorView>> executors) {
        return executors.entrySet().stream()
                .map(framework -> newMessage("agent.Response.GetFrameworks.Framework")
                        .set(
                                "framework_info",
                                FrameworkView.of(framework.getKey(), framework.getValue())
                                        .message())
                        .build())
                .toList();
    }

    private Message containers(boolean nested) {
        var statistics = containers.statistics();
        return newMessage("agent.Response.GetContainers")
                .set(
                        "containers",
                        containers.running().stream()
                                .flatMap(executor -> Stream.concat(
                                        Stream.of(executor), nested ? executor.members().stream() : Stream.empty()))
                                .map(executor -> newMessage("agent.Response.GetContainers.Container")
                                        .set(
                                                "framework_id",
                                                id(
                                                        "FrameworkID",
                                                        executor.frameworkId().value()))
                                        .set("executor_id", id("ExecutorID", executor.id()))
                                        .set("executor_name", executor.name())
                                        .set("container_id", id("ContainerID", executor.containerId()))
                                        .set("container_status", Containers.status(executor))
                                        .set("resource_statistics", numbers(statistics.apply(executor)))
                                        .build())
                                .toList())
                .build();
    }

    private static Message numbers(SortedMap<String, Number> numbers) {
        var message = newMessage("ResourceStatistics");
        var schema = message.build().schema();
        // Isolators add statistics that the message has no field for.
        numbers.forEach((name, value) -> {
            if (schema.declares(name)) {
                message.set(name, value instanceof Double ? value : value.longValue());
            }
        });
        return message.build();
    }

    private Message agent() {
        var image = agent.image().get();
        var info = agent.info();
        return newMessage("agent.Response.GetAgent")
                .set("agent_info", AgentMessages.info(image.agentId(), info.with(access.visible(info.resources()))))
                .set("drain_config", image.drain().map(AgentMessages::drain))
                .set(
                        "estimated_drain_start_time",
                        image.drain()
                                .map(drain ->
                                        StatusMessages.time(agent.drainStarted().get())))
                .build();
    }
}

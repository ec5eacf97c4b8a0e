package io.moorage.agent.daemon.executor;

import static io.moorage.wire.Message.newMessage;

import io.moorage.agent.engine.ExecutorEvent;
import io.moorage.agent.engine.HeldExecutor;
import io.moorage.api.AgentInfo;
import io.moorage.api.FrameworkCapability;
import io.moorage.endpoints.AgentMessages;
import io.moorage.endpoints.TaskDescription;
import io.moorage.wire.ExecutorMessages;
import io.moorage.wire.Message;
import io.moorage.wire.ResourceMessages;
import io.moorage.wire.StatusMessages;
import io.moorage.wire.scheduler.FrameworkMessages;
import java.util.Locale;
import java.util.Optional;

/** Converts the events of one executor to {@code executor.Event} messages. */
record EventWriter(HeldExecutor executor, AgentInfo agent) {
    static final Message HEARTBEAT =
            newMessage("executor.Event").set("type", "HEARTBEAT").build();

    Message write(ExecutorEvent event) {
        var frameworkId = executor.key().frameworkId();
        var framework = executor.terms().framework().orElseThrow();
        var form = new ResourceMessages.Form(
                executor.terms().role(), framework.capabilities().contains(FrameworkCapability.RESERVATION_REFINEMENT));
        return switch (event) {
            case ExecutorEvent.Subscribed subscribed ->
                event(
                        "subscribed",
                        newMessage("executor.Event.Subscribed")
                                .set("executor_info", ExecutorMessages.write(frameworkId, executor.info(), form))
                                .set("framework_info", FrameworkMessages.write(frameworkId, framework))
                                .set(
                                        "agent_info",
                                        AgentMessages.info(
                                                Optional.of(executor.container()
                                                        .task()
                                                        .agentId()),
                                                agent))
                                .set("container_id", StatusMessages.id("ContainerID", executor.containerId())));
            case ExecutorEvent.Launch launch ->
                event(
                        "launch",
                        newMessage("executor.Event.Launch")
                                .set("task", TaskDescription.forExecutor(frameworkId, launch.task(), form)));
            case ExecutorEvent.LaunchGroup group ->
                event(
                        "launch_group",
                        newMessage("executor.Event.LaunchGroup")
                                .set(
                                        "task_group",
                                        newMessage("TaskGroupInfo")
                                                .set(
                                                        "tasks",
                                                        group.tasks().stream()
                                                                .map(task -> TaskDescription.forExecutor(
                                                                        frameworkId, task, form))
                                                                .toList())
                                                .build()));
            case ExecutorEvent.Kill kill ->
                event(
                        "kill",
                        newMessage("executor.Event.Kill")
                                .set("task_id", StatusMessages.id("TaskID", kill.taskId()))
                                .set("kill_policy", kill.gracePeriod().map(TaskDescription::killPolicy)));
            case ExecutorEvent.Acknowledged done ->
                event(
                        "acknowledged",
                        newMessage("executor.Event.Acknowledged")
                                .set("task_id", StatusMessages.id("TaskID", done.taskId()))
                                .set("uuid", StatusMessages.uuid(done.uuid())));
            case ExecutorEvent.Message message ->
                event("message", newMessage("executor.Event.Message").set("data", message.data()));
            case ExecutorEvent.Rejected rejected ->
                event("error", newMessage("executor.Event.Error").set("message", rejected.message()));
            case ExecutorEvent.Shutdown shutdown ->
                newMessage("executor.Event").set("type", "SHUTDOWN").build();
        };
    }

    private static Message event(String member, Message.Builder content) {
        return newMessage("executor.Event")
                .set("type", member.toUpperCase(Locale.ROOT))
                .set(member, content.build())
                .build();
    }
}

package io.moorage.engine.command.tasks;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskId;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskMailbox;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.task.CutOffStop;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.Capabilities;
import io.moorage.link.RunningExecutor;
import io.moorage.link.ToAgent;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Tracks the executors that agents report, and relays messages between them and their schedulers. */
public final class ExecutorHandler {
    private ExecutorHandler() {}

    /** Adopts the executors of a registering agent, and reports those that exited while it was disconnected. */
    public static void registered(View view, Result.Draft draft, AgentId agentId, List<RunningExecutor> executors) {
        executors.forEach(executor -> draft.change(new LiveChange.ExecutorAdded(agentId, executor)));
        var listed = executors.stream().map(RunningExecutor::key).collect(Collectors.toSet());
        view.agent(agentId).stream()
                .flatMap(agent -> agent.executors().keySet().stream())
                .filter(key -> !listed.contains(key))
                .forEach(key -> Outbox.send(
                        view,
                        draft,
                        key.frameworkId(),
                        new SchedulerEvent.ExecutorExited(agentId, key.executorId(), new ExitStatus.Unknown())));
    }

    public static Result.Outcome exited(View view, Command.ExecutorExited command) {
        var draft = new Result.Draft();
        var key = command.executor();
        if (runs(view.agent(command.agentId(), command.session()), key)) {
            draft.change(new LiveChange.ExecutorRemoved(command.agentId(), key));
            Outbox.send(
                    view,
                    draft,
                    key.frameworkId(),
                    new SchedulerEvent.ExecutorExited(command.agentId(), key.executorId(), command.exit()));
        }
        return draft.build();
    }

    public static Result.Outcome message(View view, Command.ExecutorMessage command) {
        var draft = new Result.Draft();
        var key = command.executor();
        if (takesMessages(view.agent(command.agentId(), command.session()), key)) {
            Outbox.send(
                    view,
                    draft,
                    key.frameworkId(),
                    new SchedulerEvent.ExecutorMessage(command.agentId(), key.executorId(), command.data()));
        }
        return draft.build();
    }

    /** Sends a scheduler's call to the executor's agent. As in Mesos, a call that cannot be delivered is dropped. */
    public static Result.Outcome forward(
            View view, AgentId agentId, ExecutorKey key, Function<ExecutorKey, ToAgent> message) {
        var agent = view.agent(agentId).filter(LiveAgent::connected);
        return takesMessages(agent, key)
                ? new Result.Draft()
                        .effect(new Effect.SendToAgent(agent.orElseThrow().session(), message.apply(key)))
                        .build()
                : Result.Outcome.NOTHING;
    }

    /** Forwards a framework's message. A {@link CutOffStop} is for the agent, so the task needs no executor or mailbox. */
    public static Result.Outcome message(View view, AgentId agentId, ExecutorKey key, Blob data) {
        var message = new ToAgent.MessageExecutor(key, data);
        return view.agent(agentId)
                .filter(agent -> agent.connected()
                        && agent.info().capabilities().contains(Capabilities.WITNESSES)
                        && CutOffStop.fromMessage(data).isPresent())
                .map(agent -> new Result.Draft()
                        .effect(new Effect.SendToAgent(agent.session(), message))
                        .build())
                .orElseGet(() -> forward(view, agentId, key, any -> message));
    }

    private static boolean takesMessages(Optional<LiveAgent> agent, ExecutorKey key) {
        return runs(agent, key)
                || agent.map(live -> live.tasks()
                                .get(new TaskKey(
                                        key.frameworkId(),
                                        new TaskId(key.executorId().value()))))
                        .filter(task -> TaskMailbox.isRequestedBy(task.info()))
                        .isPresent();
    }

    private static boolean runs(Optional<LiveAgent> agent, ExecutorKey key) {
        return agent.filter(live -> live.executors().containsKey(key)).isPresent();
    }
}

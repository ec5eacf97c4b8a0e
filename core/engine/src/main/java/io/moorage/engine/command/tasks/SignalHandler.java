package io.moorage.engine.command.tasks;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.TaskState;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ToAgent;

/** Forwards a signal to a task's agent. Unlike a kill it is not stored, so it is never repeated. */
public final class SignalHandler {
    private SignalHandler() {}

    public static Result handle(View view, Command.SignalTask command) {
        var task = view.task(command.task())
                .filter(live -> live.latest() == TaskState.TASK_RUNNING || live.latest() == TaskState.TASK_KILLING);
        if (task.isEmpty()) {
            return view.task(command.task()).isEmpty() && !view.live().awaited().isEmpty()
                    ? reject(command, RefusalCode.CAPACITY_QUEUE_FULL, "agents are still reconnecting")
                    : reject(command, RefusalCode.CALLER_NOT_FOUND, "it is not running");
        }
        if (task.get().info().executor().filter(ExecutorInfo::custom).isPresent()) {
            return reject(
                    command, RefusalCode.CALLER_INVALID, "it runs in a custom executor and has no process of its own");
        }
        var agentId = task.get().agentId();
        var host = view.agent(agentId).map(known -> known.info().hostname()).orElse(agentId.value());
        var agent = view.agent(agentId).filter(LiveAgent::connected);
        if (agent.isEmpty()) {
            return reject(command, RefusalCode.CAPACITY_QUEUE_FULL, "agent '%s' is disconnected".formatted(host));
        }
        var message = new ToAgent.SignalTask(command.task(), command.signal());
        return new Result.Draft()
                .effect(new Effect.SendToAgent(agent.get().session(), message))
                .build();
    }

    private static Result reject(Command.SignalTask command, RefusalCode code, String cause) {
        return new Result.Refusal(
                code,
                "Cannot signal task '%s': %s.".formatted(command.task().taskId().value(), cause));
    }
}

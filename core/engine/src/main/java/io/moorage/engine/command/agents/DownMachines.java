package io.moorage.engine.command.agents;

import io.moorage.api.AgentId;
import io.moorage.api.DrainConfig;
import io.moorage.api.MachineId;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskKey;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.engine.change.DurableChange.AgentTakenDown;
import io.moorage.engine.change.DurableChange.ClusterResourcesHeld;
import io.moorage.engine.command.Command.RegisterAgent;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.agents.Departures.Farewell;
import io.moorage.engine.command.tasks.LostTasks;
import io.moorage.engine.effect.Effect.CloseAgentLink;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sends agents away whose machine is down. They hear that they are to end their tasks, which they keep on disk, and try again: once the
 * machine is up they are taken back, but not before the tasks have ended that were told to be over, and the agent knows that nothing more
 * is to be said of them.
 */
public final class DownMachines {
    /** Who was not told of the end of a task hears from its agent that it is gone. */
    private static final DrainConfig GONE = new DrainConfig(Optional.empty(), true);

    private DownMachines() {}

    /** Refuses the agent if it is not to be admitted now. */
    static Optional<Result> refusal(View view, RegisterAgent command, Instant now) {
        var register = command.register();
        var known = register.agentId().flatMap(view.decided()::agent);
        var machine = view.decided().maintenance().downMachineOf(register.info());
        if (machine.isPresent()) {
            var draft = new Result.Draft();
            var told = known.map(agent -> agent.standing() == Standing.DOWN
                            ? agent.told()
                            : takeDown(view, draft, agent.id(), machine.get(), now))
                    .orElse(List.of());
            known.ifPresent(agent -> releaseIfIdle(view, draft, agent.id(), register));
            return Optional.of(refuse(draft, command.session(), sentence(machine.get()), told));
        }
        return known.filter(agent -> agent.standing() == Standing.DOWN && hasUnfinished(agent, register))
                .map(agent -> refuse(new Result.Draft(), command.session(), unfinished(agent), agent.told()));
    }

    /**
     * What an agent that is known and not gone had is over, whether it is here or not; it may come back without any task.
     *
     * @return the tasks of which frameworks are told so
     */
    public static List<TaskKey> takeDown(View view, Result.Draft draft, AgentId id, MachineId machine, Instant now) {
        var sentence = sentence(machine);
        var told = view.agent(id).map(agent -> LostTasks.told(view, agent)).orElse(List.of());
        var farewell = new Farewell(
                orders(sentence, told),
                sentence,
                "An operator took machine '%s' down.".formatted(machine),
                StatusReason.AGENT_REMOVED,
                AgentFate.UNREACHABLE);
        draft.change(new AgentTakenDown(id, now, told));
        Departures.leave(view, draft, id, farewell, now);
        return told;
    }

    /** An agent that was taken down keeps its cluster resources until it reports that nothing runs there. */
    private static void releaseIfIdle(View view, Result.Draft draft, AgentId id, ToMaster.Register register) {
        if (MarkAgentGoneHandler.holdsClusterResources(view, id)
                && register.executors().isEmpty()
                && register.tasks().stream().allMatch(task -> task.state().terminal())) {
            draft.change(new ClusterResourcesHeld(id, Resources.NONE));
        }
    }

    private static boolean hasUnfinished(AdmittedAgent agent, ToMaster.Register register) {
        var told = Set.copyOf(agent.told());
        return !register.executors().isEmpty()
                || register.tasks().stream()
                        .anyMatch(task -> !task.state().terminal()
                                || told.contains(new TaskKey(
                                        task.frameworkId(), task.task().taskId())));
    }

    private static Result refuse(Result.Draft draft, long session, String sentence, List<TaskKey> told) {
        orders(sentence, told).forEach(order -> draft.effect(new SendToAgent(session, order)));
        return draft.effect(new CloseAgentLink(session, sentence))
                .effect(new Note(sentence))
                .build();
    }

    private static List<ToAgent> orders(String sentence, List<TaskKey> told) {
        return List.of(new ToAgent.Drain(Optional.of(GONE), told), new ToAgent.Refused(sentence, false));
    }

    private static String sentence(MachineId machine) {
        return "Machine '%s' is down for maintenance, so its agents must kill their tasks and wait. Bring the machine up to let them register again."
                .formatted(machine);
    }

    private static String unfinished(AdmittedAgent agent) {
        return "Agent '%s' can register again once it has killed the tasks that were reported as terminated when its machine was taken down."
                .formatted(agent.id().value());
    }
}

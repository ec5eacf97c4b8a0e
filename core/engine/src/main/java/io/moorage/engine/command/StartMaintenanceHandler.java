package io.moorage.engine.command;

import io.moorage.api.AgentId;
import io.moorage.api.MachineId;
import io.moorage.api.MachineMode;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskKey;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.engine.change.DurableChange.AgentTakenDown;
import io.moorage.engine.change.DurableChange.MachinesTakenDown;
import io.moorage.engine.command.Command.StartMaintenance;
import io.moorage.engine.command.Departures.Farewell;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.state.AdmittedAgent.Standing;
import io.moorage.engine.state.LiveAgent;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes machines down for which maintenance is planned: no agent of them is admitted until they are brought up, and those that were are
 * taken down one after the other, because the last of those that are awaited settles what waits for all. An agent keeps its id, its reservations and its volumes.
 */
final class StartMaintenanceHandler implements Handler<StartMaintenance> {
    @Override
    public Result handle(View view, StartMaintenance command, Instant now) {
        var maintenance = view.decided().maintenance();
        var unplanned = command.machines().stream()
                .filter(machine -> maintenance.mode(machine) == MachineMode.UP)
                .findFirst();
        if (unplanned.isPresent()) {
            return new Result.Refusal(
                    RefusalCode.CALLER_INVALID,
                    "Cannot take machine '%s' down: it is not scheduled for maintenance. Add it to the schedule first, using the same hostname and IP."
                            .formatted(unplanned.get()));
        }
        var newly = command.machines().stream()
                .distinct()
                .filter(machine -> maintenance.mode(machine) == MachineMode.DRAINING)
                .toList();
        if (newly.isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        draft.change(new MachinesTakenDown(newly));
        newly.forEach(machine -> draft.effect(new Note("An operator took machine '%s' down.".formatted(machine))));
        return draft.build();
    }

    /** The agents of these machines, which are down now; of those that are away only the hostname is known. */
    static Map<AgentId, MachineId> agentsOf(View view, List<MachineId> machines) {
        var maintenance = view.decided().maintenance();
        var agents = new LinkedHashMap<AgentId, MachineId>();
        for (var agent : view.decided().agents().values()) {
            var standing = agent.standing();
            if (standing == Standing.GONE || standing == Standing.DOWN) {
                continue;
            }
            var here = view.agent(agent.id()).map(LiveAgent::info);
            var machine = here.isPresent()
                    ? here.flatMap(maintenance::downMachineOf).filter(machines::contains)
                    : Optional.of(MachineId.named(agent.hostname()))
                            .filter(machines::contains)
                            .filter(maintenance.down()::contains);
            machine.ifPresent(found -> agents.put(agent.id(), found));
        }
        return agents;
    }

    /**
     * What an agent that is known and not gone had is over, whether it is here or not; it may come back without any task.
     *
     * @return the tasks of which frameworks are told so
     */
    static List<TaskKey> takeDown(View view, Result.Draft draft, AgentId id, MachineId machine, Instant now) {
        var sentence = DownMachines.sentence(machine);
        var told = view.agent(id).map(agent -> LostTasks.told(view, agent)).orElse(List.of());
        var farewell = new Farewell(
                DownMachines.orders(sentence, told),
                sentence,
                "An operator took machine '%s' down.".formatted(machine),
                StatusReason.AGENT_REMOVED,
                AgentFate.UNREACHABLE);
        draft.change(new AgentTakenDown(id, now, told));
        Departures.leave(view, draft, id, farewell, now);
        return told;
    }
}

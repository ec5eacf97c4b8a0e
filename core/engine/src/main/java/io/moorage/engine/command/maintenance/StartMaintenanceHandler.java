package io.moorage.engine.command.maintenance;

import io.moorage.api.AgentId;
import io.moorage.api.MachineId;
import io.moorage.api.MachineMode;
import io.moorage.engine.change.DurableChange.MachinesTakenDown;
import io.moorage.engine.command.Command.StartMaintenance;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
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
public final class StartMaintenanceHandler implements Handler<StartMaintenance> {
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
    public static Map<AgentId, MachineId> agentsOf(View view, List<MachineId> machines) {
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
}

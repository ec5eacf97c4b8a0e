package io.moorage.engine.command.maintenance;

import io.moorage.api.MachineId;
import io.moorage.api.MaintenanceSchedule;
import io.moorage.api.MaintenanceWindow;
import io.moorage.engine.change.DurableChange.MaintenanceScheduled;
import io.moorage.engine.change.OfferEnd.Cause;
import io.moorage.engine.command.Command.UpdateMaintenanceSchedule;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Puts a schedule in the place of the one before, as Mesos does. Offers of agents whose window changes are rescinded: those that follow
 * tell of it.
 */
public final class UpdateMaintenanceScheduleHandler implements Handler<UpdateMaintenanceSchedule> {
    @Override
    public Result handle(View view, UpdateMaintenanceSchedule command, Instant now) {
        var before = view.decided().maintenance();
        var schedule = command.schedule();
        if (before.schedule().equals(schedule)) {
            return Result.Outcome.NOTHING;
        }
        var missing = before.down().stream()
                .filter(machine -> !names(schedule).contains(machine))
                .findFirst();
        if (missing.isPresent()) {
            return new Result.Refusal(
                    RefusalCode.CALLER_INVALID,
                    "Cannot remove machine '%s' from the schedule: it is down. Bring it up instead, which also removes it from the schedule."
                            .formatted(missing.get()));
        }
        var moved = before.movedBy(schedule);
        var draft = new Result.Draft();
        draft.change(new MaintenanceScheduled(schedule));
        view.agents().stream()
                .filter(agent -> moved.test(agent.info()))
                .forEach(agent -> Rescinds.offersOf(view, draft, agent, Cause.MAINTENANCE));
        return draft.effect(new Note("An operator updated the maintenance schedule (machines: %d)."
                        .formatted(names(schedule).size())))
                .build();
    }

    private static Set<MachineId> names(MaintenanceSchedule schedule) {
        return schedule.windows().stream()
                .map(MaintenanceWindow::machines)
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }
}

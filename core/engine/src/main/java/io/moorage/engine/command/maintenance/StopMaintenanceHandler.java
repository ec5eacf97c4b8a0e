package io.moorage.engine.command.maintenance;

import io.moorage.api.MachineMode;
import io.moorage.engine.change.DurableChange.MachinesBroughtUp;
import io.moorage.engine.command.Command.StopMaintenance;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.RefusalCode;
import java.time.Instant;

/** Ends the maintenance of machines that are down: they leave the schedule, and their agents may come back. */
public final class StopMaintenanceHandler implements Handler<StopMaintenance> {
    @Override
    public Result handle(View view, StopMaintenance command, Instant now) {
        var maintenance = view.decided().maintenance();
        var notDown = command.machines().stream()
                .filter(machine -> maintenance.mode(machine) != MachineMode.DOWN)
                .findFirst();
        if (notDown.isPresent()) {
            return new Result.Refusal(
                    RefusalCode.CALLER_INVALID,
                    "Cannot bring machine '%s' up: it is not down. Check the maintenance status to see which machines are down."
                            .formatted(notDown.get()));
        }
        if (command.machines().isEmpty()) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        draft.change(new MachinesBroughtUp(command.machines()));
        command.machines()
                .forEach(machine -> draft.effect(new Note("An operator brought machine '%s' up.".formatted(machine))));
        return draft.build();
    }
}

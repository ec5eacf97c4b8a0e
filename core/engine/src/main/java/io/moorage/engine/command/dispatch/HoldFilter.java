package io.moorage.engine.command.dispatch;

import io.moorage.engine.command.Command;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.RefusalCode;
import io.moorage.engine.effect.Ticket;
import io.moorage.engine.state.RestoreHold;
import io.moorage.link.ToAgent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps a restored cluster from killing tasks and deleting data until the restore is confirmed. */
final class HoldFilter {
    private static final int SHUTDOWNS_MAX = 100_000;

    /** Unlike kills and teardowns, executor shutdowns are best effort and leave no record in the state. */
    private final Set<Effect> executorShutdowns = new LinkedHashSet<>();

    /** Returns the outcome that replaces a destructive command; empty for any other command. */
    static Optional<Result.Outcome> rejection(Command command) {
        Optional<Effect> effect = switch (command) {
            case Command.EndFramework c -> reject(c.ticket());
            case Command.TearDownFramework c -> reject(c.ticket());
            case Command.RemoveSecret c -> reject(c.ticket());
            case Command.SignalTask c -> reject(c.ticket());
            case Command.DrainAgent c -> reject(c.ticket());
            case Command.MarkAgentGone c -> reject(c.ticket());
            case Command.ConvertResources c -> reject(c.ticket());
            case Command.StartMaintenance c -> reject(c.ticket());
            case Command.RemovePlugin c -> Optional.of(new Effect.Note(RestoreHold.MESSAGE));
            default -> Optional.empty();
        };
        return effect.map(only -> new Result.Draft().effect(only).build());
    }

    private static Optional<Effect> reject(Ticket ticket) {
        return Optional.of(new Effect.Refuse(ticket, RefusalCode.OPERATOR_RESTORE_HOLD, RestoreHold.MESSAGE));
    }

    /** Returns parts that store kill intents but do not send them. */
    Handlers.Parts filter(Handlers.Parts parts) {
        return new Handlers.Parts() {
            @Override
            public View view() {
                return parts.view();
            }

            @Override
            public void accept(Result.Outcome outcome) {
                parts.accept(view().decided().held() ? withoutKills(outcome) : outcome);
            }
        };
    }

    private Result.Outcome withoutKills(Result.Outcome outcome) {
        var allowed = new ArrayList<Effect>();
        for (var effect : outcome.effects()) {
            if (!(effect instanceof Effect.SendToAgent send) || !kills(send.message())) {
                allowed.add(effect);
            } else if (send.message() instanceof ToAgent.ShutdownExecutor && executorShutdowns.size() < SHUTDOWNS_MAX) {
                executorShutdowns.add(effect);
            }
        }
        return new Result.Outcome(outcome.changes(), allowed);
    }

    private static boolean kills(ToAgent message) {
        return message instanceof ToAgent.Kill
                || message instanceof ToAgent.ShutdownFramework
                || message instanceof ToAgent.ShutdownExecutor;
    }

    /** Returns the executor shutdowns that were withheld. */
    Result.Outcome release() {
        var outcome = new Result.Outcome(List.of(), List.copyOf(executorShutdowns));
        executorShutdowns.clear();
        return outcome;
    }
}

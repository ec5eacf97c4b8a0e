package io.moorage.engine.command.frameworks;

import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.engine.change.DurableChange.FrameworkSubscribed;
import io.moorage.engine.change.LiveChange.FrameworkConnected;
import io.moorage.engine.change.LiveChange.RolesSuppressed;
import io.moorage.engine.command.Command.SubscribeFramework;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Rescinds;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.command.tasks.OperationStatuses;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.rule.LegalConstraints;
import io.moorage.engine.state.DecidedFramework;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;

/**
 * Subscribes a framework over a stream of its own. The newest stream speaks for it; the one before hears that it was taken over.
 * An id that is not known is taken as it is, as Mesos does for a framework that outlived its master.
 */
public final class SubscribeFrameworkHandler implements Handler<SubscribeFramework> {
    /** Frameworks without a plugin that are not over, connected or not: each is kept in the registry until its time to return is over. */
    static final int FRAMEWORKS_MAX = 1_000;

    @Override
    public Result handle(View view, SubscribeFramework command, Instant now) {
        var fresh = Frameworks.freshId(view);
        var problem = problem(view, command);
        var draft = new Result.Draft();
        if (problem.isPresent()) {
            // The id that was asked for may be somebody else's, who is not to hear of it.
            return draft.effect(
                            new SendToFramework(fresh, command.incarnation(), new SchedulerEvent.Error(problem.get())))
                    .build();
        }
        var id = command.frameworkId().orElse(fresh);
        Outbox.send(view, draft, id, new SchedulerEvent.Error("Framework failed over"));
        draft.change(new FrameworkSubscribed(id, command.info(), Optional.empty()));
        Rescinds.silently(view, draft, id);
        draft.change(new FrameworkConnected(id, command.info(), command.incarnation()));
        if (!command.suppressed().isEmpty()) {
            draft.change(new RolesSuppressed(id, command.suppressed()));
        }
        draft.effect(new SendToFramework(id, command.incarnation(), new SchedulerEvent.Subscribed(id)));
        OperationStatuses.unacknowledged(view, id)
                .forEach(update -> draft.effect(new SendToFramework(id, command.incarnation(), update)));
        Frameworks.hearUpdates(view, draft, id);
        return draft.build();
    }

    private static Optional<String> problem(View view, SubscribeFramework command) {
        var known = command.frameworkId().flatMap(view.decided()::framework);
        if (known.flatMap(DecidedFramework::tornDownAt).isPresent()) {
            return Optional.of("Framework has been removed");
        }
        var plugin = known.flatMap(DecidedFramework::plugin);
        if (plugin.isPresent()) {
            return Optional.of(
                    "Framework '%s' belongs to plugin '%s'. Subscribe without an ID, or with your own framework ID."
                            .formatted(known.get().id().value(), plugin.get().value()));
        }
        var owner = known.flatMap(framework -> framework.info().principal());
        if (owner.isPresent() && !owner.equals(command.info().principal())) {
            return Optional.of(
                    "Framework '%s' belongs to another principal. Subscribe without an ID, or as the original principal."
                            .formatted(known.get().id().value()));
        }
        if (known.isEmpty() && isFull(view, command.info().principal())) {
            return Optional.of(
                    "The limit of %d frameworks has been reached. Tear down an abandoned framework, or subscribe with its ID."
                            .formatted(FRAMEWORKS_MAX));
        }
        return LegalConstraints.problem(command.info());
    }

    private static boolean isFull(View view, Optional<String> principal) {
        var owners = view.decided().frameworks().values().stream()
                .filter(framework ->
                        framework.plugin().isEmpty() && framework.tornDownAt().isEmpty())
                .map(framework -> framework.info().principal())
                .toList();
        return !new SharedLimit(FRAMEWORKS_MAX, "frameworks")
                .admits(owners.size(), 1, () -> Collections.frequency(owners, principal));
    }
}

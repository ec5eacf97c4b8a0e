package io.moorage.engine.turn;

import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.Role;
import io.moorage.api.StatusReason;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Accept;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerCall.Revive;
import io.moorage.api.scheduler.SchedulerCall.Suppress;
import io.moorage.api.scheduler.SchedulerEvent.Rescind;
import io.moorage.api.scheduler.SchedulerEvent.Update;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.change.LiveChange.FrameworkRemoved;
import io.moorage.engine.change.LiveChange.OfferEnded;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.OffersShared;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.scheduler.DeclineHandler;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Effect.SendToFramework;
import io.moorage.engine.explain.Decision;
import io.moorage.engine.explain.Decision.Kind;
import io.moorage.engine.explain.RecentDecisions;
import io.moorage.engine.state.ClusterState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Notes what a turn decided about the offers of frameworks: one note of a large cycle and of each call, never of each offer. */
final class DecisionNotes {
    private final RecentDecisions recent;

    DecisionNotes(RecentDecisions recent) {
        this.recent = recent;
    }

    void note(ClusterState state, Command command, List<Change> changes, List<Effect> effects, Instant now) {
        switch (command) {
            case Command.MakeOffers cycle -> changes.forEach(change -> cycle(state, change, now));
            case Command.PlanMade made -> changes.forEach(change -> cycle(state, change, now));
            case Command.PluginBatch batch -> {
                state.decided()
                        .plugin(batch.pluginId())
                        .frameworkId()
                        .flatMap(state.live()::framework)
                        .filter(framework -> framework.incarnation().equals(Optional.of(batch.incarnation())))
                        .ifPresent(framework -> batch.batch().calls().forEach(call -> call(framework.id(), call, now)));
                effects(changes, effects, now);
            }
            case Command.FrameworkBatch batch -> {
                state.live()
                        .framework(batch.frameworkId())
                        .filter(framework -> framework.incarnation().equals(Optional.of(batch.incarnation())))
                        .ifPresent(framework -> batch.batch().calls().forEach(call -> call(framework.id(), call, now)));
                effects(changes, effects, now);
            }
            case Command.Share share ->
                changes.forEach(change -> {
                    cycle(state, change, now);
                    preempted(change, now);
                });
            case Command.Preempt preempt -> changes.forEach(change -> preempted(change, now));
            default -> effects(changes, effects, now);
        }
        changes.forEach(this::forgetRemoved);
    }

    private void cycle(ClusterState state, Change change, Instant now) {
        if (change instanceof OffersMade made) {
            recent.cycle(made);
        } else if (change instanceof OffersShared shared) {
            var first = state.live().offers().find(shared.numbers().getFirst()).orElseThrow();
            var sharer = shared.sharer();
            recent.add(
                    sharer.frameworkId(),
                    new Decision(
                            now,
                            Kind.SHARED,
                            shared.numbers().size(),
                            sharer.role().value(),
                            first.agentId().value()));
        }
    }

    /** Of those whose task it is; for whom it is has a note of its own. */
    private void preempted(Change change, Instant now) {
        if (change instanceof KillIntended kill) {
            kill.preemption().ifPresent(why -> {
                var sentence = RecentDecisions.cut(why.sentence());
                recent.add(kill.task().frameworkId(), new Decision(now, Kind.PREEMPTED, 1, "", sentence));
            });
        }
    }

    private void call(FrameworkId framework, SchedulerCall call, Instant now) {
        if (call instanceof Decline decline) {
            long refuse = DeclineHandler.refuse(decline.filters()).toMillis();
            recent.add(
                    framework,
                    new Decision(now, Kind.DECLINED, decline.offerIds().size(), "", refuse + " ms", refuse));
        } else if (call instanceof Accept accept) {
            int tasks = 0;
            for (var operation : accept.operations()) {
                tasks += operation.tasks().size();
            }
            var what = tasks == 0 ? "operations" : tasks == 1 ? "1 task" : tasks + " tasks";
            long refuse = accept.filters().refuse().toMillis();
            var rest = refuse > 0 ? ", unused resources filtered for %d ms".formatted(refuse) : "";
            recent.add(
                    framework,
                    new Decision(now, Kind.ACCEPTED, accept.offerIds().size(), "", what + rest, refuse));
        } else if (call instanceof Suppress suppress) {
            recent.add(framework, new Decision(now, Kind.SUPPRESSED, 1, "", names(suppress.roles())));
        } else if (call instanceof Revive revive) {
            recent.add(framework, new Decision(now, Kind.REVIVED, 1, "", names(revive.roles())));
        }
    }

    private static String names(Set<Role> roles) {
        return roles.isEmpty()
                ? "all"
                : RecentDecisions.cut(
                        roles.stream().map(Role::value).sorted().collect(Collectors.joining("', '", "'", "'")));
    }

    private void effects(List<Change> changes, List<Effect> effects, Instant now) {
        var ends = ends(changes);
        for (var effect : effects) {
            if (!(effect instanceof SendToFramework told)) {
                continue;
            }
            if (told.event() instanceof Rescind rescind) {
                var why = ends.getOrDefault(rescind.offerId(), "the framework changed its offer requirements");
                recent.add(told.frameworkId(), new Decision(now, Kind.RESCINDED, 1, "", why));
            } else if (told.event() instanceof Update update) {
                var reason = update.status().reason();
                if (reason.filter(DecisionNotes::refused).isPresent()) {
                    var sentence = RecentDecisions.cut(update.status().message());
                    recent.add(told.frameworkId(), new Decision(now, Kind.REFUSED, 1, "", sentence));
                }
            }
        }
    }

    private static Map<OfferId, String> ends(List<Change> changes) {
        var ends = new HashMap<OfferId, String>();
        for (var change : changes) {
            if (change instanceof OfferEnded ended) {
                ended.end()
                        .ifPresent(end -> ends.put(ended.offerId(), end.cause().sentence()));
            }
        }
        return ends;
    }

    private static boolean refused(StatusReason reason) {
        return reason == StatusReason.INVALID_OFFERS || reason == StatusReason.TASK_INVALID;
    }

    private void forgetRemoved(Change change) {
        if (change instanceof FrameworkRemoved removed) {
            recent.forget(removed.frameworkId());
        }
    }
}

package io.moorage.engine.offer;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.Preemption;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Kills revocable tasks of the roles that exceed their limit, because regular work started or the limit was lowered. */
final class LimitEvictions {
    private LimitEvictions() {}

    /** @param excess by how much each role's tasks exceed its limit */
    static void evict(View view, Result.Draft draft, SortedMap<Role, Resources> excess) {
        if (excess.isEmpty()) {
            return;
        }
        var leaving = new HashSet<>(view.decided().killIntents().keySet());
        var tasks = view.agents().stream()
                .filter(agent -> agent.used().anyRevocable())
                .flatMap(agent -> agent.tasks().values().stream())
                .filter(task -> countsTowardsLimit(view, task))
                .sorted(Comparator.comparing(LimitEvictions::runningSince)
                        .reversed()
                        .thenComparing(task -> task.key().taskId().value()))
                .toList();
        // Children first: their victims also help their ancestors.
        excess.reversed().forEach((role, amounts) -> {
            var own = tasks.stream().filter(task -> task.role().within(role)).toList();
            var rest = amounts;
            for (var task : own) {
                rest = leaving.contains(task.key()) ? rest.minusUpTo(revocable(task)) : rest;
            }
            var staying =
                    own.stream().filter(task -> !leaving.contains(task.key())).toList();
            for (var task : victims(staying, rest)) {
                leaving.add(task.key());
                kill(view, draft, task, role);
            }
        });
    }

    /** Returns the youngest tasks that free the needed amounts, or as much of them as possible. None can be spared. */
    private static List<LiveTask> victims(List<LiveTask> youngestFirst, Resources needed) {
        var freed = Resources.sum(
                youngestFirst.stream().map(LimitEvictions::revocable).toList());
        var possible = needed.intersect(freed);
        var victims = new ArrayList<LiveTask>();
        for (var task : youngestFirst.reversed()) {
            var without = freed.minusUpTo(revocable(task));
            if (without.contains(possible)) {
                freed = without;
            } else {
                victims.add(task);
            }
        }
        return victims;
    }

    private static boolean countsTowardsLimit(View view, LiveTask task) {
        return !task.latest().terminal()
                && task.info().resources().anyRevocable()
                && view.live()
                        .framework(task.key().frameworkId())
                        .filter(framework ->
                                framework.info().offerTerms(task.role()).takesIdle())
                        .isPresent();
    }

    private static Instant runningSince(LiveTask task) {
        return task.runningSince().orElse(Instant.MAX);
    }

    private static Resources revocable(LiveTask task) {
        return task.info().resources().revocable().scalars();
    }

    private static void kill(View view, Result.Draft draft, LiveTask task, Role role) {
        var key = task.key();
        var cause = new Preemption(role, "Evicted because the role needs the room under its quota limit.");
        draft.change(
                new DurableChange.KillIntended(key, Optional.of(task.agentId()), Optional.empty(), Optional.of(cause)));
        view.agent(task.agentId())
                .filter(LiveAgent::connected)
                .ifPresent(agent -> draft.effect(new Effect.SendToAgent(
                        agent.session(), new ToAgent.Kill(key.frameworkId(), key.taskId(), Optional.empty()))));
    }
}

package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.Preemption;
import io.moorage.engine.command.Result;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Hold;
import io.moorage.engine.sharing.status.NextStep;
import io.moorage.engine.sharing.status.Remedy;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ToAgent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of one pass of the {@link Planner}. Nothing in it takes effect until {@link PlannerState#apply} and the engine carry it
 * out, so a plan can also be computed and discarded.
 */
final class Plan {
    /** Direct offers, the offers that they rescind, and kills. */
    final Result.Draft draft = new Result.Draft();

    /** Every demand that the pass has considered, with its new history and the units that remain. */
    final List<Work> works = new ArrayList<>();

    final ClaimantDelays delays;
    RevocableState revocable;
    final List<MadeOffers> offers = new ArrayList<>();

    /** The elastic tasks to ask for on behalf of each unit, with the time at which each can be preempted instead. */
    final List<Map<LiveTask, Instant>> releases = new ArrayList<>();

    /** The elastic tasks that are asked to stop if they have no work. */
    final List<LiveTask> idleReleases = new ArrayList<>();

    final Map<DemandKey, NextStep> due = new HashMap<>();
    final List<Hold> holds = new ArrayList<>();
    final Map<DemandKey, Remedy> remedies = new HashMap<>();
    final Map<Waiting, Waiting.Claim> claims = new HashMap<>();
    /** Roles that get no ordinary offers, with the time by which backfilled work in them must end. */
    final Map<Role, Instant> paused = new HashMap<>();

    private final Instant now;
    private Instant wakeAt = Instant.MAX;

    int heldOffers;
    int backfillOffers;
    int preempted;

    /** The direct offers for one demand, one for each row. */
    record MadeOffers(Work work, List<OfferId> ids, List<DirectOffers.Row> rows, boolean stoppedTasks) {}

    Plan(PlannerState state, Instant now) {
        delays = state.delays.next(now);
        revocable = state.revocable;
        this.now = now;
    }

    void preempt(Running victim, Preemption cause) {
        var key = victim.task.key();
        var agent = victim.space.agent;
        draft.change(new DurableChange.KillIntended(key, Optional.of(agent.id()), Optional.empty(), Optional.of(cause)))
                .effect(new Effect.SendToAgent(
                        agent.session(), new ToAgent.Kill(key.frameworkId(), key.taskId(), Optional.empty())));
        preempted++;
    }

    /** Returns whether the time has come. If not, there will be a pass at that time. */
    boolean reached(Instant time) {
        if (time.isAfter(now)) {
            wakeAt(time);
        }
        return !time.isAfter(now);
    }

    void wakeAt(Instant time) {
        wakeAt = Times.earlier(wakeAt, time);
    }

    Instant wakeAt() {
        return wakeAt;
    }

    void pause(Role role, Instant gapEnd) {
        paused.merge(role, gapEnd, Times::earlier);
    }

    /** Returns whether the work would take quota that an earlier demand is waiting for. */
    boolean isPaused(Work work) {
        return !paused.isEmpty()
                && paused.entrySet().stream()
                        .anyMatch(entry ->
                                work.role().within(entry.getKey()) && work.end().isAfter(entry.getValue()));
    }

    boolean getsNoOrdinaryOffers(Role role) {
        return !paused.isEmpty() && paused.keySet().stream().anyMatch(role::within);
    }

    void note(Waiting waiting, Remedy.Kind kind) {
        remedies.putIfAbsent(waiting.key, Remedy.of(kind));
    }

    void hold(Work work, AgentSpace space, Resources resources, List<TaskKey> awaited) {
        holds.add(new Hold(
                space.agent.id(),
                work.claimant.frameworkId(),
                work.role(),
                work.waiting.key.id(),
                false,
                work.withheld(space, resources),
                awaited));
    }

    /** Holds everything that the placed units need, until the stopping tasks have gone. */
    void holdWhileStopping(Work work, List<Placement> placements, Remedy.Kind kind, boolean stoppedTasks) {
        var amounts = new LinkedHashMap<AgentSpace, Resources>();
        placements.forEach(placement -> placement
                .parts()
                .forEach((space, part) -> amounts.merge(space, work.resources(part), Resources::plus)));
        amounts.forEach((space, resources) -> hold(work, space, resources, List.of()));
        var before = work.waiting.claim;
        int ready = Optional.ofNullable(claims.get(work.waiting))
                .map(Waiting.Claim::units)
                .orElse(0);
        claims.put(
                work.waiting,
                new Waiting.Claim(
                        ready + placements.size(),
                        true,
                        before == null ? now : before.since(),
                        Instant.MAX,
                        Optional.empty(),
                        List.of(),
                        Optional.empty()));
        work.history.stoppedTasks |= stoppedTasks;
        remedies.put(work.waiting.key, new Remedy(kind, Optional.empty(), agents(amounts.keySet())));
    }

    static List<AgentId> agents(Collection<AgentSpace> spaces) {
        return spaces.stream().map(space -> space.agent.id()).toList();
    }
}

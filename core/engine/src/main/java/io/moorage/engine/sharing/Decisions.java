package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.engine.command.Result;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Hold;
import io.moorage.engine.sharing.status.Remedy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What one pass has decided so far: holds, paused roles, each demand's remedy, and when to plan again. */
final class Decisions {
    final Result.Draft draft;
    final List<Hold> holds = new ArrayList<>();
    final Map<DemandKey, Remedy> remedies = new HashMap<>();
    final Map<Waiting, Waiting.Claim> claims = new HashMap<>();
    /** Roles that get no ordinary offers, with the time by which backfilled work in them must end. */
    final Map<Role, Instant> paused = new HashMap<>();

    private final Instant now;
    private Instant wakeAt = Instant.MAX;

    Decisions(Result.Draft draft, Instant now) {
        this.draft = draft;
        this.now = now;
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
        work.waiting.stoppedTasks |= stoppedTasks;
        remedies.put(work.waiting.key, new Remedy(kind, Optional.empty(), agents(amounts.keySet())));
    }

    static List<AgentId> agents(Collection<AgentSpace> spaces) {
        return spaces.stream().map(space -> space.agent.id()).toList();
    }
}

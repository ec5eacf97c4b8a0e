package io.moorage.engine.sharing;

import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.demand.Shape;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.Preemption;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.preemption.Candidate;
import io.moorage.engine.preemption.RolePriorities;
import io.moorage.engine.sharing.status.Remedy;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes room for blocked work during one pass, by asking for elastic tasks and by preemption. */
final class HandOver {
    /** After this many victims, the rest waits for the next pass. */
    private static final int VICTIMS_MAX = 100;
    /** Each search goes through all tasks. */
    private static final int FAILED_SEARCHES_MAX = 16;

    private static final int IDLE_REQUEST_AGENTS_MAX = 1_000;

    private final Cluster cluster;
    private final Memory memory;
    private final Decisions decisions;
    private final boolean anyElastic;
    private final Map<Claimant, Instant> belowSince = new HashMap<>();
    private final Map<Claimant, Instant> owedSince = new HashMap<>();
    private final Map<Claimant, Set<List<Shape>>> failed = new HashMap<>();
    private final Set<Running> idleAsked = new LinkedHashSet<>();
    private @Nullable Map<TaskKey, Releases.Elastic> elastic;
    private int victims;

    HandOver(Cluster cluster, Memory memory, Decisions decisions) {
        this.cluster = cluster;
        this.memory = memory;
        this.decisions = decisions;
        anyElastic = memory.releases.anyElastic(cluster.view);
    }

    /** Returns whether any task could ever be stopped for other work. */
    boolean enabled() {
        return enabled(cluster.view, anyElastic);
    }

    static boolean enabled(View view, boolean anyElastic) {
        var config = view.config();
        return anyElastic
                || config.preemptAfter().isPresent()
                || config.fairShareAfter().isPresent();
    }

    /**
     * Returns whether room is being made for any of the work.
     *
     * @param promised the units for which earlier passes stopped tasks
     */
    boolean makeRoom(Work work, int promised) {
        var rights = rights(work);
        var failures = failed.computeIfAbsent(work.claimant, key -> new HashSet<>());
        if (promised == 0
                && (failures.size() >= FAILED_SEARCHES_MAX || failures.contains(work.waiting.demand.shapes()))) {
            return false;
        }
        askIdle(work);
        int made = promised > 0 || work.isEntitled() ? search(work, rights, promised) : 0;
        if (made == 0) {
            failures.add(work.waiting.demand.shapes());
        }
        return made > 0;
    }

    private RoomSearch.Rights rights(Work work) {
        var waiting = work.waiting;
        var config = cluster.view.config();
        boolean forShare = waited(
                work, cluster.shares().below(work.claimant), config.fairShareAfter(), memory.belowSince, belowSince);
        boolean forGuarantee = waited(
                work, cluster.quota.owes(work.role(), work.unit), config.preemptAfter(), memory.owedSince, owedSince);
        boolean ready = work.isTrusted()
                && decisions.reached(waiting.seenAt.plus(Times.ASK_BUSY_AFTER))
                && decisions.reached(waiting.stopsNothingUntil)
                && decisions.reached(memory.demands.staleUntil(work.claimant.frameworkId()));
        return new RoomSearch.Rights(ready, ready && forGuarantee, ready && forShare);
    }

    /** Keeps the time since which the condition has held for the claimant, and returns whether the delay has passed. */
    private boolean waited(
            Work work,
            boolean holds,
            Optional<Duration> delay,
            Map<Claimant, Instant> before,
            Map<Claimant, Instant> after) {
        if (!holds || delay.isEmpty()) {
            return false;
        }
        var since = after.computeIfAbsent(work.claimant, key -> before.getOrDefault(key, cluster.now));
        return decisions.reached(since.plus(delay.get()));
    }

    private int search(Work work, RoomSearch.Rights rights, int promised) {
        var search = new RoomSearch(cluster, work, rights, elastic(), memory.releases::mayAsk);
        var limit = cluster.quota.shortLimit(work.role(), work.unit);
        var placements = new ArrayList<Placement>();
        var stopped = new ArrayList<Running>();
        while (work.units > 0 && (placements.size() < promised || (work.isEntitled() && mayStopMore()))) {
            var found = search.next();
            if (found.isEmpty()) {
                break;
            }
            stop(work, search, found.get().victims());
            stopped.addAll(found.get().victims());
            var placement = found.get().placement();
            cluster.assignWhenStopped(work, placement);
            placements.add(placement);
        }
        if (!placements.isEmpty()) {
            limit.ifPresent(role -> decisions.pause(role, Instant.MIN));
            boolean preempting = stopped.stream().anyMatch(task -> !task.asked) || isPreemptingFor(work.role());
            decisions.holdWhileStopping(
                    work, placements, preempting ? Remedy.Kind.PREEMPTING : Remedy.Kind.RELEASING, !stopped.isEmpty());
        }
        return placements.size();
    }

    private boolean mayStopMore() {
        if (victims >= VICTIMS_MAX) {
            decisions.wakeAt(cluster.now.plus(Times.SETTLE));
        }
        return victims < VICTIMS_MAX;
    }

    private boolean isPreemptingFor(Role role) {
        var kills = cluster.view.decided().killIntents();
        return cluster.leaving().stream()
                .map(task -> kills.get(task.task.key()))
                .anyMatch(kill -> kill != null
                        && kill.preemption()
                                .filter(cause -> cause.role().equals(role))
                                .isPresent());
    }

    private void stop(Work work, RoomSearch search, List<Running> tasks) {
        victims += tasks.size();
        var latest = new LinkedHashMap<LiveTask, Instant>();
        for (var task : tasks) {
            memory.yieldedAt.put(task.owner, cluster.now);
            if (task.asked) {
                latest.put(
                        task.task,
                        search.preemptibleAfter(task).map(cluster.now::plus).orElse(Instant.MAX));
            } else {
                preempt(work, search, task);
            }
        }
        memory.releases.ask(
                cluster.view,
                decisions.draft,
                List.copyOf(latest.keySet()),
                task -> latest.getOrDefault(task, Instant.MAX),
                cluster.now);
    }

    private void preempt(Work work, RoomSearch search, Running victim) {
        var receiver = work.role();
        var owner = victim.task.role();
        var message = search.forGuarantee(victim)
                ? "Preempted for role '%s' (priority %d), which is short of its guarantee; role '%s' has priority %d."
                        .formatted(receiver.value(), search.priority(receiver), owner.value(), search.priority(owner))
                : "Preempted for a role that is below its fair share; role '%s' is above its own."
                        .formatted(owner.value());
        var key = victim.task.key();
        var agent = victim.space.agent;
        decisions
                .draft
                .change(new DurableChange.KillIntended(
                        key, Optional.of(agent.id()), Optional.empty(), Optional.of(new Preemption(receiver, message))))
                .effect(new Effect.SendToAgent(
                        agent.session(), new ToAgent.Kill(key.frameworkId(), key.taskId(), Optional.empty())))
                .effect(new Effect.Note("Task '%s' on agent '%s' makes room for role '%s': %s"
                        .formatted(key.taskId().value(), agent.info().hostname(), receiver.value(), message)));
        memory.preempted++;
    }

    /** Idle tasks leave for any work that could use their place, whatever the shares are. */
    private void askIdle(Work work) {
        var due = memory.idleAskedAt.getOrDefault(work.claimant, Instant.MIN).plus(Times.ASK_IDLE_EVERY);
        if (!anyElastic || !decisions.reached(due)) {
            return;
        }
        var tasks = cluster.running.stream()
                .filter(task -> !task.leaving
                        && !task.owner.equals(work.claimant)
                        && Optional.ofNullable(elastic().get(task.task.key()))
                                .filter(entry -> entry.group().spare > 0)
                                .isPresent())
                .filter(task -> work.pieces.stream().anyMatch(piece -> work.suits(piece, task.space)))
                .toList();
        var released = new HashMap<AgentSpace, long[]>();
        tasks.forEach(task -> released.merge(task.space, task.frees, Vectors::plus));
        var placement = Placement.of(
                work,
                Math.min(work.units, IDLE_REQUEST_AGENTS_MAX),
                cluster.spaces,
                List.of(space -> Vectors.plus(space.free, released.getOrDefault(space, cluster.axes.zero()))),
                Cluster.devicesWithout(tasks));
        if (tasks.isEmpty()
                || placement.units() == 0
                || !Vectors.covers(cluster.quota.bound(work.role(), tasks), work.unit)) {
            return;
        }
        // Which tasks are idle is not known, so ask on every agent that would help.
        var agents = tasks.stream()
                .map(task -> task.space)
                .distinct()
                .limit(IDLE_REQUEST_AGENTS_MAX)
                .collect(Collectors.toSet());
        tasks.stream().filter(task -> agents.contains(task.space)).forEach(idleAsked::add);
        memory.idleAskedAt.put(work.claimant, cluster.now);
        decisions.wakeAt(cluster.now.plus(Times.ASK_IDLE_EVERY));
    }

    /** Returns elastic tasks that could all leave for the work's turn. Their owners keep their minimums and guarantees. */
    List<Running> spareFor(Work work) {
        if (!anyElastic) {
            return List.of();
        }
        var priorities = new RolePriorities(cluster.view.decided().roles());
        int priority = priorities.of(work.role()).value();
        var tasks = cluster.running.stream()
                .filter(task -> !task.leaving && !task.finite && !task.owner.equals(work.claimant))
                .filter(task -> priorities.of(task.task.role()).value() <= priority)
                .filter(task -> memory.releases.mayAsk(task.task.key()))
                .filter(task -> Optional.ofNullable(elastic().get(task.task.key()))
                        .filter(entry -> entry.rank() < entry.group().spare)
                        .isPresent())
                .toList();
        var candidates = tasks.stream()
                .map(task -> new Candidate(task.task.key(), task.task.role(), 0, cluster.axes.resources(task.frees)))
                .toList();
        var allowed = cluster.quota.surplus(work.role(), cluster.leaving()).allowed(candidates).stream()
                .map(Candidate::task)
                .collect(Collectors.toSet());
        return tasks.stream().filter(task -> allowed.contains(task.task.key())).toList();
    }

    private Map<TaskKey, Releases.Elastic> elastic() {
        if (elastic == null) {
            elastic = memory.releases.elastic(cluster.view, cluster::isLeaving);
        }
        return elastic;
    }

    void finish() {
        memory.releases.askIfIdle(
                cluster.view,
                decisions.draft,
                idleAsked.stream()
                        .filter(task -> !task.leaving)
                        .map(task -> task.task)
                        .toList(),
                cluster.now);
        memory.belowSince = belowSince;
        memory.owedSince = owedSince;
    }
}

package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.demand.SharingLabels;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.View;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Hold;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.RoleLineage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps a place on one agent for one task: for the replacement of a terminated task, in frameworks that ask for it, or on a new
 * agent for a workload that runs on every agent.
 */
final class ReplacementHolds {
    private static final Duration OFFER_AGAIN = Duration.ofSeconds(1);

    private static final Duration ON_NEW_AGENT = Duration.ofSeconds(30);

    private final DemandTable demands;
    private final OpenOffers openOffers;
    private final Withholding withholding;
    private final Map<TaskKey, Place> byTask = new HashMap<>();
    private final Map<AgentId, List<Place>> byAgent = new LinkedHashMap<>();
    private final Map<DemandKey, Set<Place>> byWorkload = new LinkedHashMap<>();
    private final Map<OfferId, Place> byOffer = new HashMap<>();
    private final Set<Place> changed = new LinkedHashSet<>();
    private final TreeMap<Instant, List<Place>> wakeUps = new TreeMap<>();
    private boolean anyEnded;

    /** What one task, or one task group with its executor, held or will hold. */
    private static final class Place {
        final Claimant owner;
        final AgentId agentId;
        final List<TaskKey> tasks;
        /** Present on a new agent, where there are no tasks. */
        final Optional<DemandKey> workload;

        Resources resources;
        Instant until;
        Instant offerAt = Instant.MIN;
        boolean offered;
        boolean over;
        boolean demanded;

        Place(Waiting everyAgent, AgentId agentId, Instant until) {
            owner = everyAgent.claimant();
            this.agentId = agentId;
            tasks = List.of();
            workload = Optional.of(everyAgent.key);
            resources = EveryAgentWork.size(everyAgent);
            this.until = until;
        }

        Place(LiveTask task, Instant until) {
            var frameworkId = task.key().frameworkId();
            owner = new Claimant(frameworkId, task.role());
            agentId = task.agentId();
            workload = Optional.empty();
            var group = task.info().group();
            tasks = group.isEmpty()
                    ? List.of(task.key())
                    : group.stream().map(id -> new TaskKey(frameworkId, id)).toList();
            resources = task.info()
                    .executor()
                    .filter(executor -> !group.isEmpty())
                    .map(executor -> Holdings.counted(executor.resources()))
                    .orElse(Resources.NONE);
            this.until = until;
        }
    }

    ReplacementHolds(DemandTable demands, OpenOffers openOffers, Withholding withholding) {
        this.demands = demands;
        this.openOffers = openOffers;
        this.withholding = withholding;
    }

    /** Returns how long the task's resources would be held if it ended now. */
    static Duration length(ClusterState state, LiveTask task) {
        var kill = state.decided().killIntents().get(task.key());
        return task.info().resources().anyRevocable()
                        || (kill != null && kill.preemption().isPresent())
                ? Duration.ZERO
                : state.live()
                        .framework(task.key().frameworkId())
                        .filter(LiveFramework::connected)
                        .map(framework -> SharingLabels.hold(framework.info(), task.info()))
                        .orElse(Duration.ZERO);
    }

    /** @param before the state in which the task was still active */
    void taskEnded(ClusterState before, LiveTask task, Instant now) {
        var length = length(before, task);
        if (length.isZero()
                || Holdings.counted(task.info().resources()).scalars().isEmpty()
                || exceedsLimit(
                        before, task.role(), Holdings.counted(task.info().resources()))) {
            return;
        }
        var place = byTask.get(task.key());
        if (place != null && (task.info().group().isEmpty() || !place.agentId.equals(task.agentId()))) {
            end(place); // The framework has reused the ID.
            place = null;
        }
        if (place == null) {
            place = new Place(task, now);
            for (var key : place.tasks) {
                byTask.put(key, place);
            }
            byAgent.computeIfAbsent(place.agentId, id -> new ArrayList<>()).add(place);
        }
        place.resources = place.resources.plus(Holdings.counted(task.info().resources()));
        place.until = now.plus(length);
        wake(place, place.until);
        changed.add(place);
        withholding.recount(place.agentId);
    }

    void agentJoined(ClusterState state, AgentId agentId, Waiting everyAgent, Instant now) {
        var place = new Place(everyAgent, agentId, now.plus(ON_NEW_AGENT));
        boolean exists = byAgent.getOrDefault(agentId, List.of()).stream()
                .anyMatch(other -> other.workload.equals(place.workload));
        if (!exists && !exceedsLimit(state, place.owner.role(), place.resources)) {
            byAgent.computeIfAbsent(agentId, id -> new ArrayList<>()).add(place);
            byWorkload
                    .computeIfAbsent(everyAgent.key, key -> new LinkedHashSet<>())
                    .add(place);
            wake(place, place.until);
            changed.add(place);
            withholding.recount(agentId);
        }
    }

    void demandChanged(FrameworkId frameworkId) {
        byWorkload.forEach((key, places) -> {
            if (key.frameworkId().equals(frameworkId)) {
                changed.addAll(places);
            }
        });
    }

    /** Places count against no quota, so a role could otherwise withhold the whole cluster by ending task after task. */
    private boolean exceedsLimit(ClusterState state, Role owner, Resources own) {
        return RoleLineage.of(owner)
                .anyMatch(role -> state.decided().role(role).quota().limits().entrySet().stream()
                        .anyMatch(limit -> own.thousandths(limit.getKey()) + held(role, limit.getKey())
                                > limit.getValue().thousandths()));
    }

    private long held(Role role, String resource) {
        return places().filter(place -> place.owner.role().within(role))
                .mapToLong(place -> place.resources.thousandths(resource))
                .sum();
    }

    void taskChanged(TaskKey task) {
        var place = byTask.isEmpty() ? null : byTask.get(task);
        if (place != null) {
            changed.add(place);
        }
    }

    void checkAll() {
        places().forEach(changed::add);
    }

    /** A framework that reports no demand has replaced one task with each that it launches in the role. */
    void launched(LiveChange.TasksLaunched launch) {
        if (byAgent.isEmpty() || demands.reports(launch.frameworkId())) {
            return;
        }
        var owner = new Claimant(launch.frameworkId(), launch.role());
        long instances = launch.tasks().stream()
                .filter(task ->
                        task.group().isEmpty() || task.group().getFirst().equals(task.taskId()))
                .count();
        places().filter(place -> place.owner.equals(owner))
                .sorted(Comparator.comparing((Place place) -> !place.agentId.equals(launch.agentId()))
                        .thenComparing(place -> place.until))
                .limit(instances)
                .toList()
                .forEach(this::end);
    }

    void offerEnded(OfferId id, boolean used) {
        var place = byOffer.remove(id);
        if (place == null || place.over) {
            return;
        }
        if (used || demands.reports(place.owner.frameworkId())) {
            end(place);
        } else {
            place.offered = false;
            changed.add(place);
            withholding.recount(place.agentId);
        }
    }

    void shift(Duration step) {
        wakeUps.clear();
        places().forEach(place -> {
            place.until = place.until.plus(step);
            place.offerAt = Instant.MIN;
            wake(place, place.until);
        });
        checkAll();
    }

    Optional<Instant> nextWakeUp() {
        return wakeUps.isEmpty() ? Optional.empty() : Optional.of(wakeUps.firstKey());
    }

    boolean due(Instant now) {
        while (!wakeUps.isEmpty() && !wakeUps.firstKey().isAfter(now)) {
            changed.addAll(wakeUps.pollFirstEntry().getValue());
        }
        return !changed.isEmpty();
    }

    /** @param nominated whether an agent is kept for a starved role */
    void settle(View view, DirectOffers offers, Predicate<AgentId> nominated, Instant now) {
        var due = List.copyOf(changed);
        changed.clear();
        for (var place : due) {
            if (!place.over) {
                settle(view, offers, place, nominated.test(place.agentId), now);
            }
        }
    }

    private void settle(View view, DirectOffers offers, Place place, boolean nominated, Instant now) {
        if (!place.until.isAfter(now)
                || !view.connected(place.owner.frameworkId())
                || view.state().whyNotOffered(place.agentId).isPresent()) {
            end(place);
            return;
        }
        if (place.offered) {
            return;
        }
        var agent = view.agent(place.agentId).orElseThrow();
        if (place.workload.isPresent()) {
            settleOnNewAgent(view, offers, place, agent, now);
            return;
        }
        boolean acknowledged = place.tasks.stream().noneMatch(agent.tasks()::containsKey);
        if (!demands.reports(place.owner.frameworkId())) {
            if (acknowledged) {
                offer(view, offers, place, Optional.empty(), place.resources, now);
            }
            return;
        }
        var replacement = place.tasks.stream()
                .flatMap(task -> demands.replacing(task).stream())
                .filter(waiting -> waiting.claimant().equals(place.owner) && waiting.seenAt.isBefore(place.until))
                .findFirst();
        if (replacement.isEmpty()) {
            if (acknowledged) {
                end(place);
            }
            return;
        }
        var waiting = replacement.get();
        var need = waiting.demand.shapes().getFirst().resources();
        // On an agent that is kept for a starved role, a replacement gets back only what its predecessor had.
        boolean takesFromStarved = nominated && !place.resources.contains(need.scalars());
        if (takesFromStarved
                || waiting.demand.together()
                || waiting.demand.revocable()
                || !suits(view, waiting, agent)) {
            end(place);
            return;
        }
        place.offerAt = Times.later(place.offerAt, waiting.seenAt.plus(Times.SETTLE));
        offer(view, offers, place, replacement, need, now);
    }

    /** The place ends early if the demand for the agent came and went, because an ordinary offer has served it. */
    private void settleOnNewAgent(View view, DirectOffers offers, Place place, LiveAgent agent, Instant now) {
        var waiting = place.workload.flatMap(demands::find).filter(one -> suits(view, one, agent));
        if (waiting.isPresent()) {
            place.demanded = true;
            place.offerAt = Times.later(place.offerAt, waiting.get().seenAt.plus(Times.SETTLE));
            offer(view, offers, place, waiting, EveryAgentWork.size(waiting.get()), now);
        } else if (place.demanded) {
            end(place);
        }
    }

    private static boolean suits(View view, Waiting waiting, LiveAgent agent) {
        var framework =
                view.live().framework(waiting.key.frameworkId()).orElseThrow().info();
        return AgentSuitability.of(view).suits(framework, waiting.agentNeeds(0), agent);
    }

    private void offer(
            View view, DirectOffers offers, Place place, Optional<Waiting> waiting, Resources need, Instant now) {
        if (place.offerAt.isAfter(now)) {
            wake(place, place.offerAt);
            return;
        }
        var agent = view.agent(place.agentId).orElseThrow();
        var framework =
                view.live().framework(place.owner.frameworkId()).orElseThrow().info();
        // A larger replacement may add free resources, but not those that are held for others.
        var room = agent.unused()
                .minusUpTo(withholding
                        .withheld(place.agentId)
                        .minusUpTo(place.resources)
                        .scalars());
        var own = agent.unused().intersect(place.resources);
        boolean possible = (room.contains(need) || own.contains(need))
                && waiting.filter(entry -> entry.offeredTasks >= entry.demand.count())
                        .isEmpty()
                && agent.devices().fits(need)
                && DirectOffers.wantsOffers(view, place.owner)
                && AgentSuitability.of(view).mayBeOffered(framework, place.owner.role(), agent.info());
        var rows = List.of(new DirectOffers.Row(agent, need, 1));
        var outcome = possible
                ? offers.offer(place.owner, waiting.map(entry -> entry.key.id()), rows)
                : DirectOffers.Outcome.DENIED;
        if (outcome == DirectOffers.Outcome.MADE) {
            openOffers.add(offers.lastMade(), place.owner, waiting, rows, false);
            byOffer.put(offers.lastMade().getFirst(), place);
            place.offered = true;
            place.offerAt = now.plus(OFFER_AGAIN);
            withholding.recount(place.agentId);
        } else {
            place.offerAt = now.plus(outcome == DirectOffers.Outcome.WAIT ? Times.RETRY : Times.SETTLE);
            wake(place, place.offerAt);
        }
    }

    private void wake(Place place, Instant at) {
        wakeUps.computeIfAbsent(at, key -> new ArrayList<>()).add(place);
    }

    private void end(Place place) {
        place.over = true;
        anyEnded = true;
        place.tasks.forEach(task -> byTask.remove(task, place));
        place.workload.ifPresent(key ->
                byWorkload.computeIfPresent(key, (same, own) -> own.remove(place) && own.isEmpty() ? null : own));
        byAgent.computeIfPresent(place.agentId, (id, own) -> own.remove(place) && own.isEmpty() ? null : own);
        wakeUps.computeIfPresent(place.until, (at, own) -> own.remove(place) && own.isEmpty() ? null : own);
        withholding.recount(place.agentId);
    }

    private Stream<Place> places() {
        return byAgent.values().stream().flatMap(List::stream);
    }

    Resources withheld(AgentId agentId) {
        var own = byAgent.get(agentId);
        return own == null
                ? Resources.NONE
                : Resources.sum(own.stream()
                        .filter(place -> !place.offered)
                        .map(place -> place.resources)
                        .toList());
    }

    /** Returns how many of the demand's tasks have a place that they fit and that has not been offered yet. */
    int placesFor(Waiting waiting) {
        if (waiting.demand.replaces().isEmpty() && !byWorkload.containsKey(waiting.key)) {
            return 0;
        }
        var size = waiting.demand.shapes().getFirst().resources().scalars();
        return (int) Stream.concat(
                        waiting.demand.replaces().stream()
                                .map(id -> byTask.get(new TaskKey(waiting.key.frameworkId(), id))),
                        byWorkload.getOrDefault(waiting.key, Set.of()).stream().filter(place -> place.demanded))
                .filter(place -> place != null && !place.offered && place.resources.contains(size))
                .distinct()
                .count();
    }

    Stream<Hold> holds() {
        return places().map(place -> new Hold(
                place.agentId,
                place.owner.frameworkId(),
                place.owner.role(),
                place.workload
                        .map(DemandKey::id)
                        .orElseGet(() -> place.tasks.getFirst().taskId().value()),
                place.workload.isEmpty(),
                place.resources,
                List.of()));
    }

    /** Returns whether a hold has ended since the last call. */
    boolean takeEnded() {
        boolean ended = anyEnded;
        anyEnded = false;
        return ended;
    }
}

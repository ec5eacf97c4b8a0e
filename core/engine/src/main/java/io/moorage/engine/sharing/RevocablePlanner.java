package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.Preemption;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.sharing.RevocableState.Claim;
import io.moorage.engine.sharing.RevocableState.Hold;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.Remedy;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The part of a pass that evicts revocable tasks for a role that has waited below its fair share of revocable resources. The agents
 * are then kept for that role until it launches; otherwise the victims would restart in their own room. It also runs
 * {@link RevocableHolds}, and writes only to the plan.
 */
final class RevocablePlanner {
    /** Estimates change all the time and cause no pass, so the shares are polled while revocable work waits. */
    private static final Duration CHECK_EVERY = Duration.ofSeconds(1);

    /** A check goes through all agents and tasks, so large clusters are checked less often. */
    private static final Duration CHECK_PER_ITEM = Duration.ofNanos(100_000);

    /** As for an eviction by the agent. */
    private static final Duration GRACE_PERIOD_MAX = Duration.ofSeconds(3);

    private static final Duration STOPPING_MAX = Duration.ofMinutes(1);

    private final View view;
    private final PlannerState state;
    private final Plan plan;
    private final Predicate<AgentId> nominated;
    private final Instant now;
    private final Map<Claimant, Instant> distrustedUntil;
    private final List<Claim> claims = new ArrayList<>();
    private final Map<Claimant, Hold> holds = new LinkedHashMap<>();
    private int evicted;

    RevocablePlanner(View view, PlannerState state, Plan plan, Predicate<AgentId> nominated, Instant now) {
        this.view = view;
        this.state = state;
        this.plan = plan;
        this.nominated = nominated;
        this.now = now;
        distrustedUntil = new HashMap<>(state.revocable.distrustedUntil());
        distrustedUntil.values().removeIf(until -> !until.isAfter(now));
    }

    void run() {
        var before = state.revocable;
        before.claims().forEach(claim -> advance(claim).ifPresent(claims::add));
        before.holds().stream()
                .filter(hold -> state.demands
                        .find(hold.demand())
                        .filter(one -> one.demand.revocable())
                        .isPresent())
                .forEach(hold -> holds.put(hold.claimant(), hold));
        var belowSince = before.belowSince();
        var nextCheck = before.nextCheck();
        if (plan.reached(nextCheck)) {
            var waiting = state.demands.lines(one -> one.demand.revocable()).values().stream()
                    .flatMap(ArrayDeque::stream)
                    .toList();
            belowSince = waiting.isEmpty() ? Map.of() : check(waiting);
            if (!waiting.isEmpty()) {
                long items = view.agents().stream()
                        .mapToLong(agent -> 1L + agent.tasks().size())
                        .sum();
                nextCheck = Times.later(now.plus(CHECK_EVERY), now.plus(CHECK_PER_ITEM.multipliedBy(items)));
                plan.wakeAt(nextCheck);
            }
        }
        plan.revocable =
                new RevocableState(nextCheck, belowSince, distrustedUntil, claims, List.copyOf(holds.values()));
        if (!plan.revocable.keptAgents().equals(before.keptAgents())) {
            plan.draft.change(new LiveChange.RevocableKept(plan.revocable.keptAgents()));
        }
        for (var claim : claims) {
            plan.wakeAt(claim.deadline());
            var kind = claim.victims().isEmpty() ? Remedy.Kind.HOLDING : Remedy.Kind.PREEMPTING;
            claim.demands().forEach(key -> note(key, kind, claim.agents()));
        }
        holds.values().stream()
                .filter(hold -> !hold.agents().isEmpty())
                .forEach(hold -> note(hold.demand(), Remedy.Kind.HOLDING, hold.agents()));
    }

    private void note(DemandKey key, Remedy.Kind kind, List<AgentId> agents) {
        plan.remedies.putIfAbsent(key, new Remedy(kind, Optional.empty(), agents));
    }

    /** Returns the claim as it is now, or empty if it has ended. */
    private Optional<Claim> advance(Claim claim) {
        if (claim.demands().stream().noneMatch(key -> state.demands.find(key).isPresent())
                || !claim.earlierTasks().containsAll(tasksOn(claim.agents(), claim.claimant()))) {
            return Optional.empty();
        }
        if (!claim.deadline().isAfter(now)) {
            if (!claim.victims().isEmpty()) {
                distrustedUntil.put(claim.claimant(), now.plus(Times.DISTRUSTED));
            }
            return Optional.empty();
        }
        boolean opens = !claim.open()
                && claim.victims().stream()
                        .flatMap(key -> view.task(key).stream())
                        .allMatch(task -> task.latest().terminal());
        return Optional.of(opens ? claim.with(true, now.plus(Times.READY_MAX)) : claim);
    }

    private Set<TaskKey> tasksOn(Collection<AgentId> agents, Claimant claimant) {
        return RevocableSearch.tasksOn(view, agents)
                .filter(task -> RevocableSearch.owner(task).equals(claimant))
                .map(LiveTask::key)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Makes room for the claimants whose delay has passed, and returns since when each has waited below its share. */
    private Map<Claimant, Instant> check(List<Waiting> waiting) {
        var lines = waiting.stream()
                .filter(this::isReady)
                .collect(Collectors.groupingBy(Waiting::claimant, LinkedHashMap::new, Collectors.toList()));
        var overdue = lines.entrySet().stream()
                .filter(line -> mayHoldFor(line.getKey(), line.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        holds.keySet().retainAll(overdue);
        if (overdue.isEmpty() && view.config().fairShareAfter().isEmpty()) {
            return Map.of();
        }
        var shares = FairShares.ofRevocable(view.state(), view.config().allocation(), state.demands.published(), now);
        var belowSince = new LinkedHashMap<Claimant, Instant>();
        lines.keySet().stream()
                .filter(claimant -> shares.below(claimant) && takesIdle(claimant))
                .forEach(claimant ->
                        belowSince.put(claimant, state.revocable.belowSince().getOrDefault(claimant, now)));
        var byShare = Comparator.<Claimant>comparingDouble(claimant -> shares.ratio(claimant.role()));
        var due = belowSince.entrySet().stream()
                .filter(entry -> isDue(entry.getValue()) && mayEvictFor(entry.getKey()))
                .map(Map.Entry::getKey)
                .sorted(byShare)
                .toList();
        if (!due.isEmpty() || !overdue.isEmpty()) {
            serve(shares, lines, due, overdue.stream().sorted(byShare).toList());
        }
        return belowSince;
    }

    /** Evicts for the claimants in {@code due}, and then holds agents for those in {@code overdue}. */
    private void serve(
            FairShares shares, Map<Claimant, List<Waiting>> lines, List<Claimant> due, List<Claimant> overdue) {
        Function<Claimant, List<Waiting>> line = claimant -> lines.getOrDefault(claimant, List.of());
        var cluster = new ClusterSnapshot(view, state, state.asked, agent -> Resources.NONE, now);
        var search = new RevocableSearch(cluster, shares, nominated);
        var holding = new RevocableHolds(cluster, shares, search, this::offer);
        claims.forEach(claim -> search.close(claim.agents()));
        holds.values().forEach(search::respect);
        due.forEach(claimant -> makeRoom(cluster, search, claimant, line.apply(claimant)));
        if (!holds.isEmpty()) {
            var unserved = due.stream()
                    .filter(claimant -> !hasClaim(claimant))
                    .map(claimant -> new Work(cluster, line.apply(claimant).getFirst(), 0))
                    .filter(work -> !search.fits(work))
                    .toList();
            holds.replaceAll((claimant, hold) -> holding.yieldTo(unserved, hold, line.apply(claimant)));
        }
        for (var claimant : overdue) {
            if (!hasClaim(claimant)) {
                var next = holding.next(line.apply(claimant), Optional.ofNullable(holds.get(claimant)));
                next.ifPresentOrElse(hold -> holds.put(claimant, hold), () -> holds.remove(claimant));
                next.ifPresent(search::respect);
            }
        }
    }

    private boolean isDue(Instant belowSince) {
        return view.config()
                .fairShareAfter()
                .filter(delay -> !belowSince.plus(delay).isAfter(now))
                .isPresent();
    }

    private boolean mayHoldFor(Claimant claimant, List<Waiting> line) {
        return line.stream().anyMatch(waiting -> RevocableHolds.isOverdue(waiting, now))
                && takesIdle(claimant)
                && !plan.getsNoOrdinaryOffers(claimant.role());
    }

    private void offer(Hold hold) {
        claims.add(new Claim(
                hold.claimant(),
                List.of(hold.demand()),
                hold.agents(),
                List.of(),
                tasksOn(hold.agents(), hold.claimant()),
                true,
                now.plus(Times.READY_MAX)));
    }

    /** A gang with a regular member is left out, because evictions may not be enough for it. */
    private boolean isReady(Waiting waiting) {
        return !waiting.seenAt.isAfter(now)
                && waiting.demand.shapes().stream()
                        .allMatch(shape -> shape.resources().anyRevocable());
    }

    private boolean takesIdle(Claimant claimant) {
        return DirectOffers.wantsOffers(view, claimant)
                && view.live()
                        .framework(claimant.frameworkId())
                        .filter(framework ->
                                framework.info().offerTerms(claimant.role()).takesIdle())
                        .isPresent();
    }

    private boolean mayEvictFor(Claimant claimant) {
        return !distrustedUntil.containsKey(claimant)
                && !plan.getsNoOrdinaryOffers(claimant.role())
                && !state.demands.staleUntil(claimant.frameworkId()).isAfter(now)
                && !hasClaim(claimant);
    }

    private boolean hasClaim(Claimant claimant) {
        return claims.stream().anyMatch(claim -> claim.claimant().equals(claimant));
    }

    private void makeRoom(ClusterSnapshot cluster, RevocableSearch search, Claimant claimant, List<Waiting> line) {
        var demands = new LinkedHashSet<DemandKey>();
        var agents = new LinkedHashSet<AgentId>();
        var victims = new ArrayList<LiveTask>();
        var failed = new HashSet<List<?>>();
        for (var waiting : line) {
            var work = new Work(cluster, waiting, 0);
            var kind = work.kind();
            while (work.units > 0
                    && evicted < RoomPlanner.VICTIMS_MAX
                    && failed.size() < RevocableSearch.FAILURES_MAX
                    && !failed.contains(kind)) {
                // Work that fits and still waits is about to start, or needs something that it has not reported.
                var found = victims.isEmpty() && search.fits(work)
                        ? Optional.<RevocableSearch.Found>empty()
                        : search.next(work);
                if (found.isEmpty()) {
                    failed.add(kind);
                    break;
                }
                demands.add(waiting.key);
                agents.addAll(Plan.agents(found.get().placement().parts().keySet()));
                victims.addAll(found.get().victims());
                evicted += found.get().victims().size();
            }
        }
        if (!victims.isEmpty()) {
            victims.forEach(victim -> evict(victim, claimant));
            search.close(agents);
            holds.remove(claimant);
            claims.add(new Claim(
                    claimant,
                    List.copyOf(demands),
                    List.copyOf(agents),
                    victims.stream().map(LiveTask::key).toList(),
                    tasksOn(agents, claimant),
                    false,
                    now.plus(STOPPING_MAX)));
        }
    }

    private void evict(LiveTask victim, Claimant receiver) {
        var key = victim.key();
        var agent = view.agent(victim.agentId()).orElseThrow();
        var message =
                "Evicted for a role that is below its fair share of revocable resources; role '%s' is above its own."
                        .formatted(victim.role().value());
        var grace = victim.info()
                .killGracePeriod()
                .filter(own -> own.compareTo(GRACE_PERIOD_MAX) < 0)
                .or(() -> Optional.of(GRACE_PERIOD_MAX));
        plan.draft
                .change(new DurableChange.KillIntended(
                        key, Optional.of(agent.id()), grace, Optional.of(new Preemption(receiver.role(), message))))
                .effect(new Effect.SendToAgent(
                        agent.session(), new ToAgent.Kill(key.frameworkId(), key.taskId(), grace)))
                .effect(new Effect.Note("Task '%s' on agent '%s' makes room for role '%s': %s"
                        .formatted(
                                key.taskId().value(),
                                agent.info().hostname(),
                                receiver.role().value(),
                                message)));
        plan.preempted++;
    }
}

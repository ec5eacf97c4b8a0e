package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.demand.ElasticTasks;
import io.moorage.api.demand.Shape;
import io.moorage.api.machine.CapacitySurvey;
import io.moorage.api.machine.MachineTemplate;
import io.moorage.api.machine.Shortage;
import io.moorage.api.machine.SupplyNote;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.engine.allocation.QuotaGate;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.Claimant;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.sharing.status.DemandKey;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The leader's record of demand, and the schedule of the {@link Planner}. It follows every change, and must be settled at the end of
 * every turn, so that a terminated task's resources are withheld before the next offer cycle.
 */
public final class Sharing implements Handler<Command.Share> {
    private static final Duration INTERVAL_MIN = Duration.ofMillis(5);
    /** A pass goes through all agents, tasks and demands. This keeps passes to a small part of the loop's time. */
    private static final Duration INTERVAL_PER_ITEM = Duration.ofNanos(20_000);
    /** How long the tasks of a gang have to end together, so that one pass sees all that they free. */
    private static final Duration GATHER = Duration.ofMillis(20);
    /** Ordinary offers wait for a pass that is due within this time, if a start has been promised. */
    private static final Duration OFFER_DELAY_MAX = Duration.ofMillis(50);

    private final Memory memory = new Memory();
    private final Function<ClusterState, QuotaGate> gates;
    private final Predicate<AgentId> nominated;
    private Set<Waiting> holders = Set.of();
    private Instant nextPass = Instant.MAX;
    private Instant earliestPass = Instant.MIN;
    private final PassCost cost = new PassCost();
    /** Whether the last pass left anything that a change could affect. */
    private boolean engaged;

    private boolean promisedStart;
    private boolean offersOwed;
    private @Nullable SharingStatus status;
    private @Nullable Map<DemandKey, SupplyNote> supply;

    /** @param nominated whether an agent is kept for a role whose frameworks report no demand */
    public Sharing(Function<ClusterState, QuotaGate> gates, Predicate<AgentId> nominated) {
        this.gates = gates;
        this.nominated = nominated;
    }

    /** Returns what an allocator should place first for the claimant. */
    public List<Shape> waiting(Claimant claimant, Instant now) {
        return memory.demands.first(claimant, now);
    }

    public boolean reportsDemand(FrameworkId frameworkId) {
        return memory.demands.reports(frameworkId);
    }

    public void report(FrameworkId frameworkId, SchedulerCall.ReportDemand call, Instant now) {
        memory.demands.report(frameworkId, call, now, memory.replacements::taskChanged);
        status = null;
        for (var demand : call.changed()) {
            memory.demands
                    .find(new DemandKey(frameworkId, demand.id()))
                    .filter(waiting -> !demand.revocable())
                    .ifPresent(waiting -> schedule(Times.later(
                            now,
                            Times.earlier(waiting.seenAt, Times.plus(now, Duration.ofDays(1)))
                                    .plus(Times.SETTLE))));
        }
        changed(now);
    }

    public void report(FrameworkId frameworkId, ElasticTasks workload, Instant now) {
        memory.releases.report(frameworkId, workload);
        changed(now);
    }

    /** Returns the work that only new machines can serve. It changes nothing. */
    public List<Shortage> shortages(View view, List<MachineTemplate> templates, Instant now) {
        var wants = new HashMap<Claimant, Boolean>();
        var lines = memory.demands.lines(waiting -> !waiting.demand.revocable()
                && !waiting.seenAt.isAfter(now)
                && !memory.demands.staleUntil(waiting.key.frameworkId()).isAfter(now)
                && wants.computeIfAbsent(waiting.claimant(), claimant -> DirectOffers.wantsOffers(view, claimant)));
        if (lines.isEmpty()) {
            return List.of();
        }
        var cluster = new Cluster(view, memory, memory.asked, agent -> unavailable(view, agent), now);
        return new Survey(cluster, memory).run(lines, templates);
    }

    /** Replaces a plugin's notes on shortages. */
    public void supply(FrameworkId frameworkId, List<SupplyNote> notes) {
        memory.supply.put(frameworkId, notes.subList(0, Math.min(notes.size(), CapacitySurvey.SHORTAGES_MAX)));
        supply = null;
        status = null;
    }

    /** Records an answer to release requests. The filters are present if the framework declined. */
    public void answer(FrameworkId frameworkId, List<OfferId> ids, Optional<Filters> declined, Instant now) {
        if (memory.releases.answer(frameworkId, ids, declined, now)) {
            changed(now);
        }
    }

    /** Follows one change that is applied to the given state. */
    public void follow(ClusterState before, Change change, Instant now) {
        switch (change) {
            case LiveChange.TaskUpdated c -> taskUpdated(before, c, now);
            case LiveChange.TaskForgotten c -> {
                memory.replacements.taskChanged(c.task());
                memory.withholding.tasksChanged(c.agentId());
                changed(now);
            }
            case LiveChange.TasksLaunched c -> {
                if (memory.openOffers.launched(c.frameworkId(), c.agentId())) {
                    c.tasks()
                            .forEach(task -> memory.onTurn.put(
                                    new TaskKey(c.frameworkId(), task.taskId()), now.plus(Times.TURN_PROTECTED)));
                }
                memory.replacements.launched(c);
                memory.demands.launched(c.frameworkId(), now);
                changed(now);
            }
            case LiveChange.OfferEnded c -> memory.openOffers.ended(c.offerId());
            case LiveChange.FrameworkConnected c -> forget(c.frameworkId(), now);
            case LiveChange.FrameworkDropped c -> forget(c.frameworkId(), now);
            case LiveChange.FrameworkRemoved c -> forget(c.frameworkId(), now);
            case LiveChange.AgentRemoved c -> {
                memory.withholding.agentRemoved(c.agentId());
                recheck(now);
            }
            case LiveChange.AgentConnected c -> {
                memory.withholding.recount(c.agentId());
                changed(now);
            }
            case LiveChange.AgentDisconnected c -> recheck(now);
            case LiveChange.OffersMade c -> {}
            case LiveChange.FilterSet c -> {}
            case LiveChange.FiltersExpired c -> {}
            case LiveChange.ReclaimEstimated c -> {}
            case LiveChange.TaskAccepted c -> {}
            case LiveChange.ResourcesWithheld c -> {}
            case DurableChange.PluginEntriesChanged c -> {}
            default -> changed(now);
        }
    }

    private void taskUpdated(ClusterState before, LiveChange.TaskUpdated change, Instant now) {
        if (change.latest().terminal()) {
            before.agent(change.agentId())
                    .map(agent -> agent.tasks().get(change.task()))
                    .filter(task -> !task.latest().terminal() && !memory.releases.isHandingOver(task.key()))
                    // An init container that succeeded is not replaced.
                    .filter(task -> change.latest() != TaskState.TASK_FINISHED
                            || GroupMemberKind.of(task.info()) != GroupMemberKind.INIT)
                    .ifPresent(task -> memory.replacements.taskEnded(before, task, now));
            memory.withholding.tasksChanged(change.agentId());
        }
        changed(now);
    }

    private void forget(FrameworkId frameworkId, Instant now) {
        memory.demands.forget(frameworkId);
        memory.releases.forget(frameworkId);
        memory.supply.remove(frameworkId);
        supply = null;
        status = null;
        recheck(now);
    }

    private void recheck(Instant now) {
        memory.replacements.checkAll();
        changed(now);
    }

    private void changed(Instant now) {
        if (engaged) {
            schedule(promisedStart ? now.plus(GATHER) : now);
        }
    }

    private void schedule(Instant at) {
        nextPass = Times.earlier(nextPass, Times.later(at, earliestPass));
    }

    public void clockStepped(Duration step, Instant now) {
        memory.clockStepped(step, now);
        status = null;
        earliestPass = Instant.MIN;
        nextPass = now;
    }

    /** Notes how long the work that began at that time took. If a pass was part of it, the next one may come later. */
    public void took(Instant began, Duration length) {
        cost.restUntil(began, length).ifPresent(end -> {
            earliestPass = Times.later(earliestPass, end);
            nextPass = Times.later(nextPass, earliestPass);
        });
    }

    /** Returns when {@link Command.Share} is next to be handled. */
    public Optional<Instant> nextPass() {
        var next = Times.earlier(nextPass, memory.replacements.nextWakeUp().orElse(Instant.MAX));
        return next.equals(Instant.MAX) ? Optional.empty() : Optional.of(next);
    }

    /** Returns whether the offer cycle should let the planner go first. A cycle follows every pass. */
    public boolean delaysOffers(Instant now) {
        return promisedStart && !offersOwed && nextPass.isAfter(now) && !nextPass.isAfter(now.plus(OFFER_DELAY_MAX));
    }

    /** Notes that the offer cycle has had its chance. */
    public void offersMade() {
        offersOwed = false;
    }

    @Override
    public Result.Outcome handle(View view, Command.Share command, Instant now) {
        if (nextPass.isAfter(now)) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        var decisions = new Decisions(draft, now);
        cost.began(now);
        memory.forgetExpired(now);
        memory.onTurn
                .entrySet()
                .removeIf(turn -> view.task(turn.getKey()).isEmpty() || decisions.reached(turn.getValue()));
        memory.asked = memory.releases.refresh(view, draft, now);
        engaged = false;
        var wants = new HashMap<Claimant, Boolean>();
        var lines = memory.demands.lines(waiting -> isReady(waiting, decisions, now)
                && wants.computeIfAbsent(waiting.claimant(), claimant -> DirectOffers.wantsOffers(view, claimant)));
        engaged = !wants.isEmpty() || memory.releases.anyOpen();
        long items = memory.demands.size();
        boolean flowing = lines.values().stream()
                        .flatMap(ArrayDeque::stream)
                        .filter(waiting -> waiting.isFlowing(now))
                        .count()
                == items;
        if (lines.isEmpty()) {
            memory.belowSince = Map.of();
            memory.owedSince = Map.of();
        } else {
            var cluster = new Cluster(view, memory, memory.asked, agent -> unavailable(view, agent), now);
            var offers = directOffers(view, draft, now);
            new Planner(cluster, memory, decisions, offers, lines).run();
            offers.finish();
            items += cluster.spaces.size() + cluster.running.size();
        }
        memory.releases.nextExpiry().ifPresent(decisions::wakeAt);
        remember(decisions);
        var outcome = draft.build();
        // While ordinary offers serve all demand, every launch and exit would cause a pass that decides nothing. New
        // demand waits for SETTLE in any case.
        boolean idle = flowing
                && !lines.isEmpty()
                && outcome.changes().isEmpty()
                && outcome.effects().isEmpty()
                && holders.isEmpty()
                && !memory.releases.anyOpen();
        earliestPass = now.plus(
                Collections.max(List.of(idle ? Times.SETTLE : INTERVAL_MIN, INTERVAL_PER_ITEM.multipliedBy(items))));
        nextPass = Instant.MAX;
        schedule(decisions.wakeAt());
        return outcome;
    }

    private static boolean isReady(Waiting waiting, Decisions decisions, Instant now) {
        waiting.nextAgentRetry(now).ifPresent(decisions::wakeAt);
        return !waiting.demand.revocable()
                && decisions.reached(waiting.seenAt)
                && decisions.reached(waiting.seenAt.plus(Times.SETTLE))
                && decisions.reached(waiting.retryAt);
    }

    private Resources unavailable(View view, LiveAgent agent) {
        if (nominated.test(agent.id())) {
            return agent.unused();
        }
        var taken = memory.replacements.withheld(agent.id());
        for (var offer : view.allocation().offersOf(agent.id())) {
            taken = memory.openOffers.contains(offer.id())
                    ? taken.plus(offer.resources().exclusive())
                    : taken;
        }
        return taken;
    }

    private void remember(Decisions decisions) {
        for (var waiting : holders) {
            waiting.claim = null;
            waiting.stoppedTasks &= decisions.claims.containsKey(waiting);
        }
        decisions.claims.forEach((waiting, claim) -> waiting.claim = claim);
        holders = decisions.claims.keySet();
        promisedStart = decisions.claims.values().stream()
                .anyMatch(claim -> claim.start().isPresent());
        offersOwed = true;
        memory.remedies = Collections.unmodifiableMap(decisions.remedies);
        memory.withholding.plan(decisions.draft, decisions.holds, decisions.paused.keySet());
        status = null;
    }

    private DirectOffers directOffers(View view, Result.Draft draft, Instant now) {
        return new DirectOffers(view, draft, () -> gates.apply(view.state()), memory.openOffers::contains, now);
    }

    /** Ends a turn: serves replacement holds, and brings the withheld amounts up to date. */
    public Result.Outcome settle(Supplier<View> views, Instant now) {
        memory.openOffers.settle(now, (id, used) -> {
            memory.replacements.offerEnded(id, used);
            changed(now);
        });
        boolean due = memory.replacements.due(now);
        if (!due && !memory.withholding.anyChanged()) {
            return Result.Outcome.NOTHING;
        }
        var view = views.get();
        var draft = new Result.Draft();
        var offers = directOffers(view, draft, now);
        memory.replacements.settle(view, offers, nominated, now);
        offers.finish();
        if (memory.replacements.takeEnded()) {
            changed(now);
        }
        memory.withholding.settle(view, draft, memory.replacements::withheld);
        status = null;
        return draft.build();
    }

    public SharingStatus status() {
        if (status == null) {
            var holds = Stream.concat(memory.withholding.planned(), memory.replacements.holds())
                    .toList();
            status = new SharingStatus(
                    memory.demands.published(),
                    memory.remedies,
                    holds,
                    new SharingStatus.Counts(
                            memory.heldOffers, memory.backfillOffers, memory.releases.asked(), memory.preempted),
                    supplyNotes());
        }
        return status;
    }

    /** If several plugins rent machines, a starting machine matters more than another plugin's reason for starting none. */
    private Map<DemandKey, SupplyNote> supplyNotes() {
        if (supply == null) {
            supply = memory.supply.values().stream()
                    .flatMap(List::stream)
                    .collect(Collectors.toUnmodifiableMap(
                            note -> new DemandKey(note.frameworkId(), note.demandId()),
                            note -> note,
                            (one, other) -> other.starting() && !one.starting() ? other : one));
        }
        return supply;
    }
}

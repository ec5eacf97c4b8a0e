package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.OfferId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.demand.Demand;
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
import io.moorage.engine.sharing.status.NextStep;
import io.moorage.engine.sharing.status.SharingStatus;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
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

    private final PlannerState state = new PlannerState();
    private final Function<ClusterState, QuotaGate> gates;
    private final Predicate<AgentId> nominated;
    private Instant nextPass = Instant.MAX;
    private Instant earliestPass = Instant.MIN;
    private final Set<AgentId> joined = new LinkedHashSet<>();
    private final PassCost cost = new PassCost();
    /** Whether the last pass left anything that a change could affect. */
    private boolean engaged;

    private boolean promisedStart;
    private boolean offersOwed;
    private @Nullable SharingStatus status;

    /** @param nominated whether an agent is kept for a role whose frameworks report no demand */
    public Sharing(Function<ClusterState, QuotaGate> gates, Predicate<AgentId> nominated) {
        this.gates = gates;
        this.nominated = nominated;
    }

    /** Returns what an allocator should place first for the claimant. */
    public List<Shape> waiting(Claimant claimant, Instant now) {
        return state.demands.first(claimant, now);
    }

    /** Returns each framework's demands by ID. */
    public Map<FrameworkId, ? extends Map<String, Demand>> demands() {
        return state.demands.published();
    }

    public boolean reportsDemand(FrameworkId frameworkId) {
        return state.demands.reports(frameworkId);
    }

    public void report(FrameworkId frameworkId, SchedulerCall.ReportDemand call, Instant now) {
        state.demands.report(frameworkId, call, now, state.replacements::taskChanged);
        state.replacements.demandChanged(frameworkId);
        status = null;
        for (var demand : call.changed()) {
            state.demands
                    .find(new DemandKey(frameworkId, demand.id()))
                    .filter(waiting -> !demand.revocable())
                    .ifPresent(waiting -> schedule(Times.later(
                            now,
                            Times.earlier(waiting.seenAt, Times.plus(now, Duration.ofDays(1)))
                                    .plus(Times.SETTLE))));
            if (demand.revocable()) {
                schedule(Times.later(now, state.revocable.nextCheck()));
            }
        }
        changed(now);
    }

    public void report(FrameworkId frameworkId, ElasticTasks workload, Instant now) {
        state.releases.report(frameworkId, workload);
        status = null;
        changed(now);
    }

    public void report(FrameworkId frameworkId, SchedulerCall.ReportEveryAgent call, Instant now) {
        state.everyAgent.report(frameworkId, call, now);
    }

    /** Returns what the workloads of every agent would take of each template, by its ID. */
    public Map<String, Resources> overhead(View view, List<MachineTemplate> templates) {
        return state.everyAgent.overhead(view, state.demands, templates);
    }

    /** Returns the work that only new machines can serve, from a plan that is then discarded. It remembers only the templates. */
    public List<Shortage> shortages(
            View view,
            FrameworkId caller,
            List<MachineTemplate> templates,
            Map<FrameworkId, List<Demand>> ofVolumes,
            Instant now) {
        state.templates.put(caller, templates);
        var wants = new HashMap<Claimant, Boolean>();
        Predicate<Waiting> waits = waiting -> !waiting.demand.revocable()
                && !waiting.seenAt.isAfter(now)
                && !state.demands.staleUntil(waiting.key.frameworkId()).isAfter(now)
                && wants.computeIfAbsent(waiting.claimant(), claimant -> DirectOffers.wantsOffers(view, claimant));
        var all = state.demands.lines(waits);
        ofVolumes.forEach((id, demands) -> demands.stream()
                .filter(demand -> view.live()
                        .framework(id)
                        .filter(framework -> framework.info().roles().contains(demand.role()))
                        .isPresent())
                .forEach(demand -> all.computeIfAbsent(demand.role(), role -> new ArrayDeque<>())
                        .add(new Waiting(id, demand, 0, now))));
        if (all.isEmpty()) {
            return List.of();
        }
        var plan = new Plan(state, now);
        var ready = state.demands.lines(waits.and(waiting -> isReady(waiting, plan, now)));
        return planner(view, plan, ready, snapshot(view, agent -> unavailable(view, agent), now))
                .shortages(all, templates);
    }

    /** Takes what cannot be assigned on each agent. */
    ClusterSnapshot snapshot(View view, Function<LiveAgent, Resources> unavailable, Instant now) {
        return new ClusterSnapshot(view, state, state.asked, unavailable, now);
    }

    Plan emptyPlan(Instant now) {
        return new Plan(state, now);
    }

    private Planner planner(View view, Plan plan, Map<Role, ArrayDeque<Waiting>> lines, ClusterSnapshot cluster) {
        return new Planner(cluster, state, plan, directOffers(view, plan.draft, cluster.now), lines);
    }

    /** Replaces a plugin's notes on shortages. */
    public void supply(FrameworkId frameworkId, List<SupplyNote> notes, Instant now) {
        state.supply(frameworkId, notes.subList(0, Math.min(notes.size(), CapacitySurvey.SHORTAGES_MAX)));
        status = null;
        if (state.due.values().stream().anyMatch(NextStep::forMachine)) {
            changed(now);
        }
    }

    /** Records an answer to release requests. The filters are present if the framework declined. */
    public void answer(FrameworkId frameworkId, List<OfferId> ids, Optional<Filters> declined, Instant now) {
        if (state.releases.answer(frameworkId, ids, declined, now)) {
            changed(now);
        }
    }

    /** Follows one change that is applied to the given state. */
    public void follow(ClusterState before, Change change, Instant now) {
        switch (change) {
            case LiveChange.TaskUpdated c -> taskUpdated(before, c, now);
            case LiveChange.TaskForgotten c -> {
                state.replacements.taskChanged(c.task());
                state.withholding.tasksChanged(c.agentId());
                changed(now);
            }
            case LiveChange.TasksLaunched c -> {
                if (state.openOffers.launched(c.frameworkId(), c.agentId())) {
                    c.tasks()
                            .forEach(task -> state.onTurn.put(
                                    new TaskKey(c.frameworkId(), task.taskId()), now.plus(Times.TURN_PROTECTED)));
                }
                state.replacements.launched(c);
                state.demands.launched(c.frameworkId(), now);
                changed(now);
            }
            case LiveChange.OfferEnded c -> state.openOffers.ended(c.offerId());
            case LiveChange.FrameworkConnected c -> forget(c.frameworkId(), now);
            case LiveChange.FrameworkDropped c -> forget(c.frameworkId(), now);
            case LiveChange.FrameworkRemoved c -> forget(c.frameworkId(), now);
            case LiveChange.AgentRemoved c -> {
                state.withholding.agentRemoved(c.agentId());
                recheck(now);
            }
            case LiveChange.AgentConnected c -> {
                state.withholding.recount(c.agentId());
                agentJoined(c.agentId(), now);
            }
            case DurableChange.AgentReactivated c -> agentJoined(c.agentId(), now);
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

    private void agentJoined(AgentId agentId, Instant now) {
        if (!state.everyAgent.isEmpty()) {
            joined.add(agentId);
        }
        changed(now);
    }

    private void keepRoomOnEmptyAgents(View view, Instant now) {
        var choice = state.everyAgent.on(view, state.demands);
        joined.stream()
                .flatMap(id -> view.agent(id).stream())
                .filter(agent -> agent.tasks().isEmpty())
                .forEach(agent -> choice.apply(agent)
                        .forEach(workload -> state.replacements.agentJoined(view.state(), agent.id(), workload, now)));
        joined.clear();
    }

    private void taskUpdated(ClusterState before, LiveChange.TaskUpdated change, Instant now) {
        if (change.latest().terminal()) {
            before.agent(change.agentId())
                    .map(agent -> agent.tasks().get(change.task()))
                    .filter(task -> !task.latest().terminal() && !state.releases.isHandingOver(task.key()))
                    // An init container that succeeded is not replaced.
                    .filter(task -> change.latest() != TaskState.TASK_FINISHED
                            || GroupMemberKind.of(task.info()) != GroupMemberKind.INIT)
                    .ifPresent(task -> state.replacements.taskEnded(before, task, now));
            state.withholding.tasksChanged(change.agentId());
        }
        changed(now);
    }

    private void forget(FrameworkId frameworkId, Instant now) {
        state.forget(frameworkId);
        status = null;
        recheck(now);
    }

    private void recheck(Instant now) {
        state.replacements.checkAll();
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
        state.clockStepped(step, now);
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
        var next = Times.earlier(nextPass, state.replacements.nextWakeUp().orElse(Instant.MAX));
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
        var plan = new Plan(state, now);
        cost.began(now);
        state.onTurn.entrySet().removeIf(turn -> view.task(turn.getKey()).isEmpty() || plan.reached(turn.getValue()));
        state.asked = state.releases.refresh(view, plan.draft, now);
        engaged = false;
        var wants = new HashMap<Claimant, Boolean>();
        var lines = state.demands.lines(waiting -> isReady(waiting, plan, now)
                && wants.computeIfAbsent(waiting.claimant(), claimant -> DirectOffers.wantsOffers(view, claimant)));
        engaged = !wants.isEmpty() || state.releases.anyOpen();
        long items = state.demands.size();
        boolean flowing = lines.values().stream()
                        .flatMap(ArrayDeque::stream)
                        .filter(waiting -> waiting.isFlowing(now))
                        .count()
                == items;
        if (!lines.isEmpty()) {
            var cluster = snapshot(view, agent -> unavailable(view, agent), now);
            planner(view, plan, lines, cluster).run();
            items += cluster.spaces.size() + cluster.tasks;
        }
        new RevocablePlanner(view, state, plan, nominated, now).run();
        engaged |= !plan.revocable.claims().isEmpty();
        state.apply(view, plan, now);
        state.releases.nextExpiry().ifPresent(plan::wakeAt);
        promisedStart =
                plan.claims.values().stream().anyMatch(claim -> claim.start().isPresent());
        offersOwed = true;
        status = null;
        var outcome = plan.draft.build();
        // While ordinary offers serve all demand, every launch and exit would cause a pass that decides nothing. New
        // demand waits for SETTLE in any case.
        boolean idle = flowing
                && !lines.isEmpty()
                && outcome.changes().isEmpty()
                && outcome.effects().isEmpty()
                && state.holders.isEmpty()
                && !state.releases.anyOpen();
        earliestPass = now.plus(
                Collections.max(List.of(idle ? Times.SETTLE : INTERVAL_MIN, INTERVAL_PER_ITEM.multipliedBy(items))));
        nextPass = Instant.MAX;
        schedule(plan.wakeAt());
        return outcome;
    }

    private static boolean isReady(Waiting waiting, Plan plan, Instant now) {
        waiting.nextAgentRetry(now).ifPresent(plan::wakeAt);
        return !waiting.demand.revocable()
                && plan.reached(waiting.seenAt)
                && plan.reached(waiting.seenAt.plus(Times.SETTLE))
                && plan.reached(waiting.history.retryAt);
    }

    private Resources unavailable(View view, LiveAgent agent) {
        if (nominated.test(agent.id())) {
            return agent.unused();
        }
        var taken = state.replacements.withheld(agent.id());
        for (var offer : view.allocation().offersOf(agent.id())) {
            taken = state.openOffers.contains(offer.id())
                    ? taken.plus(offer.resources().exclusive())
                    : taken;
        }
        return taken;
    }

    private DirectOffers directOffers(View view, Result.Draft draft, Instant now) {
        return new DirectOffers(view, draft, () -> gates.apply(view.state()), state.openOffers::contains, now);
    }

    /** Ends a turn: serves replacement holds, and brings the withheld amounts up to date. */
    public Result.Outcome settle(Supplier<View> views, Instant now) {
        state.openOffers.settle(now, (id, used) -> {
            state.replacements.offerEnded(id, used);
            changed(now);
        });
        if (!joined.isEmpty()) {
            keepRoomOnEmptyAgents(views.get(), now);
        }
        boolean due = state.replacements.due(now);
        if (!due && !state.withholding.anyChanged()) {
            return Result.Outcome.NOTHING;
        }
        var view = views.get();
        var draft = new Result.Draft();
        var offers = directOffers(view, draft, now);
        state.replacements.settle(view, offers, nominated, now);
        offers.finish();
        if (state.replacements.takeEnded()) {
            changed(now);
        }
        state.withholding.settle(view, draft, state.replacements::withheld);
        status = null;
        return draft.build();
    }

    public SharingStatus status() {
        if (status == null) {
            var holds = Stream.concat(state.withholding.planned(), state.replacements.holds())
                    .toList();
            status = new SharingStatus(
                    state.demands.published(),
                    state.remedies,
                    holds,
                    new SharingStatus.Counts(
                            state.heldOffers, state.backfillOffers, state.releases.asked(), state.preempted),
                    state.supplyNotes(),
                    state.due,
                    state.releases.pinned());
        }
        return status;
    }
}

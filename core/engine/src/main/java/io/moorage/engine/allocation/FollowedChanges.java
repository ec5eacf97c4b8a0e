package io.moorage.engine.allocation;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.MinAllocatable;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.LiveChange.AgentConnected;
import io.moorage.engine.change.LiveChange.AgentDisconnected;
import io.moorage.engine.change.LiveChange.AgentNominated;
import io.moorage.engine.change.LiveChange.AgentRemoved;
import io.moorage.engine.change.LiveChange.AgentResourcesChanged;
import io.moorage.engine.change.LiveChange.AskedAgain;
import io.moorage.engine.change.LiveChange.EpochStarted;
import io.moorage.engine.change.LiveChange.FilterSet;
import io.moorage.engine.change.LiveChange.FiltersExpired;
import io.moorage.engine.change.LiveChange.FrameworkConnected;
import io.moorage.engine.change.LiveChange.FrameworkDropped;
import io.moorage.engine.change.LiveChange.FrameworkRemoved;
import io.moorage.engine.change.LiveChange.FrameworkUpdated;
import io.moorage.engine.change.LiveChange.InverseOfferAnswered;
import io.moorage.engine.change.LiveChange.InverseOfferEnded;
import io.moorage.engine.change.LiveChange.InverseOfferMade;
import io.moorage.engine.change.LiveChange.InverseStandingForgotten;
import io.moorage.engine.change.LiveChange.NominationEnded;
import io.moorage.engine.change.LiveChange.OfferEnded;
import io.moorage.engine.change.LiveChange.OffersLeft;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.change.LiveChange.OffersShared;
import io.moorage.engine.change.LiveChange.OffersUnanswered;
import io.moorage.engine.change.LiveChange.RecoverySettled;
import io.moorage.engine.change.LiveChange.RolesRevived;
import io.moorage.engine.change.LiveChange.RolesSuppressed;
import io.moorage.engine.change.LiveChange.TaskAccepted;
import io.moorage.engine.change.LiveChange.TaskForgotten;
import io.moorage.engine.change.LiveChange.TaskUpdated;
import io.moorage.engine.change.LiveChange.TasksLaunched;
import io.moorage.engine.change.MadeOffer;
import io.moorage.engine.rule.OfferRule.AgentTest;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveFramework;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.state.ResourceUse;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps an {@link AllocationIndex} up, change by change. */
final class FollowedChanges {
    private final Claimants claimants;
    private final Minimums minimums;
    private final AgentTable agents;
    private final FilterTable filters;
    private final Dimensions dimensions;
    private final Accounts accounts;
    private final EndedOffers ended;
    private final Eligibility eligibility;
    private final Slices slices;
    private final KnownKinds known;
    private final Optimists optimists;
    private final Nominations nominations;
    private final SilentClaimants silent;
    private final HeldOffers held;
    private final OfferRules rules;
    private final RevocableLedger revocable;

    FollowedChanges(AllocationIndex index) {
        claimants = index.claimants();
        minimums = index.minimums();
        agents = index.agents();
        filters = index.filters();
        dimensions = index.dimensions();
        accounts = index.accounts();
        ended = index.ended();
        eligibility = index.eligibility();
        slices = index.slices();
        known = index.known();
        optimists = index.optimists();
        nominations = index.nominations();
        silent = index.silent();
        held = index.held();
        rules = index.rules();
        revocable = index.revocable();
    }

    /** Follows one change that made {@code after} of {@code before}. */
    void follow(ClusterState before, Change change, ClusterState after) {
        switch (change) {
            // What else of it concerns offers has a live change beside it.
            case DurableChange durable -> {
                if (durable instanceof DurableChange.RoleQuotaSet) {
                    agents.roomGrew();
                    optimists.lookAgain();
                    revocable.checkLimits();
                    if (!revocable.wanted().isEmpty()) {
                        agents.allDue();
                    }
                } else if (durable instanceof DurableChange.RulesChanged
                        || durable instanceof DurableChange.TokenIssued
                        || durable instanceof DurableChange.TokenRevoked) {
                    after.live().frameworks().values().forEach(one -> askTests(one.id(), one.info(), after));
                } else if (durable instanceof DurableChange.AgentDeactivated c) {
                    withhold(c.agentId(), after);
                } else if (durable instanceof DurableChange.AgentDrainStarted c) {
                    withhold(c.agentId(), after);
                } else if (durable instanceof DurableChange.AgentMarkedGone c) {
                    withhold(c.agentId(), after);
                } else if (durable instanceof DurableChange.AgentReactivated c) {
                    withhold(c.agentId(), after);
                }
            }
            case LiveChange live -> follow(before, live, after);
        }
    }

    private void follow(ClusterState before, LiveChange change, ClusterState after) {
        switch (change) {
            case AgentConnected c -> agentConnected(before, c, after);
            case AgentDisconnected c ->
                before.agent(c.agentId()).filter(LiveAgent::connected).ifPresent(this::agentDisconnected);
            case AgentResourcesChanged c ->
                before.agent(c.agentId()).ifPresent(agent -> resourcesChanged(agent, after));
            case LiveChange.VolumesReported c -> {}
            case LiveChange.VolumeDiskReserved c ->
                before.agent(c.agentId()).ifPresent(agent -> agents.tasksChanged(agent.slot()));
            case LiveChange.DiskMeasured c -> {}
            case LiveChange.ReclaimEstimated c ->
                before.agent(c.agentId()).ifPresent(agent -> agents.tasksChanged(agent.slot()));
            case AgentRemoved c -> before.agent(c.agentId()).ifPresent(this::agentRemoved);
            case FrameworkConnected c -> frameworkConnected(c, after);
            case FrameworkUpdated c -> frameworkUpdated(c, after);
            case FrameworkDropped c -> wantNothing(c.frameworkId());
            case FrameworkRemoved c -> {
                wantNothing(c.frameworkId());
                before.live().framework(c.frameworkId()).ifPresent(framework -> forgetHeld(before, framework));
                claimants.of(c.frameworkId()).forEach(this::forget);
                claimants.remove(c.frameworkId());
                agents.roomGrew();
            }
            case OffersMade c -> offersMade(c);
            case OffersShared c -> {} // they count for their holder alone
            case OffersLeft c -> {}
            case OfferEnded c ->
                before.live().offers().find(c.offerId()).ifPresent(offer -> offerEnded(before, offer, c));
            case OffersUnanswered c -> c.roles().forEach(role -> unanswered(claimants.find(c.frameworkId(), role)));
            case AskedAgain c -> askedAgain(c);
            case FilterSet c -> filterSet(c);
            case FiltersExpired c ->
                claimants.of(c.frameworkId()).forEach(claimant -> filters.expire(claimant, c.at(), agents::due));
            case RolesSuppressed c -> c.roles().forEach(role -> want(c.frameworkId(), role, false));
            case RolesRevived c -> rolesRevived(c, after);
            case TasksLaunched c -> tasksLaunched(c, after);
            case TaskUpdated c -> {
                if (c.latest().terminal()) {
                    taskEnded(before, c.agentId(), c.task());
                }
            }
            case LiveChange.ExecutorAdded c -> executorAdded(c, after);
            case LiveChange.ExecutorRemoved c -> executorRemoved(before, c);
            case TaskForgotten c -> taskEnded(before, c.agentId(), c.task());
            case AgentNominated c -> nominations.keep(agents.slot(c.agentId()), c.role());
            case NominationEnded c -> nominationEnded(agents.slot(c.agentId()));
            case LiveChange.ResourcesWithheld c -> {
                agents.hold(agents.slot(c.agentId()), c.resources());
                agents.roomGrew();
            }
            case LiveChange.RolesPaused c -> {
                nominations.pause(c.roles());
                agents.allDue();
            }
            case LiveChange.RevocableKept c -> revocableKept(c);
            case EpochStarted c -> {}
            case RecoverySettled c -> {}
            case TaskAccepted c -> {}
            case InverseOfferMade c -> {}
            case InverseOfferEnded c -> {}
            case InverseOfferAnswered c -> {}
            case InverseStandingForgotten c -> {}
        }
    }

    /** What its tasks hold of reservations is not held any more. */
    private void forgetHeld(ClusterState before, LiveFramework framework) {
        for (var agent : before.agents()) {
            for (var executor : agent.executorsOf(framework.id())) {
                accounts.holdBeside(
                        claimants.find(framework.id(), executor.role()),
                        agent.id(),
                        executor.info().resources(),
                        -1);
            }
        }
        framework
                .tasks()
                .forEach((taskId, agentId) -> before.agent(agentId)
                        .map(agent -> agent.tasks().get(new TaskKey(framework.id(), taskId)))
                        .filter(task -> !task.latest().terminal())
                        .ifPresent(task -> accounts.holdBeside(
                                claimants.find(framework.id(), task.role()),
                                agentId,
                                task.info().resources(),
                                -1)));
    }

    private void agentConnected(ClusterState before, AgentConnected change, ClusterState after) {
        before.agent(change.agentId()).ifPresent(agent -> {
            if (agent.connected()) {
                count(agent, -1);
            }
            accounts.reserved().has(agent.info().resources(), -1);
            agent.uses().forEach(use -> uncharge(agent.id(), use));
            if (!agent.info().isLike(change.info())) {
                filters.forgetAgent(agent.slot());
            }
        });
        var agent = after.agent(change.agentId()).orElseThrow();
        revocable.registered(agent);
        revocable.checkLimits();
        count(agent, 1);
        accounts.reserved().has(agent.info().resources(), 1);
        agents.roomGrew();
        agent.tasks().values().forEach(task -> charge(after, task));
        agents.connect(change.agentId(), change.slot());
        eligibility.put(change.slot(), agent.info());
        withhold(change.agentId(), after);
    }

    private void withhold(AgentId agentId, ClusterState after) {
        int slot = agents.slot(agentId);
        if (slot >= 0) {
            agents.withhold(
                    slot,
                    after.decided().agent(agentId).orElseThrow().withheld().isPresent());
            agents.roomGrew();
        }
    }

    /** An operation made others of them; there are as many as before. */
    private void resourcesChanged(LiveAgent agent, ClusterState after) {
        agents.tasksChanged(agent.slot());
        accounts.reserved().has(agent.info().resources(), -1);
        after.agent(agent.id())
                .ifPresent(changed -> accounts.reserved().has(changed.info().resources(), 1));
        agents.roomGrew();
    }

    private void agentDisconnected(LiveAgent agent) {
        count(agent, -1);
        agents.disconnect(agent.slot());
    }

    private void agentRemoved(LiveAgent agent) {
        if (agent.connected()) {
            count(agent, -1);
        }
        accounts.reserved().has(agent.info().resources(), -1);
        agents.roomGrew();
        agent.uses().forEach(use -> uncharge(agent.id(), use));
        filters.forgetAgent(agent.slot());
        agents.remove(agent.id(), agent.slot());
        eligibility.remove(agent.slot());
        nominations.end(agent.slot());
    }

    /** The agent's amounts join the total, or leave it. */
    private void count(LiveAgent agent, int sign) {
        accounts.count(agent.info().resources(), sign);
    }

    private void charge(ClusterState state, LiveTask task) {
        if (!task.latest().terminal()) {
            charge(
                    state,
                    task.key().frameworkId(),
                    task.role(),
                    task.agentId(),
                    task.info().resources());
        }
    }

    /** A framework that is over holds nothing, whatever its tasks still use. */
    private void charge(ClusterState state, FrameworkId frameworkId, Role role, AgentId agentId, Resources resources) {
        if (state.live().framework(frameworkId).isPresent()) {
            accounts.hold(claimants.findOrAdd(frameworkId, role), agentId, resources, 1);
        }
    }

    /** What it held is free, though its framework may be over and hold nothing. */
    private void uncharge(AgentId agentId, ResourceUse use) {
        int claimant = claimants.find(use.frameworkId(), use.role());
        if (claimant >= 0) {
            accounts.hold(claimant, agentId, use.resources(), -1);
        }
        agents.roomGrew();
    }

    private void tasksLaunched(TasksLaunched change, ClusterState after) {
        int slot = agents.slot(change.agentId());
        if (slot >= 0) {
            charge(after, change.frameworkId(), change.role(), change.agentId(), change.resources());
            agents.tasksChanged(slot);
            revocable.checkLimits();
        }
    }

    private void taskEnded(ClusterState before, AgentId agentId, TaskKey key) {
        before.agent(agentId).map(agent -> agent.tasks().get(key)).ifPresent(task -> {
            if (!task.latest().terminal()) {
                uncharge(agentId, ResourceUse.of(task));
                deviceFreed(before.agent(agentId).orElseThrow(), task);
            }
            agents.tasksChanged(agents.slot(agentId));
        });
    }

    /** A filter compares totals, but the same total may now be on fewer devices. */
    private void deviceFreed(LiveAgent agent, LiveTask ended) {
        if (agent.hasDeviceTasks()
                && !Resources.BUILT_IN.containsAll(
                        ended.info().resources().flattened().byName().keySet())) {
            filters.forgetAgent(agent.slot());
            agents.due(agent.slot());
        }
    }

    private void frameworkConnected(FrameworkConnected change, ClusterState after) {
        wantNothing(change.frameworkId());
        change.info().roles().forEach(role -> want(change.frameworkId(), role, true));
        askRules(change.frameworkId(), change.info(), after);
    }

    private void forget(int claimant) {
        eligibility.ask(claimant, List.of());
        slices.want(claimant, Optional.empty());
        optimists.want(claimant, false);
        known.say(claimant, Set.of());
        revocable.forget(claimant);
        want(claimant, Optional.empty());
        held.forget(claimant);
    }

    private void want(int claimant, Optional<MinAllocatable> minimum) {
        if (minimums.want(claimant, minimum)) {
            agents.measureAgain();
        }
    }

    private void askTests(FrameworkId id, FrameworkInfo info, ClusterState after) {
        claimants.of(id).forEach(claimant -> {
            var role = claimants.claimant(claimant).role();
            var tests = info.roles().contains(role)
                    ? rules.forClaimant(after.decided(), id, role).tests(info, role)
                    : List.<AgentTest>of();
            if (!tests.containsAll(eligibility.asked(claimant))) {
                agents.allDue();
            }
            eligibility.ask(claimant, tests);
        });
    }

    private void askRules(FrameworkId id, FrameworkInfo info, ClusterState after) {
        askTests(id, info, after);
        claimants.of(id).forEach(claimant -> {
            var role = claimants.claimant(claimant).role();
            slices.want(claimant, info.offerTerms(role).slice());
            known.say(claimant, info.capabilities());
            revocable.want(claimant, RevocableLedger.wantedBy(info, role));
            optimists.want(
                    claimant,
                    info.roles().contains(role) && info.offerTerms(role).optimistic());
            want(claimant, info.offerTerms(role).minAllocatable());
        });
    }

    /** Roles that it has no more want nothing; new ones want offers, and so may old ones that were barred until now. */
    private void frameworkUpdated(FrameworkUpdated change, ClusterState after) {
        var id = change.frameworkId();
        var roles = change.info().roles();
        claimants.of(id).stream()
                .filter(claimant -> !roles.contains(claimants.claimant(claimant).role()))
                .forEach(this::wantNothing);
        after.live()
                .framework(id)
                .filter(LiveFramework::connected)
                .ifPresent(framework -> roles.stream()
                        .filter(role -> !framework.suppressed().contains(role))
                        .forEach(role -> want(id, role, true)));
        askRules(id, change.info(), after);
        agents.allDue();
    }

    private void wantNothing(FrameworkId frameworkId) {
        claimants.of(frameworkId).forEach(this::wantNothing);
    }

    /** Filters of its own stay. */
    private void unanswered(int claimant) {
        if (claimant >= 0 && claimants.wants(claimant)) {
            claimants.want(claimant, false);
            silent.add(claimant);
        }
    }

    private void askedAgain(AskedAgain change) {
        change.roles().stream()
                .filter(role -> silent.contains(claimants.find(change.frameworkId(), role)))
                .forEach(role -> want(change.frameworkId(), role, true));
        silent.askedAgain();
    }

    private void endSilence(int claimant) {
        if (silent.contains(claimant)) {
            silent.remove(claimant);
            agents.allDue(); // its offers may have kept other silent claimants waiting
        }
    }

    private void wantNothing(int claimant) {
        endSilence(claimant);
        filters.forget(claimant, agents::due);
        claimants.want(claimant, false);
    }

    private void want(FrameworkId frameworkId, Role role, boolean wants) {
        int claimant = wants ? claimants.findOrAdd(frameworkId, role) : claimants.find(frameworkId, role);
        endSilence(claimant);
        if (claimant >= 0 && claimants.want(claimant, wants)) {
            agents.allDue();
            optimists.wants(claimant);
        }
    }

    private void revocableKept(LiveChange.RevocableKept change) {
        for (var kept : revocable.keep(change.agents())) {
            int slot = agents.slot(kept.agentId());
            if (slot >= 0) {
                agents.tasksChanged(slot);
            }
            // A gang needs its offers together, including those that it declined while they were not enough.
            int claimant = claimants.find(
                    kept.claimant().frameworkId(), kept.claimant().role());
            if (kept.open() && claimant >= 0 && change.agents().contains(kept)) {
                filters.forget(claimant, agents::due);
            }
        }
    }

    private void rolesRevived(RolesRevived change, ClusterState after) {
        claimants.of(change.frameworkId()).forEach(claimant -> {
            if (change.roles().contains(claimants.claimant(claimant).role())) {
                filters.forget(claimant, agents::due);
            }
        });
        after.live()
                .framework(change.frameworkId())
                .filter(LiveFramework::connected)
                .ifPresent(framework -> change.roles().stream()
                        .filter(framework.info().roles()::contains)
                        .forEach(role -> want(change.frameworkId(), role, true)));
    }

    private void offersMade(OffersMade change) {
        int offered = 0;
        int columns = 0;
        for (var column : change.columns()) {
            var sum = new OfferedSum(dimensions);
            var claimant = column.claimant();
            int number = claimants.findOrAdd(claimant, columns++);
            for (int row = 0; row < column.size(); row++) {
                var agentId = column.agents().get(row);
                var resources = column.resources().get(row);
                agents.offered(
                        agents.slot(agentId, offered),
                        change.firstNumber() + offered++,
                        revocable.regular(agentId, resources),
                        sum);
                revocable.hold(number, agentId, resources, 1);
                accounts.share(number, agentId, resources, 1);
            }
            claimants.charge(number, sum.amounts(), column.size());
            accounts.reserved().add(claimant.role(), sum.besideQuotas());
            held.add(number, column.size());
        }
    }

    private void offerEnded(ClusterState before, MadeOffer offer, OfferEnded change) {
        long number = before.live().offers().numberOf(offer.id());
        change.end().ifPresent(end -> ended.add(number, end));
        int slot = agents.slot(offer.agentId());
        if (slot >= 0) {
            agents.offerEnded(slot, number);
        }
        int claimant = claimants.find(offer.frameworkId(), offer.role());
        if (claimant >= 0) {
            accounts.hold(claimant, offer.agentId(), offer.resources(), -1);
            if (held.full(claimant)) {
                optimists.lookAgain();
            }
            held.add(claimant, -1);
            if (held.of(claimant) == 0 && silent.contains(claimant)) {
                agents.allDue(); // silent claimants may receive offers again
            }
            agents.roomGrew();
        }
    }

    private void nominationEnded(int slot) {
        if (nominations.end(slot)) {
            agents.due(slot);
        }
    }

    private void filterSet(FilterSet change) {
        int slot = agents.slot(change.agentId());
        int claimant = claimants.find(change.frameworkId(), change.role());
        if (slot >= 0 && claimant >= 0) {
            filters.set(slot, claimant, change.refused(), change.until());
        }
    }

    private void executorAdded(LiveChange.ExecutorAdded change, ClusterState after) {
        var use = ResourceUse.of(change.executor());
        charge(after, use.frameworkId(), use.role(), change.agentId(), use.resources());
        agents.tasksChanged(agents.slot(change.agentId()));
    }

    private void executorRemoved(ClusterState before, LiveChange.ExecutorRemoved change) {
        before.agent(change.agentId())
                .map(agent -> agent.executors().get(change.executor()))
                .ifPresent(executor -> {
                    uncharge(change.agentId(), ResourceUse.of(executor));
                    agents.tasksChanged(agents.slot(change.agentId()));
                });
    }
}

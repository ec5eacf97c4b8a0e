package io.moorage.engine.preemption;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.OfferTerms.Revocable;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.TaskKey;
import io.moorage.engine.command.View;
import io.moorage.engine.preemption.Starved.Claim;
import io.moorage.engine.rule.OfferRules;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** One look at a cluster, at every task of it: who is starved, and which tasks may be ended for whom. Valid until the state changes. */
final class ClusterLook {
    private final View view;
    private final Predicate<FrameworkId> reportsDemand;
    private final ClusterState state;
    private final OfferRules rules;
    private final Guarantees guarantees;
    private final RolePriorities priorities;
    private final Holdings holdings;
    private final Map<Role, Resources> used;

    /** @param reportsDemand frameworks that the planner of demand serves instead */
    ClusterLook(View view, Predicate<FrameworkId> reportsDemand) {
        this.reportsDemand = reportsDemand;
        this.view = view;
        state = view.state();
        rules = OfferRules.of(view.config().allocation());
        guarantees = new Guarantees(state.decided().roles());
        priorities = new RolePriorities(state.decided().roles());
        holdings = Holdings.of(state);
        used = guarantees.within(holdings.used());
        guarantees.within(holdings.reserved()).forEach((role, amounts) -> used.merge(role, amounts, Resources::plus));
    }

    /** The highest priority first, then in the order of the tree. */
    List<Starved> starved() {
        var held = guarantees.within(holdings.offered());
        used.forEach((role, amounts) -> held.merge(role, amounts, Resources::plus));
        var unoffered = guarantees.owed(held);
        var starved = new ArrayList<Starved>();
        guarantees.owed(used).forEach((role, owed) -> {
            var wanting = wanting(role);
            if (!wanting.isEmpty()) {
                starved.add(new Starved(role, owed, unoffered.getOrDefault(role, Resources.NONE), wanting));
            }
        });
        starved.sort(Comparator.comparingInt(one -> -priority(one.role())));
        return starved;
    }

    private List<Claim> wanting(Role role) {
        return state.live().frameworks().values().stream()
                .filter(framework -> framework.connected() && !reportsDemand.test(framework.id()))
                .sorted(Comparator.comparing(framework -> framework.id().value()))
                .flatMap(framework -> framework.info().roles().stream()
                        .filter(own ->
                                own.within(role) && !framework.suppressed().contains(own))
                        .filter(own ->
                                !framework.info().offerTerms(own).revocable().equals(Optional.of(Revocable.IDLE_ONLY)))
                        .map(own -> new Claim(framework, own)))
                .toList();
    }

    int priority(Role role) {
        return priorities.of(role).value();
    }

    /** What is ended for it, and is not over yet. */
    boolean ending(Role role) {
        return state.decided().killIntents().values().stream()
                .anyMatch(intent -> intent.preemption()
                                .filter(why -> why.role().equals(role))
                                .isPresent()
                        && task(intent.agentId(), intent.task()).isPresent());
    }

    /**
     * The agents that the role's frameworks may be offered, with what may be ended there.
     *
     * @param nominated agents that are kept for a role already
     */
    List<AgentRoom> rooms(Starved starved, Map<AgentId, Role> nominated) {
        var within = shortLimit(starved);
        return state.offerableAgents().stream()
                .filter(agent ->
                        nominated.getOrDefault(agent.id(), starved.role()).equals(starved.role()))
                .filter(agent -> starved.wanting().stream()
                        .anyMatch(claim -> rules.mayBeOffered(claim.framework().info(), claim.role(), agent.info())))
                .sorted(Comparator.comparing(LiveAgent::slot))
                .map(agent -> room(agent, starved.role(), within))
                .toList();
    }

    private AgentRoom room(LiveAgent agent, Role starved, Optional<Role> within) {
        // Where a limit is short, what is free is not to be had either.
        var free = within.isPresent() ? Resources.NONE : counted(agent.unused());
        for (var offer : view.allocation().offersOf(agent.id())) {
            // What others are offered comes back by itself when they do not use it: no task dies for that.
            free = offer.role().within(starved) ? free.minusUpTo(counted(offer.resources())) : free;
        }
        var candidates = new ArrayList<Candidate>();
        for (var task : agent.tasks().values()) {
            if (task.latest().terminal()) {
                continue;
            }
            var frees = counted(task.info().resources());
            if (state.decided().killIntents().containsKey(task.key())) {
                free = free.plus(frees);
            } else if (mayBeEnded(task, starved)
                    && within.filter(above -> !task.role().within(above)).isEmpty()) {
                candidates.add(new Candidate(task.key(), task.role(), priority(task.role()), frees));
            }
        }
        if (!agent.hasDeviceTasks()) {
            return new AgentRoom(agent.id(), agent.slot(), free, candidates);
        }
        return new AgentRoom(
                agent.id(),
                agent.slot(),
                free,
                candidates,
                victims -> agent.devicesWithout(task ->
                        state.decided().killIntents().containsKey(task.key())
                                || victims.stream()
                                        .anyMatch(victim -> victim.task().equals(task.key()))));
    }

    private boolean mayBeEnded(LiveTask task, Role starved) {
        return priority(task.role()) < priority(starved)
                && priorities.preemptible(task.role(), task.info())
                && state.live().framework(task.key().frameworkId()).isPresent();
    }

    private static Resources counted(Resources some) {
        return Holdings.counted(some).scalars();
    }

    /** A role above that may not hold as much more: then room is only made by ending what is in it. The nearest such. */
    private Optional<Role> shortLimit(Starved starved) {
        return state.decided().roles().values().stream()
                .filter(role -> starved.role().within(role.role()))
                .filter(role -> role.quota().limits().keySet().stream().anyMatch(name -> {
                    long held = holdings.within(role.role()).thousandths(name);
                    return starved.unoffered().thousandths(name) > role.quota().limit(name) - held;
                }))
                .map(role -> role.role())
                .max(Role.BY_TREE);
    }

    /** What roles hold beyond their guarantees; what is ended already is held no more. */
    Surplus surplus(Role starved) {
        var held = new HashMap<>(used);
        for (var intent : state.decided().killIntents().values()) {
            task(intent.agentId(), intent.task())
                    .ifPresent(task ->
                            held.replaceAll((role, amounts) -> task.role().within(role)
                                    ? amounts.minusUpTo(counted(task.info().resources()))
                                    : amounts));
        }
        return new Surplus(guarantees, starved, held);
    }

    private Optional<LiveTask> task(Optional<AgentId> agentId, TaskKey key) {
        return agentId.flatMap(state::agent)
                .map(agent -> agent.tasks().get(key))
                .filter(task -> !task.latest().terminal());
    }
}

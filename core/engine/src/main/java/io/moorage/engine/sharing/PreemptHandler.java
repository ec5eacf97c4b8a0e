package io.moorage.engine.sharing;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.change.Preemption;
import io.moorage.engine.command.Command;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.explain.Plural;
import io.moorage.engine.preemption.RolePriorities;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Preempts tasks for the guarantees of frameworks that report no demand. The master cannot offer to them directly, so it nominates
 * each victim's agent for the role until the role has been offered it. It serves one role per check, and preempts nothing more for
 * that role while its victims are stopping.
 */
public final class PreemptHandler implements Handler<Command.Preempt> {
    /** How long a nomination outlasts its victims. A role that has not taken the agent by then does not need it. */
    private static final Duration NOMINATED = Duration.ofSeconds(30);

    private static final Duration GRACE_DEFAULT = Duration.ofSeconds(10);
    private static final int TASKS_NAMED = 3;

    private final StarvedRoles roles;
    private final Sharing sharing;

    public PreemptHandler(StarvedRoles roles, Sharing sharing) {
        this.roles = roles;
        this.sharing = sharing;
    }

    @Override
    public Result.Outcome handle(View view, Command.Preempt command, Instant now) {
        var plan = sharing.emptyPlan(now);
        var demands = ImplicitDemand.all(view.state(), sharing::reportsDemand);
        roles.starved(demands.stream().map(ImplicitDemand::role).toList(), now);
        endNominations(view, plan, now);
        var due = roles.due(now);
        for (var demand : demands) {
            if (due.contains(demand.role()) && preempt(view, demand, plan, now)) {
                break;
            }
        }
        roles.looked(now);
        return plan.draft.build();
    }

    private void endNominations(View view, Plan plan, Instant now) {
        var ended = roles.nominations().entrySet().stream()
                .filter(entry -> !entry.getValue().until().isAfter(now)
                        || !roles.isStarved(entry.getValue().role())
                        || view.agent(entry.getKey()).isEmpty())
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(AgentId::value))
                .toList();
        for (var agent : ended) {
            roles.nominations().remove(agent);
            plan.draft.change(new LiveChange.NominationEnded(agent));
        }
    }

    private boolean preempt(View view, ImplicitDemand demand, Plan plan, Instant now) {
        var role = demand.role();
        var starvation = roles.of(role);
        if (ClusterSnapshot.isPreemptingFor(view, role)) {
            starvation.note(role, now, "waiting for preempted tasks to terminate");
            return false;
        }
        if (demand.unoffered().isEmpty()) {
            starvation.note(
                    role, now, "outstanding offers cover the role's guarantee; its frameworks need to accept them");
            return false;
        }
        var nominated = roles.nominated();
        var search = new GuaranteeSearch(
                sharing.snapshot(view, agent -> offeredTo(view, role, agent), now),
                demand,
                agent -> nominated.getOrDefault(agent, role).equals(role));
        var victims = search.victims();
        if (victims.isEmpty()) {
            starvation.note(role, now, search.whyNone());
            return false;
        }
        kill(view, demand, victims, plan, now);
        starvation.preempts(victims.size(), now);
        starvation.note(role, now, describe(victims));
        plan.draft.effect(new Effect.Note("Role '%s' is %s short of its guarantee; %s."
                .formatted(role.value(), text(demand.owed()), describe(victims))));
        return true;
    }

    /** Offers to other roles come back unless they are used, so no task is killed for what they hold. */
    private static Resources offeredTo(View view, Role role, LiveAgent agent) {
        return Resources.sum(view.allocation().offersOf(agent.id()).stream()
                .filter(offer -> offer.role().within(role))
                .map(offer -> Holdings.counted(offer.resources()).scalars())
                .toList());
    }

    private void kill(View view, ImplicitDemand demand, List<Running> victims, Plan plan, Instant now) {
        var role = demand.role();
        var priorities = new RolePriorities(view.decided().roles());
        var graces = new LinkedHashMap<AgentId, Duration>();
        for (var victim : victims) {
            var message =
                    "Preempted for role '%s' (priority %d), which is %s short of its guarantee; role '%s' has priority %d."
                            .formatted(
                                    role.value(),
                                    priorities.of(role).value(),
                                    text(demand.owed()),
                                    victim.role().value(),
                                    priorities.of(victim.role()).value());
            plan.preempt(victim, new Preemption(role, message));
            graces.merge(
                    victim.space.agent.id(),
                    victim.task.info().killGracePeriod().orElse(GRACE_DEFAULT),
                    BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
        graces.forEach((agent, grace) -> {
            roles.nominations()
                    .put(
                            agent,
                            new StarvedRoles.Nomination(role, now.plus(grace).plus(NOMINATED)));
            plan.draft.change(new LiveChange.AgentNominated(agent, role));
        });
    }

    private static String describe(List<Running> victims) {
        var owners = victims.stream()
                .map(task -> "'" + task.role().value() + "'")
                .distinct()
                .sorted()
                .toList();
        var named = victims.stream()
                .map(task -> "'" + task.task.key().taskId().value() + "'")
                .sorted()
                .limit(TASKS_NAMED);
        return "preempting %s of %s %s on %s: %s%s"
                .formatted(
                        Plural.of(victims.size(), "task"),
                        owners.size() == 1 ? "role" : "roles",
                        String.join(", ", owners),
                        Plural.of(
                                (int) victims.stream()
                                        .map(task -> task.space)
                                        .distinct()
                                        .count(),
                                "agent"),
                        named.collect(Collectors.joining(", ")),
                        victims.size() > TASKS_NAMED ? " and %d more".formatted(victims.size() - TASKS_NAMED) : "");
    }

    private static String text(Resources amounts) {
        return amounts.byName().entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
    }
}

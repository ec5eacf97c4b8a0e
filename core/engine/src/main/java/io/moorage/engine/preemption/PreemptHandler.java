package io.moorage.engine.preemption;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.change.LiveChange.AgentNominated;
import io.moorage.engine.change.LiveChange.NominationEnded;
import io.moorage.engine.change.Preemption;
import io.moorage.engine.command.Command.Preempt;
import io.moorage.engine.command.Handler;
import io.moorage.engine.command.Result.Outcome;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.effect.Effect.Note;
import io.moorage.engine.effect.Effect.SendToAgent;
import io.moorage.engine.explain.Plural;
import io.moorage.engine.preemption.StarvedRoles.Nomination;
import io.moorage.engine.state.LiveAgent;
import io.moorage.link.ToAgent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Ends tasks of lower priority for roles that have been starved for long enough, as few as make room for what each is owed, and keeps
 * their agents for it until it has been offered what they held. A task has its usual time to end. One round at a time: nothing more is
 * ended for a role while something is. It serves only frameworks that report no demand.
 */
public final class PreemptHandler implements Handler<Preempt> {
    /** How long an agent is kept after its tasks should be over: who has not been offered it by then, or refused it, does not need it. */
    static final Duration KEPT = Duration.ofSeconds(30);

    /** What is allowed for the end of a task that says nothing of it. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final StarvedRoles roles;
    private final Predicate<FrameworkId> reportsDemand;

    /** @param roles followed by whoever applies the changes; what is learned in a look is noted here */
    public PreemptHandler(StarvedRoles roles, Predicate<FrameworkId> reportsDemand) {
        this.reportsDemand = reportsDemand;
        this.roles = roles;
    }

    @Override
    public Outcome handle(View view, Preempt command, Instant now) {
        var round = new Round(view, now);
        round.run();
        roles.looked(now);
        return new Outcome(round.changes, round.effects);
    }

    /** One look. */
    private final class Round {
        private final View view;
        private final Instant now;
        private final List<Change> changes = new ArrayList<>();
        private final List<Effect> effects = new ArrayList<>();

        Round(View view, Instant now) {
            this.view = view;
            this.now = now;
        }

        void run() {
            var look = new ClusterLook(view, reportsDemand);
            var starved = look.starved();
            roles.starved(starved.stream().map(Starved::role).toList(), now);
            endNominations();
            var due = roles.due(now);
            // One role a round: what is ended for it is part of the next look.
            for (var one : starved) {
                if (due.contains(one.role()) && preempt(look, one)) {
                    return;
                }
            }
        }

        private void endNominations() {
            var ended = new ArrayList<AgentId>();
            roles.nominations().forEach((agent, nomination) -> {
                if (!nomination.until().isAfter(now)
                        || !roles.isStarved(nomination.role())
                        || view.agent(agent).isEmpty()) {
                    ended.add(agent);
                }
            });
            ended.stream().sorted(Comparator.comparing(AgentId::value)).forEach(agent -> {
                roles.nominations().remove(agent);
                changes.add(new NominationEnded(agent));
            });
        }

        private boolean preempt(ClusterLook look, Starved starved) {
            var role = starved.role();
            var starvation = roles.of(role);
            if (look.ending(role)) {
                starvation.note(role, now, "waiting for preempted tasks to terminate");
                return false;
            }
            if (starved.unoffered().isEmpty()) {
                starvation.note(
                        role, now, "outstanding offers cover the role's guarantee; its frameworks need to accept them");
                return false;
            }
            var rooms = look.rooms(starved, roles.nominated());
            var plan = PreemptionPlan.of(starved.need(), rooms, look.surplus(role));
            if (plan.isEmpty()) {
                starvation.note(role, now, whyNobody(look, starved, rooms));
                return false;
            }
            end(look, starved, plan);
            return true;
        }

        private String whyNobody(ClusterLook look, Starved starved, List<AgentRoom> rooms) {
            if (rooms.isEmpty()) {
                return "no agent is eligible for the role's frameworks";
            }
            int candidates =
                    rooms.stream().mapToInt(room -> room.candidates().size()).sum();
            return candidates == 0
                    ? "no preemptible task with a priority below %d is running on the %s eligible for the role's frameworks"
                            .formatted(look.priority(starved.role()), Plural.of(rooms.size(), "agent"))
                    : "preemption would not help (%s): either enough is already free and the role's frameworks are not accepting it, the candidates are protected by their own guarantees, or no agent would have room for the requested size"
                            .formatted(Plural.of(candidates, "candidate task"));
        }

        private void end(ClusterLook look, Starved starved, List<Victims> plan) {
            var role = starved.role();
            int priority = look.priority(role);
            int count = 0;
            for (var victims : plan) {
                var agent = view.agent(victims.agentId()).orElseThrow();
                var grace = Duration.ZERO;
                for (var victim : victims.tasks()) {
                    var sentence =
                            "Preempted for role '%s' (priority %d), which is %s short of its guarantee; role '%s' has priority %d."
                                    .formatted(
                                            role.value(),
                                            priority,
                                            text(starved.owed()),
                                            victim.role().value(),
                                            victim.priority());
                    end(agent, victim, new Preemption(role, sentence));
                    grace = max(grace, grace(agent, victim));
                    count++;
                }
                roles.nominations()
                        .put(agent.id(), new Nomination(role, now.plus(grace).plus(KEPT)));
                changes.add(new AgentNominated(agent.id(), role));
            }
            var starvation = roles.of(role);
            starvation.preempts(count, now);
            starvation.note(role, now, told(plan, count));
            effects.add(new Note("Role '%s' is %s short of its guarantee; %s."
                    .formatted(role.value(), text(starved.owed()), told(plan, count))));
        }

        private void end(LiveAgent agent, Candidate victim, Preemption why) {
            var key = victim.task();
            changes.add(new KillIntended(key, Optional.of(agent.id()), Optional.empty(), Optional.of(why)));
            effects.add(new SendToAgent(
                    agent.session(), new ToAgent.Kill(key.frameworkId(), key.taskId(), Optional.empty())));
        }
    }

    private static Duration grace(LiveAgent agent, Candidate victim) {
        return Optional.ofNullable(agent.tasks().get(victim.task()))
                .flatMap(task -> task.info().killGracePeriod())
                .orElse(GRACE);
    }

    private static Duration max(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    private static String told(List<Victims> plan, int count) {
        var victims = new TreeSet<String>();
        var roles = new HashSet<String>();
        plan.forEach(one -> one.tasks().forEach(task -> {
            victims.add("'%s'".formatted(task.task().taskId().value()));
            roles.add("'%s'".formatted(task.role().value()));
        }));
        var named = victims.stream().limit(3).collect(Collectors.joining(", "));
        return "preempting %s of %s %s on %s: %s%s"
                .formatted(
                        Plural.of(count, "task"),
                        roles.size() == 1 ? "role" : "roles",
                        roles.stream().sorted().collect(Collectors.joining(", ")),
                        Plural.of(plan.size(), "agent"),
                        named,
                        victims.size() > 3 ? " and %d more".formatted(victims.size() - 3) : "");
    }

    private static String text(Resources amounts) {
        return amounts.byName().entrySet().stream()
                .map(entry -> "%s %s".formatted((Scalar) entry.getValue(), entry.getKey()))
                .collect(Collectors.joining(", "));
    }
}

package io.moorage.simulation;

import io.moorage.api.AgentId;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.RolePriority;
import io.moorage.api.TaskKey;
import io.moorage.engine.change.DurableChange.KillIntended;
import io.moorage.engine.change.LiveChange.AgentNominated;
import io.moorage.engine.change.LiveChange.EpochStarted;
import io.moorage.engine.change.LiveChange.NominationEnded;
import io.moorage.engine.change.LiveChange.OffersMade;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.DecidedRole;
import io.moorage.engine.state.Holdings;
import io.moorage.engine.state.LiveTask;
import io.moorage.engine.turn.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * I14: a task is ended for another role only if that role lacks some of its guarantee and the task's role has a lower priority and is
 * preemptible; no role falls below its own guarantee by it; no victim could be spared; what becomes free is offered to nobody else while
 * it is kept, and it is kept for a bounded time; and a role has tasks ended for it again only after it has waited again.
 * {@link ReplacementPlaces} defines the one exception for offers.
 */
final class PreemptionInvariant {
    /** Until when an agent is kept at most: the end of a task, the time it is kept, and a look. */
    private static final Duration KEPT_MAX = Duration.ofSeconds(60);

    /** A master that keeps an agent looks more often than this. When nothing is released for longer, a commit holds it up. */
    private static final Duration HELD_UP = Duration.ofSeconds(10);

    private final Duration preemptAfter;
    private final Map<AgentId, Kept> kept = new HashMap<>();
    private final Map<Role, Instant> rounds = new HashMap<>();
    private final ReplacementPlaces places = new ReplacementPlaces();
    private Optional<ClusterState> before = Optional.empty();
    private Instant released = Instant.MIN;

    private record Kept(Role role, Instant since) {}

    PreemptionInvariant(Duration preemptAfter) {
        this.preemptAfter = preemptAfter;
    }

    /**
     * Returns the rule that a turn violated, if any. Turns must be passed in order.
     *
     * @param now when the turn was released
     * @param decidedAt when the turn was decided; a slow commit releases it much later
     * @param killedAt when a kill was decided
     */
    Optional<String> brokenBy(Turn turn, Instant now, Instant decidedAt, Function<KillIntended, Instant> killedAt) {
        var earlier = before.orElse(ClusterState.EMPTY);
        before = Optional.of(turn.after());
        forgive(now);
        places.follow(earlier, turn, decidedAt);
        var victims = new ArrayList<KillIntended>();
        for (var change : turn.changes()) {
            switch (change) {
                case EpochStarted started -> {
                    kept.clear();
                    rounds.clear();
                }
                case AgentNominated nominated -> kept.put(nominated.agentId(), new Kept(nominated.role(), now));
                case NominationEnded ended -> kept.remove(ended.agentId());
                case KillIntended kill -> {
                    if (kill.preemption().isPresent()
                            && !RemedyInvariant.isForDemand(turn, kill)
                            && !RevocableInvariant.isEviction(earlier, kill)
                            && !earlier.decided().killIntents().containsKey(kill.task())) {
                        victims.add(kill);
                    }
                }
                case OffersMade made -> {
                    var stolen = stolen(turn.after(), made);
                    if (stolen.isPresent()) {
                        return stolen;
                    }
                }
                default -> {}
            }
        }
        // An agent that is removed and registers again is empty, and is no longer held.
        kept.keySet().removeIf(agent -> turn.after().agent(agent).isEmpty());
        return keptTooLong(now)
                .or(() -> victims.isEmpty()
                        ? Optional.empty()
                        : new Round(earlier, victims).broken(killedAt.apply(victims.getFirst())));
    }

    /** What was decided while a commit took long is released late, the end of a nomination, too: that time does not count. */
    private void forgive(Instant now) {
        if (released.isBefore(now.minus(HELD_UP))) {
            var held = Duration.between(released, now);
            kept.replaceAll((agent, one) -> new Kept(one.role(), one.since().plus(held)));
        }
        released = now;
    }

    private Optional<String> stolen(ClusterState state, OffersMade made) {
        long number = made.firstNumber();
        for (var column : made.columns()) {
            for (int row = 0; row < column.size(); row++, number++) {
                var agent = column.agents().get(row);
                var keptFor = kept.get(agent);
                // Revocable tasks do not reduce what the starved role is offered.
                boolean regular =
                        !column.resources().get(row).nonRevocable().scalars().isEmpty();
                if (keptFor != null
                        && regular
                        && !column.claimant().role().within(keptFor.role())
                        && !places.claim(
                                state.live().offers().idOf(number),
                                column.claimant(),
                                agent,
                                column.resources().get(row))) {
                    return Optional.of("I14: agent '%s' is held for role '%s' but was offered to role '%s'."
                            .formatted(
                                    agent.value(),
                                    keptFor.role().value(),
                                    column.claimant().role().value()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> keptTooLong(Instant now) {
        return kept.entrySet().stream()
                .filter(entry -> entry.getValue().since().plus(KEPT_MAX).isBefore(now))
                .map(entry -> "I14: agent '%s' has been held too long for role '%s', since %s."
                        .formatted(
                                entry.getKey().value(),
                                entry.getValue().role().value(),
                                entry.getValue().since()))
                .findFirst();
    }

    /** The victims of one turn, all for one role. */
    private final class Round {
        private final ClusterState state;
        private final Holdings holdings;
        private final Role role;
        private final List<LiveTask> victims = new ArrayList<>();

        Round(ClusterState state, List<KillIntended> kills) {
            this.state = state;
            holdings = Holdings.of(state);
            role = kills.getFirst().preemption().orElseThrow().role();
            kills.forEach(kill -> victims.add(task(kill)));
        }

        private LiveTask task(KillIntended kill) {
            return Optional.ofNullable(state.agent(kill.agentId().orElseThrow())
                            .orElseThrow()
                            .tasks()
                            .get(kill.task()))
                    .orElseThrow();
        }

        Optional<String> broken(Instant now) {
            var last = rounds.put(role, now);
            if (last != null && last.plus(preemptAfter).isAfter(now)) {
                return Optional.of(
                        "I14: tasks were preempted for role '%s' at %s and again at %s, before the preemption delay expired."
                                .formatted(role.value(), last, now));
            }
            if (lacks().isEmpty()) {
                return Optional.of("I14: role '%s' already has its guarantee, but tasks were preempted for it."
                        .formatted(role.value()));
            }
            return victims.stream()
                    .flatMap(task -> mayNotBe(task).stream())
                    .findFirst()
                    .or(this::belowAGuarantee)
                    .or(this::spared);
        }

        /** Of its own guarantee, with what its frameworks are offered. */
        private Resources lacks() {
            return Resources.of(state.decided().role(role).quota().guarantees()).minusUpTo(holdings.within(role));
        }

        private Optional<String> mayNotBe(LiveTask task) {
            boolean lower = priority(task.role()).value() < priority(role).value();
            boolean preemptible = priority(task.role()).preemptible()
                    || "true".equals(task.info().labels().get(RolePriority.PREEMPTIBLE_LABEL));
            return lower && preemptible
                    ? Optional.empty()
                    : Optional.of("I14: task '%s' of role '%s' (%s) must not be preempted for role '%s' (%s)."
                            .formatted(
                                    task.key().taskId().value(),
                                    task.role().value(),
                                    priority(task.role()),
                                    role.value(),
                                    priority(role)));
        }

        private RolePriority priority(Role of) {
            var known = state.decided().roles().values().stream()
                    .filter(decided ->
                            of.within(decided.role()) && decided.priority().isPresent())
                    .max((one, other) -> Integer.compare(
                            one.role().value().length(), other.role().value().length()));
            return known.flatMap(DecidedRole::priority).orElse(RolePriority.DEFAULT);
        }

        private Optional<String> belowAGuarantee() {
            return state.decided().roles().values().stream()
                    .filter(other -> !role.within(other.role()))
                    .flatMap(other -> other.quota().guarantees().entrySet().stream()
                            .filter(guarantee -> {
                                long lost = counted(within(other.role())).thousandths(guarantee.getKey());
                                long rest = holdings.usedWithin(other.role()).thousandths(guarantee.getKey()) - lost;
                                return lost > 0 && rest < guarantee.getValue().thousandths();
                            })
                            .map(guarantee -> "I14: role '%s' falls below its guarantee of '%s'."
                                    .formatted(other.role().value(), guarantee.getKey())))
                    .findFirst();
        }

        private List<LiveTask> within(Role other) {
            return victims.stream().filter(task -> task.role().within(other)).toList();
        }

        /** Where one agent has room for all that is lacking: without any one of the victims it has not. */
        private Optional<String> spared() {
            Set<AgentId> agents = new HashSet<>();
            victims.forEach(task -> agents.add(task.agentId()));
            if (agents.size() != 1) {
                return Optional.empty();
            }
            var agent = state.agent(agents.iterator().next()).orElseThrow();
            var room = counted(victims).plus(Holdings.counted(agent.unused()).scalars());
            for (var offer : state.live().offers().all()) {
                if (offer.agentId().equals(agent.id()) && offer.role().within(role)) {
                    room = room.minusUpTo(Holdings.counted(offer.resources()).scalars());
                }
            }
            for (var task : agent.tasks().values()) {
                boolean ends = !task.latest().terminal()
                        && state.decided().killIntents().containsKey(task.key());
                room = ends
                        ? room.plus(Holdings.counted(task.info().resources()).scalars())
                        : room;
            }
            var lacks = lacks();
            var all = room;
            boolean enough = covers(room, lacks);
            return victims.stream()
                    .filter(task -> enough && covers(all.minusUpTo(counted(List.of(task))), lacks))
                    .map(task -> "I14: task '%s' was preempted for role '%s' unnecessarily."
                            .formatted(task.key().taskId().value(), role.value()))
                    .findFirst();
        }

        private static boolean covers(Resources room, Resources need) {
            return need.byName().keySet().stream().allMatch(name -> room.thousandths(name) >= need.thousandths(name));
        }
    }

    private static Resources counted(List<LiveTask> tasks) {
        return tasks.stream()
                .map(task -> Holdings.counted(task.info().resources()).scalars())
                .reduce(Resources.NONE, Resources::plus);
    }

    /** Tasks that a turn has ended for another role's sake. */
    static Set<TaskKey> victims(Turn turn) {
        Set<TaskKey> victims = new HashSet<>();
        for (var change : turn.changes()) {
            if (change instanceof KillIntended kill && kill.preemption().isPresent()) {
                victims.add(kill.task());
            }
        }
        return victims;
    }
}

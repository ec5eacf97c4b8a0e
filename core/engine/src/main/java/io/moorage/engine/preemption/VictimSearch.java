package io.moorage.engine.preemption;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Chooses the tasks to stop on one agent. It assumes that all candidates stop, and then spares each one, from the most important to
 * the least, if the others still make enough room. So no victim is needless, and none has a higher priority than necessary. It
 * tries several orders among equal priorities and takes the cheapest result. The method is that of Kubernetes' scheduler ("Pod
 * Priority and Preemption").
 */
public final class VictimSearch {
    private static final Comparator<Candidate> COSTLIER =
            Comparator.comparingDouble(candidate -> -candidate.lostWork());

    private final UnaryOperator<List<Candidate>> together;

    /** @param together returns as many of the tasks as may be stopped together, preferring earlier ones */
    public VictimSearch(UnaryOperator<List<Candidate>> together) {
        this.together = together;
    }

    /** Returns the cheapest victims; empty if all candidates together do not make enough room. */
    public Optional<Victims> on(AgentRoom agent, Resources need) {
        var larger = Comparator.<Candidate>comparingDouble(candidate -> -part(candidate.frees(), need));
        var orders = new ArrayList<>(List.of(larger, larger.reversed(), COSTLIER.thenComparing(larger)));
        if (agent.candidates().stream().anyMatch(candidate -> candidate.group().size() > 1)) {
            // With the members of each group side by side, the victims come from as few groups as possible.
            var byGroup = Comparator.<Candidate>comparingInt(
                    candidate -> candidate.group().size());
            Stream.of(byGroup, byGroup.reversed())
                    .map(order -> order.thenComparing(COSTLIER)
                            .thenComparing(
                                    candidate -> candidate.group().getFirst().toString()))
                    .forEach(order -> orders.add(order.thenComparing(larger)));
        }
        return orders.stream()
                .map(order -> Comparator.comparingInt((Candidate candidate) -> -candidate.priority())
                        .thenComparing(order)
                        .thenComparing(COSTLIER)
                        .thenComparing(candidate -> candidate.task().toString()))
                .flatMap(importantFirst -> spare(agent, need, importantFirst).stream())
                .min(Victims.BEST_FIRST);
    }

    private Optional<Victims> spare(AgentRoom agent, Resources need, Comparator<Candidate> importantFirst) {
        var allowed = allowed(agent, importantFirst);
        var room = allowed.stream().map(Candidate::frees).reduce(agent.free(), Resources::plus);
        var devices = agent.devices().apply(allowed);
        if (!covers(room, need) || !devices.fits(need)) {
            return Optional.empty();
        }
        var victims = new ArrayList<Candidate>();
        var gone = new ArrayList<>(allowed);
        for (var candidate : allowed) {
            var less = room.minusUpTo(candidate.frees());
            if (covers(less, need) && (!devices.restricts() || fitsBeside(agent, need, gone, candidate))) {
                room = less;
                if (devices.restricts()) {
                    gone.remove(candidate);
                }
            } else {
                victims.add(candidate);
            }
        }
        return Optional.of(new Victims(agent.agentId(), agent.slot(), victims, part(room, need)));
    }

    private static boolean fitsBeside(AgentRoom agent, Resources need, List<Candidate> gone, Candidate spared) {
        return agent.devices()
                .apply(gone.stream().filter(other -> !other.equals(spared)).toList())
                .fits(need);
    }

    /** Those that may be ended together, the most important first; where a role may not lose them all, its least important. */
    private List<Candidate> allowed(AgentRoom agent, Comparator<Candidate> importantFirst) {
        var leastFirst =
                agent.candidates().stream().sorted(importantFirst.reversed()).toList();
        return together.apply(leastFirst).reversed();
    }

    /** As much of the need as the agent can make room for. */
    public Resources most(AgentRoom agent, Resources need) {
        var order = Comparator.comparingInt((Candidate candidate) -> -candidate.priority())
                .thenComparing(COSTLIER)
                .thenComparing(candidate -> candidate.task().toString());
        var allowed = allowed(agent, order);
        return agent.devices()
                .apply(allowed)
                .whole(allowed.stream()
                        .map(Candidate::frees)
                        .reduce(agent.free(), Resources::plus)
                        .intersect(need));
    }

    /** How many times the need it is, over all resources that are needed. */
    public static double part(Resources some, Resources need) {
        double sum = 0;
        for (var entry : need.byName().entrySet()) {
            sum += some.thousandths(entry.getKey()) / (double) ((Scalar) entry.getValue()).thousandths();
        }
        return sum;
    }

    static boolean covers(Resources room, Resources need) {
        return need.byName().keySet().stream().allMatch(name -> room.thousandths(name) >= need.thousandths(name));
    }
}

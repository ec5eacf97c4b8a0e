package io.moorage.engine.preemption;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Which tasks of an agent are ended for so much room. All that may be ended are gone through from the most to the least important, and
 * each is spared without which the others still make enough room: so no victim could be spared, and none of a higher priority dies where
 * those of lower ones do. Of equal priority once the larger and once the smaller are spared first, and the better of the two is taken:
 * the first frees little beyond the need, the second ends few tasks. The way of sparing is that of Kubernetes' scheduler, "Pod Priority
 * and Preemption".
 */
public final class VictimSearch {
    private final UnaryOperator<List<Candidate>> together;

    /** @param together returns as many of the tasks as may be stopped together, preferring earlier ones */
    public VictimSearch(UnaryOperator<List<Candidate>> together) {
        this.together = together;
    }

    /** The best of the agent; empty if all together do not make enough room. */
    public Optional<Victims> on(AgentRoom agent, Resources need) {
        var larger = Comparator.<Candidate>comparingDouble(candidate -> -part(candidate.frees(), need));
        return Optional.of(List.of(larger, larger.reversed()))
                .flatMap(orders -> orders.stream()
                        .map(order -> Comparator.comparingInt((Candidate candidate) -> -candidate.priority())
                                .thenComparing(order)
                                .thenComparing(candidate -> candidate.task().toString()))
                        .flatMap(importantFirst -> spare(agent, need, importantFirst).stream())
                        .min(Victims.BEST_FIRST));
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
    Resources most(AgentRoom agent, Resources need) {
        var order = Comparator.comparingInt((Candidate candidate) -> -candidate.priority())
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
    static double part(Resources some, Resources need) {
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

package io.moorage.engine.preemption;

import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The victims of one round, agent after agent: on the best agent that has room for all that is needed; if none has, on the one that has
 * room for most of it, and again for the rest. Pieces are placed one by one.
 */
final class PreemptionPlan {
    /** Tasks that are ended in one round at most; the rest is another round's. */
    static final int VICTIMS_MAX = 100;

    private final Surplus surplus;
    private final VictimSearch search;
    private final List<AgentRoom> agents;
    private final List<Victims> chosen = new ArrayList<>();
    private int count;

    private PreemptionPlan(List<AgentRoom> agents, Surplus surplus) {
        this.agents = new ArrayList<>(agents);
        this.surplus = surplus;
        search = new VictimSearch(surplus::allowed);
    }

    /** Whose tasks are ended; empty if nothing is gained by ending any. */
    static List<Victims> of(Need need, List<AgentRoom> agents, Surplus surplus) {
        var plan = new PreemptionPlan(agents, surplus);
        need.piece().ifPresentOrElse(size -> plan.pieces(need.pieces(size), size), () -> plan.whole(need.owed()));
        return plan.chosen;
    }

    private void pieces(long wanted, Resources size) {
        long missing = wanted;
        for (int i = 0; i < agents.size() && missing > 0; i++) {
            long there = Math.min(
                    whole(agents.get(i).free(), size),
                    agents.get(i).devices().apply(List.of()).howMany(size));
            missing -= there;
            agents.set(i, rest(agents.get(i), size, there));
        }
        while (missing-- > 0 && place(size)) {
            continue;
        }
    }

    private static long whole(Resources free, Resources size) {
        return size.byName().keySet().stream()
                .mapToLong(name -> free.thousandths(name) / size.thousandths(name))
                .min()
                .orElse(0);
    }

    private static Resources times(Resources size, long count) {
        var amounts = new TreeMap<String, Scalar>();
        size.byName().keySet().forEach(name -> amounts.put(name, new Scalar(size.thousandths(name) * count)));
        return Resources.of(amounts);
    }

    private static AgentRoom rest(AgentRoom agent, Resources size, long count) {
        return new AgentRoom(
                agent.agentId(),
                agent.slot(),
                agent.free().minusUpTo(times(size, count)),
                agent.candidates(),
                agent.devices().andThen(free -> {
                    var left = free;
                    for (long i = 0; i < count && left.restricts(); i++) {
                        left = left.after(size);
                    }
                    return left;
                }));
    }

    private void whole(Resources need) {
        var rest = need;
        while (!rest.isEmpty() && !place(rest)) {
            var most = rest;
            var part = agents.stream()
                    .map(agent -> search.most(agent, most))
                    .max(Comparator.comparingDouble(some -> VictimSearch.part(some, most)))
                    .filter(some -> !some.isEmpty());
            if (part.isEmpty() || !place(part.get())) {
                return;
            }
            rest = rest.minusUpTo(part.get());
        }
    }

    /** Makes room for it on the best agent; false if there is none. */
    private boolean place(Resources need) {
        Optional<Victims> best = agents.stream()
                .flatMap(agent -> search.on(agent, need).stream())
                .min(Victims.BEST_FIRST)
                .filter(victims -> count + victims.tasks().size() <= VICTIMS_MAX);
        best.ifPresent(victims -> {
            victims.tasks().forEach(surplus::lose);
            agents.replaceAll(agent -> agent.slot() == victims.slot() ? agent.without(victims, need) : agent);
            count += victims.tasks().size();
            if (!victims.tasks().isEmpty()) {
                chosen.add(victims);
            }
        });
        return best.isPresent();
    }
}

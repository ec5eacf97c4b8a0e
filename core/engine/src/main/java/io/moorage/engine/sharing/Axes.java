package io.moorage.engine.sharing;

import io.moorage.api.AgentInfo;
import io.moorage.api.Resources;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.state.LiveAgent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts scalar resources to vectors of thousandths, with one element for each resource that some agent has. */
final class Axes {
    private final List<String> names;
    private final long[] total;
    private final Set<String> counted = new HashSet<>();

    Axes(List<LiveAgent> agents) {
        this(agents.stream().map(LiveAgent::info));
    }

    Axes(Stream<AgentInfo> agents) {
        this(agents, Resources.NONE);
    }

    /** The cluster resources come last, so that a vector without them is a prefix. */
    Axes(Stream<AgentInfo> agents, Resources ofCluster) {
        var sums = new TreeMap<String, Long>();
        for (var agent : agents.toList()) {
            agent.resources().nonRevocable().flattened().byName().forEach((name, value) -> {
                if (value instanceof Scalar amount) {
                    sums.merge(name, amount.thousandths(), Long::sum);
                } else if (!Resources.BUILT_IN.contains(name)) {
                    counted.add(name);
                }
            });
        }
        var all = new LinkedHashMap<>(sums);
        ofCluster.byName().keySet().forEach(name -> all.put(name, ofCluster.thousandths(name)));
        names = List.copyOf(all.keySet());
        total = all.values().stream().mapToLong(Long::longValue).toArray();
    }

    List<String> names() {
        return names;
    }

    long[] total() {
        return total.clone();
    }

    long[] zero() {
        return new long[total.length];
    }

    /** Returns the unreserved, regular amounts. */
    long[] plain(Resources some) {
        var vector = zero();
        for (int i = 0; i < vector.length; i++) {
            vector[i] = some.thousandths(names.get(i));
        }
        return vector;
    }

    /** Returns the regular amounts, whether reserved or not. */
    long[] regular(Resources some) {
        return plain(some.special().isEmpty() ? some : some.nonRevocable().flattened());
    }

    /** Returns the revocable amounts. */
    long[] revocable(Resources some) {
        return plain(some.revocable().scalars());
    }

    /** Returns what an agent's regular tasks leave to the revocable tasks of any role. */
    long[] idle(LiveAgent agent) {
        return Vectors.plus(plain(agent.unused()), plain(agent.reclaimed()));
    }

    /** Returns whether some agent has each of the scalars. */
    boolean knows(Resources some) {
        for (var entry : some.flattened().byName().entrySet()) {
            if (entry.getValue() instanceof Scalar && !names.contains(entry.getKey())) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether agents have one of the scalars only as a set or range. */
    boolean anyCounted(Resources some) {
        return counted.stream().anyMatch(name -> some.thousandths(name) > 0 && !names.contains(name));
    }

    Resources resources(long[] vector) {
        return resources(names, vector);
    }

    static Resources resources(List<String> names, long[] vector) {
        var amounts = new TreeMap<String, Scalar>();
        for (int i = 0; i < vector.length; i++) {
            if (vector[i] > 0) {
                amounts.put(names.get(i), new Scalar(vector[i]));
            }
        }
        return Resources.of(amounts);
    }

    /** Returns the largest fraction of the cluster among the amounts. */
    double dominant(long[] vector) {
        double most = 0;
        for (int i = 0; i < vector.length; i++) {
            most = Math.max(most, vector[i] / (double) total[i]);
        }
        return most;
    }
}

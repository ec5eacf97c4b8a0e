package io.moorage.engine.preemption;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What roles hold beyond their guarantees, and so may lose. A guarantee of a role that holds for the starved one, too, loses nothing:
 * what goes from below it to the starved role stays below it.
 */
public final class Surplus {
    private final Guarantees guarantees;
    private final Role starved;
    private final Map<Role, Resources> held;

    /** @param held by tasks of each role that has a guarantee and of all roles below it */
    public Surplus(Guarantees guarantees, Role starved, Map<Role, Resources> held) {
        this.guarantees = guarantees;
        this.starved = starved;
        this.held = new HashMap<>(held);
    }

    /** As many of these as may be lost together, those that come first before others. */
    public List<Candidate> allowed(List<Candidate> some) {
        var rest = new Surplus(guarantees, starved, held);
        var allowed = new ArrayList<Candidate>();
        for (var candidate : some) {
            if (rest.spares(candidate)) {
                rest.lose(candidate);
                allowed.add(candidate);
            }
        }
        return allowed;
    }

    private boolean spares(Candidate candidate) {
        return others(candidate).stream()
                .allMatch(entry -> entry.getValue().entrySet().stream()
                        .allMatch(guarantee -> keeps(entry.getKey(), guarantee, candidate.frees())));
    }

    private boolean keeps(Role role, Map.Entry<String, Scalar> guarantee, Resources lost) {
        long amount = lost.thousandths(guarantee.getKey());
        long rest = held.getOrDefault(role, Resources.NONE).thousandths(guarantee.getKey()) - amount;
        return amount == 0 || rest >= guarantee.getValue().thousandths();
    }

    void lose(Candidate candidate) {
        others(candidate)
                .forEach(entry ->
                        held.computeIfPresent(entry.getKey(), (role, amounts) -> amounts.minusUpTo(candidate.frees())));
    }

    private List<Map.Entry<Role, Map<String, Scalar>>> others(Candidate candidate) {
        return guarantees.above(candidate.role()).stream()
                .filter(entry -> !starved.within(entry.getKey()))
                .toList();
    }
}

package io.moorage.engine.preemption;

import io.moorage.api.Resources;
import io.moorage.api.Role;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.state.DecidedRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.pcollections.PMap;

/** What roles are promised, and what they lack of it; as the allocation's own ledger has it, of a state as a whole. */
public final class Guarantees {
    private final TreeMap<Role, Map<String, Scalar>> byRole = new TreeMap<>(Role.BY_TREE);

    public Guarantees(PMap<Role, DecidedRole> decided) {
        decided.values().stream()
                .filter(role -> !role.quota().guarantees().isEmpty())
                .forEach(role -> byRole.put(role.role(), role.quota().guarantees()));
    }

    /** Those of the role and of all roles above it, by role; the nearest first. */
    List<Map.Entry<Role, Map<String, Scalar>>> above(Role role) {
        var above = new ArrayList<Map.Entry<Role, Map<String, Scalar>>>();
        for (var path = Optional.of(role); path.isPresent(); path = parent(path.get())) {
            var at = path.get();
            Optional.ofNullable(byRole.get(at)).ifPresent(own -> above.add(Map.entry(at, own)));
        }
        return above;
    }

    private static Optional<Role> parent(Role role) {
        int end = role.value().lastIndexOf('/');
        return end < 0 ? Optional.empty() : Optional.of(new Role(role.value().substring(0, end)));
    }

    /** What roles that have a guarantee hold with all roles below them, of what each role holds alone. */
    public Map<Role, Resources> within(Map<Role, Resources> alone) {
        var sums = new HashMap<Role, Resources>();
        alone.forEach(
                (role, amounts) -> above(role).forEach(entry -> sums.merge(entry.getKey(), amounts, Resources::plus)));
        return sums;
    }

    /**
     * What each role lacks of its guarantee, beyond what roles below it lack together; only roles that lack something.
     *
     * @param held by each role that has a guarantee and all roles below it
     */
    public Map<Role, Resources> owed(Map<Role, Resources> held) {
        var owed = new TreeMap<Role, Resources>(Role.BY_TREE);
        var below = new TreeMap<Role, Resources>(Role.BY_TREE);
        for (var entry : byRole.descendingMap().entrySet()) {
            var role = entry.getKey();
            var owedBelow = below.getOrDefault(role, Resources.NONE);
            var lacks = Resources.of(entry.getValue()).minusUpTo(held.getOrDefault(role, Resources.NONE));
            var own = lacks.minusUpTo(owedBelow);
            if (!own.isEmpty()) {
                owed.put(role, own);
            }
            nearestAbove(role).ifPresent(above -> below.merge(above, owedBelow.plus(own), Resources::plus));
        }
        return owed;
    }

    private Optional<Role> nearestAbove(Role role) {
        return parent(role)
                .flatMap(parent -> above(parent).stream().map(Map.Entry::getKey).findFirst());
    }
}

package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The roles in which a framework must be for the work that it knows. It is always in '*'. */
@Experimental(since = "0.1")
public final class RoleUse {
    /** The master keeps all of a framework's roles anew with each change. */
    public static final int ROLES_MAX = 100;

    private final SortedMap<Role, Integer> works = new TreeMap<>(Role.BY_TREE);
    private SortedSet<Role> roles = allOf(works);

    /** Whether work of that role can be taken. */
    public boolean hasRoom(Role role) {
        return roles.size() < ROLES_MAX || roles.contains(role);
    }

    /** What to say where there is none. */
    public static String noRoom(Role role) {
        return "The framework has reached its limit of %d roles. Use an existing role, or remove all workloads from one before using '%s'."
                .formatted(ROLES_MAX, role.value());
    }

    /** One piece of work more. */
    public void add(Role role) {
        if (works.merge(role, 1, Integer::sum) == 1) {
            roles = allOf(works);
        }
    }

    /** One piece of work less. */
    public void remove(Role role) {
        if (works.merge(role, -1, (known, less) -> known == 1 ? null : known + less) == null) {
            roles = allOf(works);
        }
    }

    /** Sorted, not to be changed; the same object until they change. */
    public SortedSet<Role> roles() {
        return roles;
    }

    private static SortedSet<Role> allOf(SortedMap<Role, Integer> works) {
        var all = new TreeSet<>(Role.BY_TREE);
        all.add(Role.DEFAULT);
        all.addAll(works.keySet());
        return Collections.unmodifiableSortedSet(all);
    }
}

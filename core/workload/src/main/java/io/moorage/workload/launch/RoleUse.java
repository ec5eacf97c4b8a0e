package io.moorage.workload.launch;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.workload.offer.RoleClaim;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The set of roles that a framework needs for its workloads. It always includes {@code *}. */
@Experimental
public final class RoleUse {
    /** The maximum number of roles. The master stores all of a framework's roles again on every change. */
    public static final int ROLES_MAX = 100;

    private final SortedMap<Role, Integer> works = new TreeMap<>(Role.BY_TREE);
    private final Map<Role, Integer> revocable = new HashMap<>();
    private SortedSet<Role> roles = allOf(works);

    /** Returns whether a workload in the given role can be added without exceeding {@link #ROLES_MAX}. */
    public boolean hasRoom(Role role) {
        return roles.size() < ROLES_MAX || roles.contains(role);
    }

    /** Returns whether a workload in this role fits, beside the roles that the framework uses already. */
    public static boolean admits(Set<Role> used, Requester caller, Role role) {
        return used.contains(role)
                || new SharedLimit(ROLES_MAX, "roles")
                        .admits(
                                used.size(),
                                1,
                                () -> caller.confined()
                                        ? used.stream().filter(caller::owns).count()
                                        : used.size());
    }

    /** Returns the error message to use when {@link #hasRoom} is false. */
    public static String noRoom(Role role) {
        return "The framework has reached its limit of %d roles. Use an existing role, or remove all workloads from one before using '%s'."
                .formatted(ROLES_MAX, role.value());
    }

    /** Registers one workload in the role. */
    public void add(Role role) {
        if (works.merge(role, 1, Integer::sum) == 1) {
            roles = allOf(works);
        }
    }

    /** Registers one workload in the claim's role. A revocable one makes the framework ask for revocable offers there. */
    public void add(RoleClaim claim) {
        add(claim.role());
        if (claim.revocable()) {
            revocable.merge(claim.role(), 1, Integer::sum);
        }
    }

    /** Unregisters a workload that was registered with this claim. */
    public void remove(RoleClaim claim) {
        remove(claim.role());
        if (claim.revocable()) {
            revocable.computeIfPresent(claim.role(), (role, known) -> known == 1 ? null : known - 1);
        }
    }

    /** Unregisters one workload in the role. */
    public void remove(Role role) {
        if (works.merge(role, -1, (known, less) -> known == 1 ? null : known + less) == null) {
            roles = allOf(works);
        }
    }

    /** Returns the roles as an unmodifiable sorted set. The same instance is returned until the roles change. */
    public SortedSet<Role> roles() {
        return roles;
    }

    Set<Role> revocableRoles() {
        return revocable.keySet();
    }

    private static SortedSet<Role> allOf(SortedMap<Role, Integer> works) {
        var all = new TreeSet<>(Role.BY_TREE);
        all.add(Role.DEFAULT);
        all.addAll(works.keySet());
        return Collections.unmodifiableSortedSet(all);
    }
}

package io.moorage.workload.offer;

import io.moorage.api.Experimental;
import io.moorage.api.ResourceKind;
import io.moorage.api.Resources;
import io.moorage.api.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The role and reservations from which a workload may take resources.
 *
 * @param role the role whose offers the workload uses
 * @param reserved whether the workload uses resources reserved for that role or its ancestors
 * @param revocable whether the workload's tasks hold revocable resources, and so can be evicted
 */
@Experimental
public record RoleClaim(Role role, Reserved reserved, boolean revocable) {
    public static final RoleClaim DEFAULT = of(Role.DEFAULT);

    /** The label of a reservation that belongs to one instance with volumes. No other task uses such a reservation. */
    public static final String INSTANCE_LABEL = "moorage.instance";

    /** The policy for using reserved resources. */
    public enum Reserved {
        /** Use reserved resources first, then unreserved ones. */
        TOO,
        NEVER,
        ONLY
    }

    /** Creates a claim on regular resources. */
    public RoleClaim(Role role, Reserved reserved) {
        this(role, reserved, false);
    }

    /** Returns a claim on both reserved and unreserved resources offered in the role. */
    public static RoleClaim of(Role role) {
        return new RoleClaim(role, Reserved.TOO);
    }

    /**
     * Returns the claim described by Marathon's role fields.
     *
     * @param role the explicit role; if empty, the accepted role other than {@code *} is used
     * @param accepted {@code *} for unreserved resources and a role name for reserved ones; an empty list accepts both
     */
    public static RoleClaim accepting(Optional<Role> role, List<String> accepted) {
        var named = accepted.stream().filter(name -> !name.equals("*")).findFirst();
        var reserved = accepted.isEmpty() || (named.isPresent() && accepted.contains("*"))
                ? Reserved.TOO
                : named.isPresent() ? Reserved.ONLY : Reserved.NEVER;
        return new RoleClaim(role.or(() -> named.map(Role::new)).orElse(Role.DEFAULT), reserved);
    }

    /**
     * Parses a role name, returning {@code *} if it is invalid.
     *
     * @param problem receives the error message for an invalid name
     */
    public static Role readRole(String name, Consumer<String> problem) {
        try {
            return new Role(name);
        } catch (IllegalArgumentException e) {
            problem.accept(e.getMessage());
            return Role.DEFAULT;
        }
    }

    /** Returns a copy that uses revocable or regular resources. */
    public RoleClaim withRevocable(boolean other) {
        return new RoleClaim(role, reserved, other);
    }

    /**
     * Returns the part of the resources that a task with this claim may use. Separate disks, volumes and revocable
     * resources are excluded because they must be requested explicitly. Unreserved ports are always included, since
     * ports are rarely reserved. A revocable claim uses only revocable scalars and regular ports.
     */
    public Resources usable(Resources some) {
        if (revocable) {
            var regularPorts = withRevocable(false).usable(some).stream()
                    .filter(one -> one.name().equals(Resources.PORTS));
            return some.filter(this::allows).asRevocable().plus(Resources.of(regularPorts.toList()));
        }
        var chosen = some.filter(kind -> kind.disk().isEmpty() && allows(kind));
        var ports = some.ports();
        return reserved == Reserved.ONLY && ports.count() > 0
                ? chosen.plus(Resources.of(Map.of(Resources.PORTS, ports)))
                : chosen;
    }

    /** Selects the wanted amounts from the {@link #usable} resources, or returns empty if there are too few. */
    Optional<Resources> select(Resources some, Resources wanted) {
        var usable = usable(some);
        if (!revocable) {
            return usable.find(wanted);
        }
        var scalars = wanted.asRevocable();
        return usable.find(wanted.flattened().minus(wanted.scalars()))
                .filter(ports -> usable.contains(scalars))
                .map(scalars::plus);
    }

    /** Returns whether the claim covers resources with these reservations. */
    public boolean allows(ResourceKind kind) {
        if (revocable) {
            return kind.equals(ResourceKind.REVOCABLE);
        }
        return kind.allocatableTo(role)
                && !kind.revocable()
                && kind.reservation()
                        .map(owner ->
                                reserved != Reserved.NEVER && !owner.labels().containsKey(INSTANCE_LABEL))
                        .orElse(reserved != Reserved.ONLY);
    }
}

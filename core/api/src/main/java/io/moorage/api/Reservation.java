package io.moorage.api;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A reservation of resources for a role and its descendants.
 *
 * @param role the owning role; never {@code *}
 * @param principal the principal that made the reservation; dynamic reservations only
 * @param labels free-form labels set by the creator, sorted by key
 */
@Experimental
public record Reservation(Type type, Role role, Optional<String> principal, SortedMap<String, String> labels) {
    /**
     * The origin of a reservation. STATIC reservations are fixed in the agent's configuration. DYNAMIC reservations are
     * created and removed by operations.
     */
    public enum Type {
        STATIC,
        DYNAMIC
    }

    public Reservation {
        if (role.equals(Role.DEFAULT)) {
            throw new IllegalArgumentException(
                    "Cannot reserve resources for '*'. Specify another role or omit the reservation.");
        }
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }

    public static Reservation fixed(Role role) {
        return new Reservation(Type.STATIC, role, Optional.empty(), new TreeMap<>());
    }

    public static Reservation dynamic(Role role, Optional<String> principal) {
        return new Reservation(Type.DYNAMIC, role, principal, new TreeMap<>());
    }

    /** Returns the Mesos text form, such as {@code (DYNAMIC,web,ops)}. */
    @Override
    public String toString() {
        var text = new StringBuilder("(").append(type).append(',').append(role.value());
        principal.ifPresent(known -> text.append(',').append(known));
        if (!labels.isEmpty()) {
            text.append(',').append(labels);
        }
        return text.append(')').toString();
    }
}

package io.moorage.master.workloads;

import io.moorage.api.Role;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The parameters that several lists have. */
public final class Filters {
    private Filters() {}

    /** Matches the rows of a role and of its sub-roles. */
    public static <T> Function<String, Predicate<T>> withinRole(Function<T, Role> role) {
        return text -> {
            var wanted = new Role(text);
            return row -> role.apply(row).within(wanted);
        };
    }

    /** Matches any of the values, which are separated by commas. */
    public static <T> Function<String, Predicate<T>> anyOf(Function<T, String> value) {
        return text -> {
            var wanted = Set.copyOf(List.of(text.split(",", -1)));
            return row -> wanted.contains(value.apply(row));
        };
    }
}

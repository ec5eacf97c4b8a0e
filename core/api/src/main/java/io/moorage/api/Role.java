package io.moorage.api;

import java.util.Comparator;
import java.util.regex.Pattern;

/**
 * A named share of the cluster to which frameworks subscribe. Roles form a hierarchy, with components separated by
 * slashes. The default role is {@code *}.
 */
@Stable
public record Role(String value) implements Id {
    private static final String COMPONENT = "(?!\\.{1,2}(?:/|$))[^-\\s\\p{Cntrl}/*][^\\s\\p{Cntrl}/*]*";
    private static final Pattern PATH = Pattern.compile("%1$s(/%1$s)*".formatted(COMPONENT));

    public static final Role DEFAULT = new Role("*");

    /** Depth-first order: a role, then its descendants, then its next sibling. */
    public static final Comparator<Role> BY_TREE = Comparator.comparing(role -> role.value.replace('/', '\0'));

    public Role {
        if (!value.equals("*") && !PATH.matcher(value).matches()) {
            throw new IllegalArgumentException(("Role '%s' is invalid: use components without whitespace, control "
                            + "characters or '*', none starting with '-' and none '.' or '..', separated by single slashes.")
                    .formatted(value));
        }
    }

    /** Returns whether this role is the given role or one of its descendants. */
    public boolean within(Role above) {
        int length = above.value.length();
        return value.startsWith(above.value) && (value.length() == length || value.charAt(length) == '/');
    }
}

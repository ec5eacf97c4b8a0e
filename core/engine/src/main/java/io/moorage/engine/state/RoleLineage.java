package io.moorage.engine.state;

import io.moorage.api.Role;
import java.util.stream.Stream;

/** The ancestry of roles. */
public final class RoleLineage {
    private RoleLineage() {}

    /** Returns the role and its ancestors, the nearest first. */
    public static Stream<Role> of(Role role) {
        int slash = role.value().lastIndexOf('/');
        return slash < 0
                ? Stream.of(role)
                : Stream.concat(Stream.of(role), of(new Role(role.value().substring(0, slash))));
    }
}

package io.moorage.workload.child;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.tenancy.ServiceProtection;
import java.util.Optional;
import java.util.regex.Pattern;

/** A workload that owns others. The field {@code source} of each child's definition records it, so a child has at most one. */
@Experimental(since = "0.6")
public record Owner(String kind, String id) {
    private static final Pattern SOURCE = Pattern.compile("owner:([a-z][a-z0-9-]*):(.+)");

    /** Returns the owner that a value of the field {@code source} names, or empty if the value names a folder. */
    public static Optional<Owner> ofSource(String source) {
        var match = SOURCE.matcher(source);
        return match.matches() ? Optional.of(new Owner(match.group(1), match.group(2))) : Optional.empty();
    }

    /** Returns a phrase for messages about any value of the field {@code source}. */
    public static String describeSource(String source) {
        return ofSource(source)
                .map(owner -> "%s '%s'".formatted(owner.kind, owner.id))
                .orElse("the folder '%s'".formatted(source));
    }

    /** Returns whether a child may run in a role: its owner's, or the one that workloads with volumes get in place of {@code *}. */
    public static boolean allowsRole(Role owner, Role child) {
        return child.equals(owner) || (owner.equals(Role.DEFAULT) && !ServiceProtection.covers(child));
    }

    /** Returns the value of the field {@code source} in the definitions of its children. */
    public String source() {
        return "owner:" + name();
    }

    /** Returns {@code KIND:ID}, as commands accept it. */
    public String name() {
        return kind + ":" + id;
    }
}

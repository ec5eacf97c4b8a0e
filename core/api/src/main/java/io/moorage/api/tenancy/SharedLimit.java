package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A limit that all tenants share. Beyond it, a reserve of a quarter remains for tenants that hold at most a twentieth of
 * the limit, so that one tenant cannot keep the others out.
 *
 * @param things what is counted, in the plural
 */
@Experimental
public record SharedLimit(long max, String things) {
    /** Returns whether a tenant may add so many. {@code own} counts what it holds, and is called only at the limit. */
    public boolean admits(long used, long added, LongSupplier own) {
        return used + added <= max || (used + added <= max + max / 4 && own.getAsLong() + added <= max / 20);
    }

    /** Returns the team of a role, which is its top-level ancestor. Child roles do not multiply a team's share. */
    public static String team(Role role) {
        return role.value().split("/", 2)[0];
    }

    /** Returns the roles that count as one tenant: those of a confined caller, or else the role of the new workload. */
    public static Predicate<Role> tenant(Requester caller, Role role) {
        return caller.confined() ? caller::owns : role::equals;
    }

    /** Returns a warning once nine tenths are used. */
    public Stream<String> warning(long used) {
        return used * 10 < max * 9
                ? Stream.empty()
                : Stream.of("%d %s exist, and the limit is %d. Remove those that are no longer needed."
                        .formatted(used, things, max));
    }
}

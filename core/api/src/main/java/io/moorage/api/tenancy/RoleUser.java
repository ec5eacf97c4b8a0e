package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** The user that is derived from a role's name. It has the form {@code UID:GID} and needs no account on any host. */
@Experimental
public final class RoleUser {
    private static final int FIRST_ID = 1_900_000_000;
    private static final int IDS = 200_000_000;
    private static final int FIRST_ENVIRONMENT_ID = 1_500_000_000;
    private static final int BLOCKS = 10_000;

    /** Has no common factor with {@link #BLOCKS}, because both divide the same hash for an environment of the default role. */
    private static final int IDS_PER_BLOCK = 39_999;

    private static final Pattern FORM = Pattern.compile("((?:1[5-9]|20)[0-9]{8}):\\1");

    /** The user of the default roles' confined processes. */
    public static final String DEFAULT = of(Role.DEFAULT);

    private RoleUser() {}

    /**
     * Returns the role's user. It owns files on agents, so the derivation must never change.
     *
     * <p>Tenants name their environments, and could search for a name with another's ID. So environments have a range of their own,
     * in which the top-level role, which an operator names, selects a block.
     */
    public static String of(Role role) {
        int id = Environment.of(role).isPresent()
                ? FIRST_ENVIRONMENT_ID
                        + hash(ServiceProtection.topOf(role), BLOCKS) * IDS_PER_BLOCK
                        + hash(role, IDS_PER_BLOCK)
                : FIRST_ID + hash(role, IDS);
        return id + ":" + id;
    }

    private static int hash(Role role, int bound) {
        long bits = UUID.nameUUIDFromBytes(role.value().getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
        return Math.floorMod(bits, bound);
    }

    /**
     * Returns whether a user is that of an environment.
     *
     * @since 0.6
     */
    public static boolean isOfEnvironment(String user) {
        return id(user).filter(id -> id < FIRST_ID).isPresent();
    }

    /** Returns the numeric ID of a role's user, or empty for any other user. */
    public static Optional<Integer> id(String user) {
        var matcher = FORM.matcher(user);
        return matcher.matches() ? Optional.of(Integer.parseInt(matcher.group(1))) : Optional.empty();
    }
}

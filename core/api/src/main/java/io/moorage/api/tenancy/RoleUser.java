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
    private static final Pattern FORM = Pattern.compile("((?:19|20)[0-9]{8}):\\1");

    /** The user of the default roles' confined processes. */
    public static final String DEFAULT = of(Role.DEFAULT);

    private RoleUser() {}

    /** Returns the role's user. It owns files on agents, so the derivation must never change. */
    public static String of(Role role) {
        long hash = UUID.nameUUIDFromBytes(role.value().getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits();
        int id = FIRST_ID + Math.floorMod(hash, IDS);
        return id + ":" + id;
    }

    /** Returns the numeric ID of a role's user, or empty for any other user. */
    public static Optional<Integer> id(String user) {
        var matcher = FORM.matcher(user);
        return matcher.matches() ? Optional.of(Integer.parseInt(matcher.group(1))) : Optional.empty();
    }
}

package io.moorage.master.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.api.Role;
import io.moorage.master.identity.Tokens;
import io.moorage.protocol.api.StoreApi;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Optional;

/**
 * Signs and verifies grants: {@code moorgrant1.CLAIM.SIGNATURE}. They are stored nowhere, so every master with the cluster's secret
 * accepts them, and they cannot be revoked. A transfer that starts in time may outlast its grant.
 */
public record Grants(Tokens tokens, InstantSource clock) {
    public static final Duration LIFETIME = Duration.ofMinutes(5);

    private static final String PREFIX = "moorgrant1.";

    public StoreApi.StoreGrant issue(Grant grant) {
        var expiresAt = clock.instant().plus(LIFETIME).truncatedTo(ChronoUnit.SECONDS);
        // No role has a line break.
        var fields = String.join(
                "\n",
                grant.area(),
                grant.role().value(),
                grant.tenant().map(Role::value).orElse(""),
                Boolean.toString(grant.write()),
                Long.toString(expiresAt.getEpochSecond()));
        return new StoreApi.StoreGrant(
                signed(PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(fields.getBytes(UTF_8))),
                expiresAt);
    }

    /** Returns nothing for a text that is not a grant of this cluster, or that has expired. */
    public Optional<Grant> verify(String text) {
        var claim = text.substring(0, Math.max(0, text.lastIndexOf('.')));
        if (!claim.startsWith(PREFIX) || !MessageDigest.isEqual(signed(claim).getBytes(UTF_8), text.getBytes(UTF_8))) {
            return Optional.empty();
        }
        var fields = new String(Base64.getUrlDecoder().decode(claim.substring(PREFIX.length())), UTF_8).split("\n", -1);
        var tenant = Optional.of(fields[2]).filter(name -> !name.isEmpty()).map(Role::new);
        return Optional.of(new Grant(fields[0], new Role(fields[1]), tenant, Boolean.parseBoolean(fields[3])))
                .filter(any -> clock.instant().getEpochSecond() < Long.parseLong(fields[4]));
    }

    private String signed(String claim) {
        return claim + "." + tokens.derive(claim);
    }
}

package io.moorage.engine.change;

import io.moorage.api.Role;
import java.time.Instant;
import java.util.List;

/**
 * What is known of a token that lets its bearer in; nothing here helps to forge one.
 *
 * @param id unique, and part of the token
 * @param principal who its bearer is
 * @param roles to which it is confined, with those below them; empty if to none
 * @param readOnly whether its bearer may only look
 */
public record IssuedToken(
        String id, String principal, List<Role> roles, boolean readOnly, Instant issuedAt, Instant expiresAt) {
    /** Starts the principal of a single sign-on. No other principal can contain a colon. */
    public static final String SSO_PREFIX = "sso:";

    private static final String LOGIN_PREFIX = "login.";

    public IssuedToken {
        roles = List.copyOf(roles);
        if (!expiresAt.isAfter(issuedAt)) {
            throw new IllegalArgumentException("Token '%s' expires before its issue time.".formatted(id));
        }
    }

    /** Returns the ID of the record that marks a login attempt as used. */
    public static String markerId(String loginId) {
        return LOGIN_PREFIX + loginId;
    }

    /** Whether this record only marks a login attempt as used. No token is ever signed for such an ID. */
    public boolean marksLogin() {
        return id.startsWith(LOGIN_PREFIX);
    }

    public boolean fromSingleSignOn() {
        return principal.startsWith(SSO_PREFIX);
    }
}

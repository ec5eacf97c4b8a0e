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
    public IssuedToken {
        roles = List.copyOf(roles);
        if (!expiresAt.isAfter(issuedAt)) {
            throw new IllegalArgumentException("Token '%s' expires before its issue time.".formatted(id));
        }
    }
}

package io.moorage.engine.change;

import io.moorage.api.Role;
import io.moorage.api.TokenScope;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What is known of a token that lets its bearer in; nothing here helps to forge one.
 *
 * @param id unique, and part of the token
 * @param principal who its bearer is
 * @param roles to which it is confined, with those below them; empty if to none
 * @param readOnly whether its bearer may only look
 * @param renews present for a renewing credential, which only obtains short-lived tokens of this scope
 */
public record IssuedToken(
        String id,
        String principal,
        List<Role> roles,
        boolean readOnly,
        Instant issuedAt,
        Instant expiresAt,
        Optional<TokenScope> renews) {
    /** The expiry of renewing credentials and their sessions. */
    public static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

    /** Starts the principal of a single sign-on. No other principal can contain a colon. */
    public static final String SSO_PREFIX = "sso:";

    private static final String LOGIN_PREFIX = "login.";
    private static final String SESSION_PREFIX = "session.";
    private static final String JOIN_PREFIX = "join.";
    private static final String REVOKED_PREFIX = "revoked.";
    private static final String USED_PREFIX = "used.";

    /** The record by which a cluster on hold knows that it has the revocations that are newer than its backup. */
    public static final IssuedToken REVOCATIONS_READ =
            new IssuedToken("restore.checked", "restore", List.of(), true, Instant.EPOCH, NEVER);

    public IssuedToken {
        roles = List.copyOf(roles);
        renews = renews == null ? Optional.empty() : renews;
        if (!expiresAt.isAfter(issuedAt)) {
            throw new IllegalArgumentException("Token '%s' expires before its issue time.".formatted(id));
        }
    }

    public IssuedToken(
            String id, String principal, List<Role> roles, boolean readOnly, Instant issuedAt, Instant expiresAt) {
        this(id, principal, roles, readOnly, issuedAt, expiresAt, Optional.empty());
    }

    /** Returns the record of one process that uses this credential. Its tokens are valid only while the record exists. */
    public IssuedToken session(String name, Instant now) {
        return new IssuedToken(SESSION_PREFIX + id + "." + name, principal, roles, true, now, NEVER);
    }

    /** Returns the ID of the credential if this record is a {@link #session}. */
    public Optional<String> sessionOf() {
        return id.startsWith(SESSION_PREFIX) ? Optional.of(id.split("\\.", -1)[1]) : Optional.empty();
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

    /** Returns the record that lists a join token. The token is valid without it, because it can be older than the masters. */
    public static IssuedToken ofJoin(String joinId, String service, Instant now, Instant expiresAt) {
        return new IssuedToken(JOIN_PREFIX + joinId, "join:" + service, List.of(), true, now, expiresAt);
    }

    public boolean joins() {
        return id.startsWith(JOIN_PREFIX);
    }

    /** Returns the record that marks this token as revoked until it would have expired. */
    public IssuedToken revocation() {
        return new IssuedToken(REVOKED_PREFIX + id, "revoked:" + principal, List.of(), true, issuedAt, expiresAt);
    }

    /** Returns the record that reserves this join token for one host. */
    public IssuedToken usedBy(String host) {
        return new IssuedToken(USED_PREFIX + id, "host:" + host, List.of(), true, issuedAt, expiresAt);
    }

    public boolean marksUse() {
        return id.startsWith(USED_PREFIX);
    }

    /** Returns the ID of the token that this record marks as revoked or used. Such a record must outlive a restore. */
    public Optional<String> ends() {
        return id.startsWith(REVOKED_PREFIX) || marksUse()
                ? Optional.of(id.substring(id.indexOf('.') + 1))
                : Optional.empty();
    }

    /** Whether this record is no token, and so is neither listed nor revocable. */
    public boolean isMarker() {
        return marksLogin() || ends().isPresent() || id.equals(REVOCATIONS_READ.id);
    }
}

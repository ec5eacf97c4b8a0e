package io.moorage.master.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.moorage.engine.command.tokens.LoginHandler;
import io.moorage.master.identity.Tokens;
import java.net.URI;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;

/**
 * One sign-in in progress. The client keeps it as signed text, from which every master derives the same state, nonce
 * and PKCE verifier. So a start costs no memory, and survives a failover.
 */
final class LoginAttempt {
    private static final String PREFIX = "moorlogin1";

    private final Tokens key;

    /** {@code RANDOM EXPIRY REDIRECT}, in Base64. */
    private final String payload;

    private LoginAttempt(Tokens key, String payload) {
        this.key = key;
        this.payload = payload;
    }

    static LoginAttempt start(Tokens key, URI redirect, Instant now) {
        var fields = "%s%s %d %s"
                .formatted(
                        Tokens.newId(),
                        Tokens.newId(),
                        now.plus(LoginHandler.ATTEMPT_LIFETIME).getEpochSecond(),
                        redirect);
        return new LoginAttempt(key, Base64.getUrlEncoder().withoutPadding().encodeToString(fields.getBytes(UTF_8)));
    }

    /** Reads a client's attempt, which must be unexpired and belong to the state of the provider's redirect. */
    static LoginAttempt resume(Tokens key, String text, String state, Instant now) throws LoginException {
        var parts = text.split("\\.", -1);
        var attempt = new LoginAttempt(key, parts.length == 3 ? parts[1] : "");
        if (!equal(attempt.text(), text)) {
            throw LoginException.invalid("The login attempt was not started by this cluster. Sign in again.");
        }
        if (!equal(attempt.state(), state)) {
            throw LoginException.invalid("The state belongs to another login attempt. Sign in again.");
        }
        if (now.getEpochSecond() >= Long.parseLong(attempt.field(1))) {
            throw LoginException.invalid("The login attempt expired after %d minutes. Sign in again."
                    .formatted(LoginHandler.ATTEMPT_LIFETIME.toMinutes()));
        }
        return attempt;
    }

    String text() {
        return PREFIX + "." + payload + "." + derive("signature");
    }

    String id() {
        return derive("id");
    }

    String state() {
        return derive("state");
    }

    String nonce() {
        return derive("nonce");
    }

    String verifier() {
        return derive("verifier");
    }

    URI redirect() {
        return URI.create(field(2));
    }

    private String field(int index) {
        return new String(Base64.getUrlDecoder().decode(payload), UTF_8).split(" ", 3)[index];
    }

    private String derive(String purpose) {
        return key.derive("login." + purpose + "." + payload);
    }

    private static boolean equal(String expected, String given) {
        return MessageDigest.isEqual(expected.getBytes(UTF_8), given.getBytes(UTF_8));
    }
}

package io.moorage.trust;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Lets agents join for a while: {@code moor-join-1.CONTENT.PROOF}. It names the masters and the key of their authority, so that the agent
 * trusts nobody at first sight. The proof follows from the cluster secret; any master can check it, and nobody else can make it.
 *
 * @param id unique; that of its uses. {@code @AGENT} follows in a token that readmits an agent
 * @param uses how many agents may join with it
 * @param fingerprint of the authority, as {@link Certificates#fingerprint} gives it
 * @param masters where they listen, as {@code HOST:PORT}
 */
public record JoinToken(String id, Instant expires, int uses, String fingerprint, List<String> masters) {
    public static final Duration LIFE_MAX = Duration.ofDays(7);
    public static final int USES_MAX = 1_000;
    private static final int CHARS_MAX = 4_096;
    private static final String VERSION_1 = "moor-join-1";
    private static final String PURPOSE = "join";

    public JoinToken {
        masters = List.copyOf(masters);
    }

    /** One that nobody has seen yet. */
    public static JoinToken of(Authority authority, Instant expires, int uses, List<String> masters) {
        return new JoinToken(
                newId(),
                Instant.ofEpochSecond(expires.getEpochSecond()),
                uses,
                Certificates.fingerprint(authority.certificate()),
                masters);
    }

    /**
     * Returns a token that gives a known agent a new certificate for its old identity.
     *
     * @param agent its ID, ID suffix or hostname
     * @throws IllegalArgumentException if that cannot be the name of an agent
     */
    public JoinToken readmitting(String agent) {
        if (!agent.matches("[^|\\p{Cntrl}]{1,255}")) {
            throw new IllegalArgumentException("Expected an agent's ID, ID suffix or hostname.");
        }
        return new JoinToken(id + "@" + agent, expires, 1, fingerprint, masters);
    }

    /** Returns a random ID for a join token of any kind. */
    public static String newId() {
        var id = new byte[8];
        new SecureRandom().nextBytes(id);
        return HexFormat.of().formatHex(id);
    }

    /** Returns the ID without the agent that the token readmits. */
    public String baseId() {
        return id.split("@", 2)[0];
    }

    /** Returns the agent that this token readmits; empty if it admits new agents. */
    public Optional<String> agent() {
        int at = id.indexOf('@');
        return at < 0 ? Optional.empty() : Optional.of(id.substring(at + 1));
    }

    /** What is typed on the other host. */
    public String text(ClusterSecret secret) {
        var content = encoded("%s|%d|%d|%s|%s"
                .formatted(id, expires.getEpochSecond(), uses, fingerprint, String.join(",", masters))
                .getBytes(StandardCharsets.UTF_8));
        return "%s.%s.%s".formatted(VERSION_1, content, encoded(proof(secret, content)));
    }

    /**
     * What a token says, without asking whether it is genuine: that is for the agent that was given it.
     *
     * @throws IllegalArgumentException with a sentence if the text is no token
     */
    public static JoinToken parse(String text) {
        try {
            var parts = text.strip().split("\\.", -1);
            if (text.length() <= CHARS_MAX && parts.length == 3 && parts[0].equals(VERSION_1)) {
                var fields =
                        new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8).split("\\|", -1);
                if (fields.length == 5) {
                    return new JoinToken(
                            fields[0],
                            Instant.ofEpochSecond(Long.parseLong(fields[1])),
                            Integer.parseInt(fields[2]),
                            fields[3],
                            List.of(fields[4].split(",")));
                }
            }
        } catch (IllegalArgumentException | DateTimeException malformed) {
            // Said below, without a cause that would quote it.
        }
        throw new IllegalArgumentException(
                "The join token is invalid or incomplete: it must start with '%s.' and have three parts. Run 'moor cluster token' on a master's host to get one."
                        .formatted(VERSION_1));
    }

    /** For masters: what the token says if it is one of this cluster's and still good; else a sentence. */
    public static Checked check(ClusterSecret secret, String text, Instant now) {
        JoinToken token;
        try {
            token = parse(text);
        } catch (IllegalArgumentException malformed) {
            return new Checked(Optional.empty(), String.valueOf(malformed.getMessage()));
        }
        var parts = text.strip().split("\\.", -1);
        var shown = parts[2].getBytes(StandardCharsets.US_ASCII);
        if (!MessageDigest.isEqual(shown, encoded(proof(secret, parts[1])).getBytes(StandardCharsets.US_ASCII))) {
            return new Checked(
                    Optional.empty(), "The token was not issued by this cluster. Create one on a master's host.");
        }
        return now.isBefore(token.expires())
                ? new Checked(Optional.of(token), "")
                : new Checked(
                        Optional.empty(),
                        "The token expired at %s. Create a new one with 'moor cluster token'."
                                .formatted(token.expires()));
    }

    /** A token, or why it is not taken. */
    public record Checked(Optional<JoinToken> token, String problem) {}

    private static byte[] proof(ClusterSecret secret, String content) {
        return Hkdf.mac(secret.derive(PURPOSE), content.getBytes(StandardCharsets.US_ASCII));
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public String toString() {
        return "JoinToken[%s until %s]".formatted(id, expires);
    }
}

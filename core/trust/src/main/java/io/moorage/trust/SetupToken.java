package io.moorage.trust;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A short-lived token with which a host becomes a master or an ingress: {@code moor-KIND-1.CONTENT.PROOF}. Agents use a
 * {@link JoinToken} instead. A master's token yields the cluster secret.
 *
 * @param id unique, so that the token can be revoked or used up alone
 * @param fingerprint identifies the cluster's CA, so that the host sends the token to no other server
 * @param masters as {@code HOST:PORT}
 */
public record SetupToken(Kind kind, String id, Instant expires, String fingerprint, List<String> masters) {
    private static final Pattern FORMAT = Pattern.compile("moor-(master|ingress)-1\\.([\\w-]{1,4096})\\.[\\w-]{43}");

    /** The service that a token admits. */
    public enum Kind {
        master,
        ingress
    }

    public SetupToken {
        masters = List.copyOf(masters);
    }

    public String text(ClusterSecret secret) {
        var base64 = Base64.getUrlEncoder().withoutPadding();
        var content = expires.getEpochSecond() + "|" + fingerprint + "|" + String.join(",", masters) + "|" + id;
        var signed = "moor-%s-1.%s".formatted(kind, base64.encodeToString(bytes(content)));
        return signed + "." + base64.encodeToString(Hkdf.mac(secret.derive("setup"), bytes(signed)));
    }

    /** Reads a token without checking its proof. Returns empty if the text is malformed. */
    public static Optional<SetupToken> parse(String text) {
        var parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            var fields =
                    new String(Base64.getUrlDecoder().decode(parts.group(2)), StandardCharsets.UTF_8).split("\\|", -1);
            return fields.length != 4
                    ? Optional.empty()
                    : Optional.of(new SetupToken(
                            Kind.valueOf(parts.group(1)),
                            fields[3],
                            Instant.ofEpochSecond(Long.parseLong(fields[0])),
                            fields[1],
                            List.of(fields[2].split(",", -1))));
        } catch (IllegalArgumentException | DateTimeException malformed) {
            return Optional.empty();
        }
    }

    /** Returns the token if this secret has signed it. It may have expired. */
    public static Optional<SetupToken> verify(ClusterSecret secret, String text) {
        return parse(text).filter(token -> MessageDigest.isEqual(bytes(token.text(secret)), bytes(text)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

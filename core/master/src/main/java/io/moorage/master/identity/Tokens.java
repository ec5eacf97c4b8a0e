package io.moorage.master.identity;

import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Keyring;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes and reads bearer tokens: {@code moor1.ID.SIGNATURE}, with an HMAC-SHA-256 over what stands before it. Who the bearer is and until
 * when, the registry says by the id, so revoking is forgetting. An owner's token, {@code moorowner1.SECONDS.SIGNATURE}, is in no registry: who can read the
 * key of a cluster makes one for itself that lives for minutes. Thread-safe.
 */
public final class Tokens {
    private static final String ISSUED = "moor1";
    private static final String CREDENTIAL = "moorcred1";
    private static final String RENEWED = "moorrenewed1";
    private static final String OWNERS = "moorowner1";
    private static final Duration OWNERS_LIFE = Duration.ofMinutes(5);
    private static final int ID_BYTES = 9;
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private static final byte[] SHARED_KEY_SALT = "tokens".getBytes(StandardCharsets.UTF_8);

    private final byte[] key;
    private final Optional<Keyring> shared;

    /** What a token with a good signature says. */
    sealed interface Claim {
        record Issued(String id) implements Claim {}

        record Credential(String id) implements Claim {}

        record Renewed(String holder, Instant expiresAt) implements Claim {}

        record Owners(Instant expiresAt) implements Claim {}
    }

    public Tokens(ClusterSecret secret) {
        this(secret, Optional.empty());
    }

    /** @param shared the keys that masters without a cluster secret send each other; each of them can sign a token */
    public Tokens(ClusterSecret secret, Optional<Keyring> shared) {
        key = secret.derive("tokens");
        this.shared = shared;
    }

    /** Nobody can guess one, and none has two. */
    public static String newId() {
        var bytes = new byte[ID_BYTES];
        new SecureRandom().nextBytes(bytes);
        return BASE64.encodeToString(bytes);
    }

    public String of(String id) {
        return signed(ISSUED + "." + id);
    }

    /** Returns the text of a renewing credential. */
    public String credential(String id) {
        return signed(CREDENTIAL + "." + id);
    }

    /** Returns the ID in a renewing credential that this cluster has signed. */
    public Optional<String> credentialId(String text) {
        return read(text).orElse(null) instanceof Claim.Credential(var id) ? Optional.of(id) : Optional.empty();
    }

    /** Returns a token that is not stored. It is valid until it expires or its holder, a session or a task, ends. */
    public String renewed(String holder, Instant expiresAt) {
        var claim = expiresAt.toEpochMilli() + " " + holder;
        return signed(RENEWED + "." + BASE64.encodeToString(claim.getBytes(StandardCharsets.UTF_8)));
    }

    /** For one who can read the secret. */
    public String ownersFrom(Instant now) {
        return signed(OWNERS + "." + now.plus(OWNERS_LIFE).getEpochSecond());
    }

    /** Returns 43 URL-safe characters that only the cluster's masters can compute, and that sign no token. */
    public String derive(String text) {
        return BASE64.encodeToString(signature(key, "derived." + text));
    }

    private String signed(String claim) {
        var signer = shared.map(ring -> ring.derive(ring.currentId(), SHARED_KEY_SALT))
                .orElse(key);
        return claim + "." + BASE64.encodeToString(signature(signer, claim));
    }

    private Stream<byte[]> acceptedKeys() {
        return Stream.concat(
                Stream.of(key),
                shared.stream().flatMap(ring -> ring.ids().stream().map(id -> ring.derive(id, SHARED_KEY_SALT))));
    }

    /** Nothing if it is none, or another key signed it. */
    Optional<Claim> read(String token) {
        int end = token.lastIndexOf('.');
        if (end < 0) {
            return Optional.empty();
        }
        var claim = token.substring(0, end);
        var said = token.substring(end + 1).getBytes(StandardCharsets.UTF_8);
        if (acceptedKeys().noneMatch(signer -> MessageDigest.isEqual(BASE64.encode(signature(signer, claim)), said))) {
            return Optional.empty();
        }
        var parts = claim.split("\\.", 2);
        return switch (parts[0]) {
            case ISSUED -> Optional.of(new Claim.Issued(parts[1]));
            case OWNERS -> Optional.of(new Claim.Owners(Instant.ofEpochSecond(Long.parseLong(parts[1]))));
            case CREDENTIAL -> Optional.of(new Claim.Credential(parts[1]));
            case RENEWED -> {
                var words = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8).split(" ", 2);
                yield Optional.of(new Claim.Renewed(words[1], Instant.ofEpochMilli(Long.parseLong(words[0]))));
            }
            default -> Optional.empty();
        };
    }

    /** A master whose clock is behind takes it a little longer; one that claims years was signed by a bug. */
    static boolean valid(Claim.Owners claim, Instant now) {
        return claim.expiresAt().isAfter(now) && claim.expiresAt().isBefore(now.plus(OWNERS_LIFE.multipliedBy(2)));
    }

    private static byte[] signature(byte[] signer, String claim) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(signer, "HmacSHA256"));
            return mac.doFinal(claim.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support HmacSHA256.", e);
        }
    }

    @Override
    public String toString() {
        return "Tokens";
    }
}

package io.moorage.master.webhooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.MultiMap;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The headers by which a sender proves that it knows a secret. Comparisons take constant time. */
interface Proof {
    /** A comparison with one secret. It receives the body in chunks, and keeps none. */
    record Check(Consumer<byte[]> body, BooleanSupplier passes) {}

    /** Starts a comparison with a secret, which must not be empty. */
    Check check(byte[] secret);

    /** Gitea comes first, because it also sends GitHub's header, but signs a form differently. */
    static Optional<Proof> in(MultiMap headers) {
        return header(headers, "x-gitea-signature")
                .map(signature -> gitea(signature, headers))
                .or(() -> header(headers, "x-hub-signature-256").map(Proof::gitHub))
                .or(() -> header(headers, "x-gitlab-token").map(Proof::token))
                .or(() -> header(headers, "webhook-signature").map(signatures -> standard(signatures, headers)));
    }

    /** Gitea signs the JSON, even if it sends it as a field of a form. */
    private static Proof gitea(String signature, MultiMap headers) {
        boolean form = header(headers, "content-type")
                .filter(type -> type.toLowerCase(Locale.ROOT).startsWith("application/x-www-form-urlencoded"))
                .isPresent();
        return secret -> signed(
                mac(secret),
                form ? new FormPayload()::decode : UnaryOperator.identity(),
                digest -> same(signature, HexFormat.of().formatHex(digest)));
    }

    private static Proof gitHub(String signature) {
        return secret -> signed(
                mac(secret),
                UnaryOperator.identity(),
                digest -> same(signature, "sha256=" + HexFormat.of().formatHex(digest)));
    }

    private static Proof token(String token) {
        return secret -> new Check(chunk -> {}, () -> MessageDigest.isEqual(token.getBytes(UTF_8), secret));
    }

    /** Standard Webhooks 1.0, which GitLab follows. The time is not checked, because a replay only causes another look. */
    private static Proof standard(String signatures, MultiMap headers) {
        var start = "%s.%s."
                .formatted(
                        Objects.requireNonNullElse(headers.get("webhook-id"), ""),
                        Objects.requireNonNullElse(headers.get("webhook-timestamp"), ""));
        return secret -> {
            var mac = mac(standardKey(secret));
            mac.update(start.getBytes(UTF_8));
            return signed(mac, UnaryOperator.identity(), digest -> {
                var expected = "v1," + Base64.getEncoder().encodeToString(digest);
                return Stream.of(signatures.split(" ", -1)).anyMatch(signature -> same(signature, expected));
            });
        };
    }

    /** Returns the key of a secret of the form {@code whsec_BASE64}. Any other secret is its own key. */
    private static byte[] standardKey(byte[] secret) {
        var text = new String(secret, UTF_8);
        try {
            return text.matches("whsec_.+") ? Base64.getDecoder().decode(text.substring("whsec_".length())) : secret;
        } catch (IllegalArgumentException notBase64) {
            return secret;
        }
    }

    private static Check signed(Mac mac, UnaryOperator<byte[]> signedPart, Predicate<byte[]> matches) {
        return new Check(chunk -> mac.update(signedPart.apply(chunk)), () -> matches.test(mac.doFinal()));
    }

    private static Mac mac(byte[] key) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JVM has HMAC-SHA256.", e);
        }
    }

    private static boolean same(String given, String expected) {
        return MessageDigest.isEqual(given.getBytes(UTF_8), expected.getBytes(UTF_8));
    }

    private static Optional<String> header(MultiMap headers, String name) {
        return Optional.ofNullable(headers.get(name)).filter(value -> !value.isEmpty());
    }
}

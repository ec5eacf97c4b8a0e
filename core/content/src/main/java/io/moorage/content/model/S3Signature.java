package io.moorage.content.model;

import io.moorage.api.bundle.BundleManifest;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs GET requests with AWS Signature Version 4. Agents lack the AWS SDK, and must not use their host's identity for a task. */
final class S3Signature {
    private static final String EMPTY_BODY = BundleManifest.digest(new byte[0]);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final List<String> key;
    private final String region;

    S3Signature(String credentials, String region) throws ModelException {
        key = List.of(credentials.split(":", 3));
        this.region = region;
        if (key.size() < 2 || key.contains("")) {
            throw new ModelException("the S3 credentials are not KEY_ID:SECRET_KEY. Set the secret again");
        }
    }

    /** Returns the headers for a URL whose path and query are in canonical form. */
    Map<String, String> headers(URI url, Instant now) {
        var time = TIME.format(now);
        var signed = new TreeMap<>(
                Map.of("host", url.getRawAuthority(), "x-amz-content-sha256", EMPTY_BODY, "x-amz-date", time));
        if (key.size() == 3) {
            signed.put("x-amz-security-token", key.get(2));
        }
        var names = String.join(";", signed.keySet());
        var request = new StringBuilder(
                "GET\n%s\n%s\n".formatted(url.getRawPath(), Objects.requireNonNullElse(url.getRawQuery(), "")));
        signed.forEach(
                (name, value) -> request.append(name).append(':').append(value).append('\n'));
        request.append('\n').append(names).append('\n').append(EMPTY_BODY);
        var scope = List.of(time.substring(0, 8), region, "s3", "aws4_request");
        var secret = utf8("AWS4" + key.get(1));
        for (var part : scope) {
            secret = hmac(secret, part);
        }
        var text = String.join(
                "\n",
                "AWS4-HMAC-SHA256",
                time,
                String.join("/", scope),
                BundleManifest.digest(utf8(request.toString())));
        signed.remove("host");
        signed.put(
                "Authorization",
                "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                        .formatted(
                                key.getFirst(),
                                String.join("/", scope),
                                names,
                                HexFormat.of().formatHex(hmac(secret, text))));
        return signed;
    }

    private static byte[] hmac(byte[] secret, String text) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
            return mac.doFinal(utf8(text));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

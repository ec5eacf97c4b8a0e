package io.moorage.agent.daemon.http;

import io.moorage.codec.Sha256;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Spares who polls a body that he has. He asks for that by {@code If-None-Match}, at first with any value, then with the {@code ETag} that he got (RFC
 * 9110, section 13.1.2); nobody else pays for it.
 */
final class Unchanged {
    private static final int DIGEST_BYTES = 12;

    private Unchanged() {}

    /** Whether it answered 304. */
    static boolean answered(HttpServerRequest request, Buffer body) {
        var known = request.getHeader("if-none-match");
        if (known == null) {
            return false;
        }
        var tag = "\"" + digest(body) + "\"";
        var response = request.response().putHeader("etag", "W/" + tag).putHeader("cache-control", "no-cache");
        boolean same = Arrays.stream(known.split(",", -1))
                .map(String::strip)
                .anyMatch(one -> one.equals("*") || one.endsWith(tag));
        if (same) {
            response.setStatusCode(304).end();
        }
        return same;
    }

    private static String digest(Buffer body) {
        return HexFormat.of().formatHex(Sha256.newDigest().digest(body.getBytes()), 0, DIGEST_BYTES);
    }
}

package io.moorage.discovery.proxy;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A response of the proxy itself to a request that it does not forward. It has no stack trace. */
final class Rejection extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;
    private final transient Map<CharSequence, String> headers;

    Rejection(int status, String message) {
        this(status, message, Map.of());
    }

    Rejection(int status, String message, Map<CharSequence, String> headers) {
        super(message, null, false, false);
        this.status = status;
        this.headers = headers;
    }

    static Rejection unavailable(String message, int retryAfterSeconds) {
        return new Rejection(503, message, Map.of(HttpHeaderNames.RETRY_AFTER, Integer.toString(retryAfterSeconds)));
    }

    int status() {
        return status;
    }

    FullHttpResponse response() {
        var body = Unpooled.copiedBuffer(getMessage() + "\n", StandardCharsets.UTF_8);
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), body);
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "text/plain")
                .setInt(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
        headers.forEach(response.headers()::set);
        return response;
    }
}

package io.moorage.discovery.proxy;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;

/** A response of the proxy itself to a request that it does not forward. It has no stack trace. */
final class Rejection extends Exception {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String location;
    private final int retryAfterSeconds;

    Rejection(int status, String message) {
        this(status, message, "");
    }

    Rejection(int status, String message, String location) {
        this(status, message, location, 0);
    }

    private Rejection(int status, String message, String location, int retryAfterSeconds) {
        super(message, null, false, false);
        this.status = status;
        this.location = location;
        this.retryAfterSeconds = retryAfterSeconds;
    }

    static Rejection unavailable(String message, int retryAfterSeconds) {
        return new Rejection(503, message, "", retryAfterSeconds);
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
        if (!location.isEmpty()) {
            response.headers().set(HttpHeaderNames.LOCATION, location);
        }
        if (retryAfterSeconds > 0) {
            response.headers().setInt(HttpHeaderNames.RETRY_AFTER, retryAfterSeconds);
        }
        return response;
    }
}

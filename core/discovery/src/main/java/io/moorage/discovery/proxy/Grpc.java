package io.moorage.discovery.proxy;

import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The proxy's own errors as gRPC's statuses. See {@code PROTOCOL-HTTP2.md} and {@code http-grpc-status-mapping.md} of gRPC. */
final class Grpc {
    private static final String TYPE = "application/grpc";

    private static final AsciiString STATUS = AsciiString.cached("grpc-status");

    private static final int UNKNOWN = 2;
    private static final int PERMISSION_DENIED = 7;
    private static final int UNIMPLEMENTED = 12;
    private static final int INTERNAL = 13;
    private static final int UNAVAILABLE = 14;
    private static final int DATA_LOSS = 15;
    private static final int UNAUTHENTICATED = 16;

    private Grpc() {}

    /** gRPC-Web is ordinary HTTP, whose clients do not read trailers. */
    static boolean isCall(@Nullable CharSequence contentType) {
        return AsciiString.regionMatchesAscii(contentType, true, 0, TYPE, 0, TYPE.length())
                && (Objects.requireNonNull(contentType).length() == TYPE.length()
                        || "+;".indexOf(contentType.charAt(TYPE.length())) >= 0);
    }

    /** Returns whether headers or trailers end a call with a status that blames the server. */
    static boolean isServerError(HttpHeaders headers) {
        int status = headers.getInt(STATUS, 0);
        return status == UNKNOWN || status == INTERNAL || status == UNAVAILABLE || status == DATA_LOSS;
    }

    /** Returns a response of the form "Trailers-Only". */
    static FullHttpResponse response(Rejection rejection) {
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        describe(rejection, response.headers().set(HttpHeaderNames.CONTENT_TYPE, TYPE));
        return response;
    }

    static LastHttpContent trailers(Rejection rejection) {
        var last = new DefaultLastHttpContent();
        describe(rejection, last.trailingHeaders());
        return last;
    }

    private static void describe(Rejection rejection, HttpHeaders headers) {
        int status = switch (rejection.status()) {
            case 400 -> INTERNAL;
            case 401 -> UNAUTHENTICATED;
            case 403 -> PERMISSION_DENIED;
            case 404 -> UNIMPLEMENTED;
            case 421, 429, 502, 503, 504 -> UNAVAILABLE;
            default -> UNKNOWN;
        };
        var message = URLEncoder.encode(String.valueOf(rejection.getMessage()), StandardCharsets.UTF_8);
        headers.setInt(STATUS, status).set("grpc-message", message.replace('+', ' '));
    }
}

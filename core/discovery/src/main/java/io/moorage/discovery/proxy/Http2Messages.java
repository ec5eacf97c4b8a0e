package io.moorage.discovery.proxy;

import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads HTTP/2's headers as HTTP/1.1 messages, which the rest of the proxy handles (RFC 9113, section 8). */
final class Http2Messages {
    private static final Set<HttpMethod> WITH_BODY = Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH);

    private Http2Messages() {}

    /**
     * Returns the request, with a failed decoder result if it is malformed. The codec has compared its length with its data.
     *
     * @param empty whether it has ended without a body
     */
    static HttpRequest request(Http2Headers from, boolean empty) {
        try {
            var method = HttpMethod.valueOf(required(from.method()));
            var path = method.equals(HttpMethod.CONNECT) ? "/" : required(from.path());
            var request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, path);
            var headers = copy(from, request.headers());
            if (from.authority() != null && !headers.contains(HttpHeaderNames.HOST, from.authority(), true)) {
                headers.add(HttpHeaderNames.HOST, from.authority());
            }
            if (headers.contains(HttpHeaderNames.COOKIE)) {
                headers.set(HttpHeaderNames.COOKIE, String.join("; ", headers.getAll(HttpHeaderNames.COOKIE)));
            }
            if (!empty) {
                chunkUnlessSized(headers);
            } else if (WITH_BODY.contains(method)) {
                headers.set(HttpHeaderNames.CONTENT_LENGTH, HttpHeaderValues.ZERO);
            }
            return request;
        } catch (IllegalArgumentException e) {
            var malformed = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
            malformed.setDecoderResult(DecoderResult.failure(e));
            return malformed;
        }
    }

    /** @throws IllegalArgumentException if it is malformed */
    static HttpResponse response(Http2Headers from) {
        var status = HttpResponseStatus.valueOf(Integer.parseInt(required(from.status())));
        var response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
        chunkUnlessSized(copy(from, response.headers()));
        return response;
    }

    /** @throws IllegalArgumentException if a trailer is malformed, or would change the message's framing */
    static LastHttpContent trailers(Http2Headers from) {
        var last = new DefaultLastHttpContent();
        copy(from, last.trailingHeaders());
        return last;
    }

    private static void chunkUnlessSized(HttpHeaders headers) {
        if (!headers.contains(HttpHeaderNames.CONTENT_LENGTH)) {
            headers.set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
    }

    /** The target rejects names and values that HTTP/1 would read differently, such as those with line ends. */
    private static HttpHeaders copy(Http2Headers from, HttpHeaders to) {
        for (var header : from) {
            if (!Http2Headers.PseudoHeaderName.hasPseudoHeaderFormat(header.getKey())) {
                to.add(header.getKey(), header.getValue());
            }
        }
        return to;
    }

    private static String required(@Nullable CharSequence value) {
        if (value == null) {
            throw new IllegalArgumentException("A pseudo-header is missing.");
        }
        return value.toString();
    }
}

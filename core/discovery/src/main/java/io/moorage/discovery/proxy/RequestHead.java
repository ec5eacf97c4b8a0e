package io.moorage.discovery.proxy;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A request that every server reads in the same way as the proxy (RFC 9112).
 *
 * @param authority the host and port as the client wrote them; empty if an HTTP/1.0 request has none
 * @param host the host name in lower case, without a final dot
 * @param uri the target in origin form, or {@code *}
 * @param http11 whether the client understands chunks and interim responses
 * @param http2 whether it came as a stream, and was translated to HTTP/1.1
 */
record RequestHead(
        HttpRequest message,
        String authority,
        String host,
        String uri,
        boolean http11,
        boolean http2,
        boolean keepAlive,
        boolean chunked,
        boolean hasBody,
        boolean webSocket) {
    private static final Pattern ABSOLUTE = Pattern.compile("(?i)(https?)://([^/?]+)(.*)");
    private static final Pattern IPV6 = Pattern.compile("\\[[0-9a-fA-F:.]+]");

    static RequestHead of(HttpRequest request, boolean http2) throws Rejection {
        checkFraming(request);
        var headers = request.headers();
        boolean http11 = request.protocolVersion().equals(HttpVersion.HTTP_1_1);
        var hosts = headers.getAll(HttpHeaderNames.HOST);
        if (hosts.size() > 1 || (hosts.isEmpty() && http11)) {
            throw new Rejection(400, "The request must have one Host header.");
        }
        var authority = hosts.isEmpty() ? "" : hosts.getFirst();
        var uri = request.uri();
        checkCharacters(uri);
        if (!uri.startsWith("/") && !(uri.equals("*") && request.method().equals(HttpMethod.OPTIONS))) {
            var absolute = ABSOLUTE.matcher(uri);
            if (!absolute.matches()) {
                throw new Rejection(400, "The request target must be a path or an HTTP URL.");
            }
            var port = absolute.group(1).equalsIgnoreCase("http") ? ":80" : ":443";
            if (!hosts.isEmpty() && !without(authority, port).equalsIgnoreCase(without(absolute.group(2), port))) {
                throw new Rejection(400, "The request target and the Host header name different hosts.");
            }
            authority = absolute.group(2);
            uri = absolute.group(3).startsWith("/") ? absolute.group(3) : "/" + absolute.group(3);
        }
        boolean chunked = headers.contains(HttpHeaderNames.TRANSFER_ENCODING);
        return new RequestHead(
                request,
                authority,
                hostOf(authority),
                uri,
                http11,
                http2,
                HttpUtil.isKeepAlive(request),
                chunked,
                hasBody(request),
                opensWebSocket(request));
    }

    /** Other upgrades are not passed on: after one to HTTP/2, the client could bypass the routes. */
    static boolean opensWebSocket(HttpRequest request) {
        return request.headers().contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)
                && request.method().equals(HttpMethod.GET)
                && request.protocolVersion().equals(HttpVersion.HTTP_1_1)
                && !hasBody(request);
    }

    /** Returns whether the method promises that the request has no effect, and the proxy has all of it. */
    boolean repeatable() {
        return !hasBody && (message.method().equals(HttpMethod.GET) || isHead());
    }

    boolean isHead() {
        return message.method().equals(HttpMethod.HEAD);
    }

    boolean namesPort() {
        return authority.lastIndexOf(':') > authority.lastIndexOf(']');
    }

    private static boolean hasBody(HttpRequest request) {
        var length = request.headers().get(HttpHeaderNames.CONTENT_LENGTH);
        return (length != null && !length.equals("0")) || request.headers().contains(HttpHeaderNames.TRANSFER_ENCODING);
    }

    private static void checkFraming(HttpRequest request) throws Rejection {
        var cause = request.decoderResult().cause();
        if (cause instanceof TooLongHttpLineException) {
            throw new Rejection(414, "The request line is too long.");
        } else if (cause instanceof TooLongHttpHeaderException) {
            throw new Rejection(431, "The headers are too large.");
        } else if (cause != null || request.headers().contains(HttpHeaderNames.SEC_WEBSOCKET_KEY1)) {
            // With that header of a WebSocket draft, the decoder would expect a body that no header announces.
            throw new Rejection(400, "The request is malformed, or its length is ambiguous.");
        } else if (!HttpCodecs.isHttp1(request)) {
            throw new Rejection(505, "The proxy supports HTTP/1.0, HTTP/1.1 and HTTP/2.");
        } else if (request.method().equals(HttpMethod.CONNECT) || !HttpCodecs.hasPlainFraming(request)) {
            throw new Rejection(501, "The proxy does not support this method or transfer encoding.");
        }
    }

    private static void checkCharacters(String uri) throws Rejection {
        for (int i = 0; i < uri.length(); i++) {
            char c = uri.charAt(i);
            if (c <= ' ' || c > '~' || c == '#') {
                throw new Rejection(400, "The request target has a character that must be percent-encoded.");
            }
        }
    }

    private static String hostOf(String authority) throws Rejection {
        int colon = authority.lastIndexOf(':');
        int end = colon > authority.lastIndexOf(']') ? colon : authority.length();
        var name = authority.substring(0, end);
        boolean bracketed = name.startsWith("[") && IPV6.matcher(name).matches();
        for (int i = bracketed ? end : 0; i < authority.length(); i++) {
            char c = authority.charAt(i);
            boolean inName = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || "._-~".indexOf(c) >= 0;
            if (i != end && !(c >= '0' && c <= '9') && !(i < end && inName)) {
                throw new Rejection(400, "The host name is invalid.");
            }
        }
        return without(name, ".").toLowerCase(Locale.ROOT);
    }

    private static String without(String text, String suffix) {
        return text.endsWith(suffix) ? text.substring(0, text.length() - suffix.length()) : text;
    }
}

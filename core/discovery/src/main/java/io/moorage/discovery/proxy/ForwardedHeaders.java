package io.moorage.discovery.proxy;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Rewrites the headers of messages for the next hop. */
final class ForwardedHeaders {
    private static final AsciiString FOR = AsciiString.cached("X-Forwarded-For");
    private static final AsciiString PROTO = AsciiString.cached("X-Forwarded-Proto");
    private static final AsciiString PORT = AsciiString.cached("X-Forwarded-Port");
    private static final AsciiString VIA = AsciiString.cached("Via");
    private static final AsciiString PREFIX = AsciiString.cached("X-Forwarded-Prefix");

    /** RFC 9110, section 7.6.1. */
    private static final List<AsciiString> HOP_BY_HOP = List.of(
            HttpHeaderNames.CONNECTION,
            AsciiString.cached("keep-alive"),
            AsciiString.cached("proxy-connection"),
            HttpHeaderNames.TE,
            HttpHeaderNames.TRANSFER_ENCODING,
            HttpHeaderNames.UPGRADE);

    private ForwardedHeaders() {}

    /**
     * A client of the proxy.
     *
     * @param address empty for a load balancer whose relay this is, and whose headers need no addition
     * @param trusted whether it is a load balancer, whose statements about a request's origin are kept
     * @param origins finds a request's origin from the values of {@code X-Forwarded-For}
     */
    record Client(
            String address,
            boolean trusted,
            boolean tls,
            int port,
            Function<List<String>, Optional<InetAddress>> origins) {
        Optional<InetAddress> origin(HttpHeaders headers) {
            return origins.apply(headers.getAll(FOR));
        }

        /** Returns whether the request was encrypted when it left its origin. */
        boolean secure(HttpHeaders headers) {
            return tls || (trusted && headers.contains(PROTO, "https", true));
        }
    }

    /** Turns the client's request into the one for the instance, in place. */
    static void rewrite(RequestHead head, Client client, String uri, String stripped) {
        var headers = head.message()
                .setUri(uri)
                .setProtocolVersion(HttpVersion.HTTP_1_1)
                .headers();
        boolean trailers = head.http11() && headers.containsValue(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS, true);
        removeHopByHop(headers);
        if (!client.trusted()) {
            removeOrigin(headers);
        }
        if (!head.http11()) {
            headers.remove(HttpHeaderNames.EXPECT);
        }
        if (!head.authority().equals(headers.get(HttpHeaderNames.HOST))) {
            headers.set(HttpHeaderNames.HOST, head.authority());
        }
        if (head.chunked()) {
            headers.set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        if (head.webSocket()) {
            upgrade(headers);
        } else if (trailers) {
            headers.set(HttpHeaderNames.CONNECTION, HttpHeaderNames.TE)
                    .set(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS);
        }
        if (client.address().isEmpty()) {
            return;
        }
        var earlier = headers.contains(FOR) ? String.join(", ", headers.getAll(FOR)) + ", " : "";
        headers.set(FOR, earlier.isEmpty() ? client.address() : earlier + client.address());
        if (!headers.contains(PROTO)) {
            headers.set(PROTO, client.tls() ? "https" : "http");
            // Behind another proxy, which has set the protocol, this port is not the one that the client used.
            if (!headers.contains(PORT)) {
                headers.setInt(PORT, client.port());
            }
        }
        headers.add(VIA, head.http2() ? "2 moorage" : head.http11() ? "1.1 moorage" : "1.0 moorage");
        if (!stripped.isEmpty()) {
            headers.set(PREFIX, stripped);
        }
    }

    /** Some servers merge trailers into the headers, so trailers must not say what the headers may not. */
    static void rewriteRequestTrailers(HttpHeaders trailers) {
        if (!trailers.isEmpty()) {
            removeHopByHop(trailers);
            removeOrigin(trailers);
            trailers.remove(HttpHeaderNames.HOST);
        }
    }

    static void upgrade(HttpHeaders headers) {
        headers.set(HttpHeaderNames.CONNECTION, "Upgrade").set(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET);
    }

    /** Keeps the length even if {@code Connection} names it, or the next hop would read the body as a message. */
    static void removeHopByHop(HttpHeaders headers) {
        if (headers.contains(HttpHeaderNames.CONNECTION)) {
            for (var value : headers.getAll(HttpHeaderNames.CONNECTION)) {
                for (var name : value.split(",", -1)) {
                    if (!HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name.strip())) {
                        headers.remove(name.strip());
                    }
                }
            }
        }
        HOP_BY_HOP.forEach(headers::remove);
    }

    private static void removeOrigin(HttpHeaders headers) {
        var found = new ArrayList<CharSequence>();
        headers.iteratorCharSequence().forEachRemaining(header -> {
            if (statesOrigin(header.getKey())) {
                found.add(header.getKey());
            }
        });
        found.forEach(headers::remove);
    }

    /** CGI and its descendants do not distinguish underscores from dashes. */
    private static boolean statesOrigin(CharSequence header) {
        if ("xXfF".indexOf(header.charAt(0)) < 0) {
            return false;
        }
        var name = header.toString().toLowerCase(Locale.ROOT).replace('_', '-');
        return name.startsWith("x-forwarded-") || name.equals("forwarded") || name.equals("x-real-ip");
    }
}

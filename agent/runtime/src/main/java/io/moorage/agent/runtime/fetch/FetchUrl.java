package io.moorage.agent.runtime.fetch;

import java.net.IDN;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A URL, parsed leniently as curl does. {@link java.net.URI} rejects characters that real URLs contain, such as
 * {@code |} in a query or {@code _} in a hostname. Error messages never quote the URL, which may contain secrets.
 *
 * @param scheme in lower case
 * @param userInfo still percent-encoded; empty if absent
 * @param host in lower case; an IPv6 address has no brackets
 * @param port -1 if absent
 * @param target the path and query as sent, in printable ASCII
 */
record FetchUrl(String scheme, String userInfo, String host, int port, String target) {
    private static final Pattern SCHEME = Pattern.compile("([A-Za-z][A-Za-z0-9+.-]*):");
    private static final Pattern PARTS =
            Pattern.compile("[^:]+:/{1,3}(?:([^/?#]*)@)?([^/?#]*)([^#]*).*", Pattern.DOTALL);
    private static final Pattern HOST_PORT =
            Pattern.compile("(?:\\[([\\w:.%]+)]|([\\w.~\\-\\P{ASCII}]+))(?::(\\d{1,5})?)?");
    private static final int PORT_MAX = 65_535;

    /** Returns the scheme in lower case, or an empty string for a relative reference. */
    static String schemeOf(String text) {
        var scheme = SCHEME.matcher(text);
        return scheme.lookingAt() ? scheme.group(1).toLowerCase(Locale.ROOT) : "";
    }

    /** Parses an absolute URL, or throws {@link IllegalArgumentException}. */
    static FetchUrl parse(String text) {
        var parts = PARTS.matcher(text);
        var address = HOST_PORT.matcher(parts.matches() ? decode(parts.group(2)) : "");
        if (!address.matches()) {
            throw new IllegalArgumentException("the URL has no valid host and port");
        }
        int port = address.group(3) == null ? -1 : Integer.parseInt(address.group(3));
        if (port > PORT_MAX) {
            throw new IllegalArgumentException("the URL's port is greater than " + PORT_MAX);
        }
        var host = address.group(1) == null ? IDN.toASCII(address.group(2)) : address.group(1);
        return new FetchUrl(
                schemeOf(text),
                Objects.requireNonNullElse(parts.group(1), ""),
                host.toLowerCase(Locale.ROOT),
                port,
                removeDotSegments(encode(parts.group(3), StandardCharsets.UTF_8)));
    }

    /**
     * Resolves a redirect (RFC 3986, section 5.2). Credentials are kept only for the same scheme, host and port.
     *
     * @param location the header's value, with one character per byte
     */
    FetchUrl resolve(String location) {
        var next = parse(absolute(encode(location, StandardCharsets.ISO_8859_1)));
        return next.userInfo.isEmpty() && next.origin().equals(origin())
                ? new FetchUrl(scheme, userInfo, host, port, next.target)
                : next;
    }

    private String absolute(String reference) {
        if (!schemeOf(reference).isEmpty()) {
            return reference;
        }
        if (reference.startsWith("/")) {
            return (reference.startsWith("//") ? scheme + ":" : origin()) + reference;
        }
        if (reference.isEmpty() || reference.startsWith("#")) {
            return origin() + target;
        }
        var path = pathOf(target);
        return origin() + (reference.startsWith("?") ? path : path.substring(0, path.lastIndexOf('/') + 1)) + reference;
    }

    String origin() {
        return scheme + "://" + hostAndPort();
    }

    String hostAndPort() {
        return (host.contains(":") ? "[" + host + "]" : host) + (port < 0 ? "" : ":" + port);
    }

    String user() {
        return decode(userInfo.split(":", 2)[0]);
    }

    String password() {
        int colon = userInfo.indexOf(':');
        return colon < 0 ? "" : decode(userInfo.substring(colon + 1));
    }

    /** Returns the value of a Basic authorization header, if the URL has credentials. */
    Optional<String> authorization() {
        var credentials = (user() + ":" + password()).getBytes(StandardCharsets.UTF_8);
        return userInfo.isEmpty()
                ? Optional.empty()
                : Optional.of("Basic " + Base64.getEncoder().encodeToString(credentials));
    }

    /** Decodes percent escapes. A plus sign, and a percent sign that starts no escape, stay as they are. */
    static String decode(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** Escapes only the bytes that cannot be in a request line, so signed URLs stay valid. */
    private static String encode(String text, Charset charset) {
        var encoded = new StringBuilder();
        for (byte next : text.getBytes(charset)) {
            if (next > ' ' && next <= '~') {
                encoded.append((char) next);
            } else {
                encoded.append('%').append(HexFormat.of().withUpperCase().toHexDigits(next));
            }
        }
        return encoded.toString();
    }

    private static String removeDotSegments(String target) {
        var path = pathOf(target);
        var segments = path.split("/", -1);
        var kept = new ArrayList<String>();
        for (int i = 1; i < segments.length; i++) {
            boolean parent = segments[i].equals("..");
            if (parent && !kept.isEmpty()) {
                kept.removeLast();
            }
            if (!parent && !segments[i].equals(".")) {
                kept.add(segments[i]);
            } else if (i == segments.length - 1) {
                kept.add("");
            }
        }
        return "/" + String.join("/", kept) + target.substring(path.length());
    }

    private static String pathOf(String target) {
        return target.split("\\?", 2)[0];
    }

    @Override
    public String toString() {
        return origin() + pathOf(target);
    }
}

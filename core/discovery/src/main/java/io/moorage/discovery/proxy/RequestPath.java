package io.moorage.discovery.proxy;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The segments of a request's path, in the two ways in which servers read them.
 *
 * @param strict split at slashes and then decoded, as in RFC 3986
 * @param lenient decoded first and split at backslashes too, without empty segments and without {@code ;parameters}
 */
record RequestPath(List<String> strict, List<String> lenient) {
    /** Rejects dot segments in any spelling, because the server could resolve them to a path of another route. */
    static RequestPath of(String uri) throws Rejection {
        var strict = new ArrayList<String>();
        var lenient = new ArrayList<String>();
        for (var raw : uri.substring(1, pathEnd(uri)).split("/", -1)) {
            var segment = decode(raw);
            strict.add(segment);
            for (var part : segment.replace('\\', '/').split("/", -1)) {
                int parameters = part.indexOf(';');
                var name = parameters < 0 ? part : part.substring(0, parameters);
                if (name.equals(".") || name.equals("..")) {
                    throw new Rejection(400, "The path has a '.' or '..' segment.");
                }
                if (!name.isEmpty()) {
                    lenient.add(name);
                }
            }
        }
        return new RequestPath(strict, lenient);
    }

    /** Returns the segments of a route's path, which is empty or starts with a slash. */
    static List<String> segments(String prefix) {
        return prefix.isEmpty() ? List.of() : List.of(prefix.substring(1).split("/", -1));
    }

    static boolean startsWith(List<String> segments, List<String> prefix) {
        return segments.size() >= prefix.size()
                && segments.subList(0, prefix.size()).equals(prefix);
    }

    /** Removes leading segments from a request target, and leaves the rest as the client spelled it. */
    static String withoutSegments(String uri, int count) {
        int end = pathEnd(uri);
        int from = 0;
        for (int i = 0; i < count; i++) {
            from = uri.indexOf('/', from + 1);
            if (from < 0 || from >= end) {
                return "/" + uri.substring(end);
            }
        }
        return uri.substring(from);
    }

    private static int pathEnd(String uri) {
        int query = uri.indexOf('?');
        return query < 0 ? uri.length() : query;
    }

    /** Decodes each byte to one character, which is enough to compare with the ASCII paths of routes. */
    private static String decode(String raw) throws Rejection {
        if (raw.indexOf('%') < 0) {
            return raw;
        }
        var decoded = new StringBuilder();
        int at = 0;
        while (at < raw.length()) {
            char c = raw.charAt(at++);
            if (c == '%') {
                boolean valid = at + 2 <= raw.length()
                        && HexFormat.isHexDigit(raw.charAt(at))
                        && HexFormat.isHexDigit(raw.charAt(at + 1));
                c = valid ? (char) HexFormat.fromHexDigits(raw, at, at + 2) : 0;
                if (c == 0) {
                    throw new Rejection(400, "The path has an invalid percent-encoding.");
                }
                at += 2;
            }
            decoded.append(c);
        }
        return decoded.toString();
    }
}

package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Service;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes of one host name, by path. It does not change once its {@link Routes} are built. */
final class Site {
    private final Map<List<String>, Entry> byPrefix = new HashMap<>();
    private int depth;
    private boolean readsPaths;
    private boolean tls;

    record Entry(Service.HostRoute rule, Routes.Route route) {}

    /**
     * Where a request goes.
     *
     * @param uri the request target for the instance
     * @param stripped the prefix that was removed from it, or empty
     */
    record Match(Entry entry, String uri, String stripped) {}

    /** Returns the entry that already has the path, if any. */
    Optional<Entry> add(Entry entry) {
        var rule = entry.rule();
        var prefix = RequestPath.segments(rule.path());
        var holder = byPrefix.putIfAbsent(prefix, entry);
        if (holder == null) {
            depth = Math.max(depth, prefix.size());
            readsPaths |= !prefix.isEmpty() || !rule.strip().isEmpty();
        }
        tls |= !rule.tlsSecret().isEmpty();
        return Optional.ofNullable(holder);
    }

    Stream<Routes.Route> routes() {
        return byPrefix.values().stream().map(Entry::route);
    }

    boolean hasTls() {
        return tls;
    }

    /** Returns the entry for exactly this path of a route. */
    Optional<Entry> entry(String path) {
        return Optional.ofNullable(byPrefix.get(RequestPath.segments(path)));
    }

    /** Finds the longest prefix. A host without path routes gets every target as it is. */
    Match match(String uri) throws Rejection {
        if (!readsPaths || uri.equals("*")) {
            return new Match(entry("").orElseThrow(Site::noRoute), uri, "");
        }
        var path = RequestPath.of(uri);
        var found = longest(path.strict());
        if (!found.equals(longest(path.lenient()))) {
            throw new Rejection(400, "The path is ambiguous: servers could read it as that of another route.");
        }
        var entry = found.orElseThrow(Site::noRoute);
        var strip = RequestPath.segments(entry.rule().strip());
        return RequestPath.startsWith(path.strict(), strip)
                ? new Match(
                        entry,
                        RequestPath.withoutSegments(uri, strip.size()),
                        entry.rule().strip())
                : new Match(entry, uri, "");
    }

    private Optional<Entry> longest(List<String> segments) {
        for (int length = Math.min(depth, segments.size()); length >= 0; length--) {
            var entry = byPrefix.get(segments.subList(0, length));
            if (entry != null) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    private static Rejection noRoute() {
        return new Rejection(404, "No service has this path. Check the services' 'routes'.");
    }
}

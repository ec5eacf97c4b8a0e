package io.moorage.master.plugins.runtime;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.link.PluginTraits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rules for the paths that plugins answer. What is the master's own no plugin gets; of the native API each may have the one path
 * that has its id, such as {@code /moorage/v1/batch}.
 */
public final class PathPrefixes {
    private static final List<String> OURS = List.of("/moorage", "/health", "/metrics");
    /** Mesos' endpoints. */
    private static final List<String> MESOS = List.of(
            "/api",
            "/create-volumes",
            "/destroy-volumes",
            "/files",
            "/flags",
            "/frameworks",
            "/logging",
            "/machine",
            "/maintenance",
            "/master",
            "/quota",
            "/redirect",
            "/reserve",
            "/roles",
            "/slaves",
            "/state",
            "/state-summary",
            "/tasks",
            "/teardown",
            "/unreserve",
            "/version",
            "/weights");

    private static final String NATIVE = "/moorage/v1/";
    /** The native routes that there are or that the design names. */
    private static final Set<String> OUR_NAMES = Set.of(
            "agent",
            "agents",
            "events",
            "explain",
            "frameworks",
            "grid",
            "masters",
            "openapi.json",
            "plugins",
            "ready",
            "scheduler-host",
            "state",
            "tasks",
            "version",
            "workloads");

    private static final int LENGTH_MAX = 256;

    private PathPrefixes() {}

    /** Why a description cannot be hosted; empty if it can. */
    public static Optional<String> problem(PluginId id, SchedulerDescription description) {
        var prefixes = description.pathPrefixes();
        if (description.servedPaths().size() > PluginHostConfig.PATH_PREFIXES_MAX) {
            return Optional.of("The plugin claims %d paths (limit %d)."
                    .formatted(description.servedPaths().size(), PluginHostConfig.PATH_PREFIXES_MAX));
        }
        for (var prefix : prefixes) {
            if (prefix.length() < 2
                    || prefix.length() > LENGTH_MAX
                    || !prefix.startsWith("/")
                    || prefix.endsWith("/")) {
                return Optional.of(
                        "The plugin claims invalid path '%s': a path must start with a slash and must not end with one."
                                .formatted(prefix));
            }
            if (Stream.concat(OURS.stream(), MESOS.stream()).anyMatch(ours -> overlap(prefix, ours))
                    && !itsOwn(id, prefix)) {
                return Optional.of("The plugin claims path '%s', which is reserved for the master.".formatted(prefix));
            }
        }
        var traits = new PluginTraits(description.framework().profile().labels());
        return Stream.of(traits.catalog().stream(), traits.jsonMetrics().stream(), traits.taskRoutes().stream())
                .flatMap(paths -> paths)
                .filter(path -> prefixes.stream().noneMatch(prefix -> matches(prefix, path)))
                .findFirst()
                .map(path -> "The plugin's labels name path '%s', which it does not serve.".formatted(path));
    }

    private static boolean itsOwn(PluginId id, String prefix) {
        return prefix.equals(NATIVE + id.value()) && !OUR_NAMES.contains(id.value());
    }

    public static boolean matches(String prefix, String path) {
        return path.startsWith(prefix) && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/');
    }

    public static boolean overlap(String one, String other) {
        return matches(one, other) || matches(other, one);
    }
}

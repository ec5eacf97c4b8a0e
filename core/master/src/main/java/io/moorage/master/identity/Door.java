package io.moorage.master.identity;

import io.moorage.hosting.link.HostProtocol;
import io.moorage.link.ExecFrame;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who is asked who they are before a path is served: the whole list. A path that no row names is served to nobody, whatever is mounted
 * there. The first row that matches counts.
 *
 * @param path as it is mounted
 * @param needs what lists must let somebody do who comes in; most routes judge that themselves
 */
public record Door(String path, Kind kind, Optional<Action> needs) {
    /** Who comes in. */
    enum Kind {
        /** Everybody: it says nothing of the cluster that a load balancer or a login page need not know. */
        PUBLIC,
        /** Who may look, as Mesos' endpoints ask. */
        MESOS_READONLY,
        /** Who may change something, as Mesos' endpoints ask, whether they do or not. */
        MESOS_READWRITE,
        /** Frameworks. */
        MESOS_FRAMEWORKS,
        /** Who may look; with another method than GET, who may change something. */
        NATIVE,
        /** Agents and processes of plugins, which say who they are over their link. */
        LINK
    }

    /** What becomes of a request to a master while another one leads. */
    public enum Elsewhere {
        /** It answers itself, as far as it can without leading. */
        ANSWERED,
        /** Whoever asks is told where the leader is, as Mesos does. */
        REDIRECTED,
        /** It asks the leader, and passes the answer on. */
        FORWARDED
    }

    /** Of {@link Kind#NATIVE} and of Mesos' paths those that tell of the process, and not of the cluster. */
    private static final Set<String> OF_PROCESS = Set.of(
            "/metrics",
            "/metrics/snapshot",
            "/flags",
            "/master/flags",
            "/logging/toggle",
            "/system/stats.json",
            "/files/*");

    private static final Set<String> TO_LEADER =
            Set.of("/redirect", "/master/redirect", "/moorage/v1/agent", HostProtocol.PATH);

    static final List<Door> ALL = Stream.of(
                    of(
                            Kind.PUBLIC,
                            "/",
                            "/moorage/ui/:name",
                            "/moorage/v1/ready",
                            "/moorage/v1/version",
                            "/moorage/v1/openapi.json",
                            "/health",
                            "/master/health",
                            "/version",
                            "/master/version",
                            "/redirect",
                            "/master/redirect"),
                    of(Kind.PUBLIC, "/moorage/v1/cluster/authority"),
                    of(Kind.LINK, "/moorage/v1/cluster/join", "/moorage/v1/cluster/renewal"),
                    of(Kind.LINK, "/moorage/v1/agent", HostProtocol.PATH, ExecFrame.PATH),
                    of(Kind.LINK, "/moorage/v1/agent/leader", "/moorage/v1/peer/*"),
                    needing(Action.GET_ENDPOINT, Kind.NATIVE, "/metrics"),
                    of(Kind.NATIVE, "/moorage/v1/*"),
                    of(Kind.MESOS_FRAMEWORKS, "/api/v1/scheduler", "/master/api/v1/scheduler"),
                    of(Kind.MESOS_READWRITE, "/api/v1*", "/master/api/v1*"),
                    needing(Action.GET_ENDPOINT, Kind.MESOS_READONLY, "/metrics/snapshot", "/flags", "/master/flags"),
                    needing(Action.GET_ENDPOINT, Kind.MESOS_READWRITE, "/logging/toggle"),
                    of(Kind.MESOS_READONLY, "/system/stats.json"),
                    // Of a master they are its logs.
                    needing(Action.ACCESS_MESOS_LOG, Kind.MESOS_READONLY, "/files/*"),
                    mesos(
                            Kind.MESOS_READONLY,
                            "/state",
                            "/state.json",
                            "/state-summary",
                            "/slaves",
                            "/slaves.json",
                            "/frameworks",
                            "/frameworks.json",
                            "/tasks",
                            "/tasks.json",
                            "/roles",
                            "/roles.json",
                            "/maintenance/status"),
                    mesos(
                            Kind.MESOS_READWRITE,
                            "/quota",
                            "/quota/*",
                            "/weights",
                            "/maintenance/schedule",
                            "/machine/down",
                            "/machine/up",
                            "/teardown",
                            "/reserve",
                            "/unreserve",
                            "/create-volumes",
                            "/destroy-volumes"))
            .flatMap(List::stream)
            .toList();

    private static final Map<String, Door> OF_ONE_PATH = ALL.stream()
            .filter(Door::ofOnePath)
            .collect(Collectors.toUnmodifiableMap(Door::path, door -> door, (first, second) -> first));

    /** Rows of one path stand before those of many that match it, too. */
    boolean ofOnePath() {
        return !path.contains("*") && !path.contains(":");
    }

    /** The one of that path alone; a slash at its end makes no difference, as in routes. */
    static Optional<Door> of(String path) {
        var bare = path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return Optional.ofNullable(OF_ONE_PATH.get(bare));
    }

    /** Of a normalized path; one that no row names is a plugin's. */
    public static Elsewhere elsewhere(String path) {
        return of(path).or(() -> ALL.stream().filter(door -> door.leadsTo(path)).findFirst())
                .map(Door::elsewhere)
                .orElse(Elsewhere.FORWARDED);
    }

    private boolean leadsTo(String asked) {
        int open = Math.max(path.indexOf('*'), path.indexOf(':')); // no path has both
        return open >= 0 && asked.startsWith(path.substring(0, open));
    }

    private Elsewhere elsewhere() {
        if (OF_PROCESS.contains(path)) {
            return Elsewhere.ANSWERED;
        }
        if (path.equals(ExecFrame.PATH)) {
            return Elsewhere.FORWARDED;
        }
        if (TO_LEADER.contains(path)) {
            return Elsewhere.REDIRECTED;
        }
        return switch (kind) {
            case PUBLIC, LINK -> Elsewhere.ANSWERED;
            case MESOS_READONLY, MESOS_READWRITE, MESOS_FRAMEWORKS -> Elsewhere.REDIRECTED;
            case NATIVE -> Elsewhere.FORWARDED;
        };
    }

    private static List<Door> of(Kind kind, String... paths) {
        return Stream.of(paths)
                .map(path -> new Door(path, kind, Optional.empty()))
                .toList();
    }

    private static List<Door> needing(Action action, Kind kind, String... paths) {
        return Stream.of(paths)
                .map(path -> new Door(path, kind, Optional.of(action)))
                .toList();
    }

    /** With {@code /master} before it and without. */
    private static List<Door> mesos(Kind kind, String... paths) {
        return Stream.of(paths)
                .flatMap(path -> Stream.of(
                        new Door(path, kind, Optional.empty()), new Door("/master" + path, kind, Optional.empty())))
                .toList();
    }
}

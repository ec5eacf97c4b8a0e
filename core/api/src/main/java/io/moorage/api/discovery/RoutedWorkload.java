package io.moorage.api.discovery;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.SecretRules;
import io.moorage.api.discovery.ServiceAddresses.Address;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A workload of any kind that gets HTTP requests through the proxies. The constructors reject all text that could change the
 * meaning of a proxy's configuration.
 *
 * @param ofTeam whether a caller who is confined to roles has chosen the host names. They then need the grant {@code proxy_hosts}
 *     even if the launch policy does not list the role.
 * @param queue present if a request wakes the workload. It then waits for an address, and the scheduler is told about it.
 * @since 0.6
 */
@Experimental(since = "0.6")
public record RoutedWorkload(
        String kind, String id, Role role, boolean ofTeam, List<Port> ports, Optional<ConnectionQueue> queue) {
    /** The label that a framework sets to {@code true} to publish routes. */
    public static final String LABEL = "moorage.routes";

    /** The routes of all ports together. */
    public static final int ROUTES_MAX = 100;

    /** The addresses of all ports together. */
    public static final int ADDRESSES_MAX = 1_000;

    /** The {@link #sizeBytes} of one workload. The master ignores a larger one. */
    public static final int BYTES_MAX = 128 * 1024;

    /** The {@link #sizeBytes} of all workloads of one top-level role. The master ignores further ones. */
    public static final int TENANT_BYTES_MAX = 2 * 1024 * 1024;

    private static final Pattern KIND = Pattern.compile("[a-z][a-z0-9-]{0,62}");
    private static final Pattern ID = Pattern.compile("[\\w./-]{1,255}");

    public RoutedWorkload {
        ports = List.copyOf(ports);
        require(
                KIND.matcher(kind).matches() && isValidId(id),
                "Routes need the name of a kind, and an ID of letters, digits and '_./-'.");
        require(
                ports.stream().mapToInt(port -> port.routes().size()).sum() <= ROUTES_MAX,
                "A workload can have %d routes.".formatted(ROUTES_MAX));
        require(
                ports.stream().mapToInt(port -> port.addresses().size()).sum() <= ADDRESSES_MAX,
                "The routes of a workload can lead to %d addresses.".formatted(ADDRESSES_MAX));
    }

    /** Returns whether a framework has the {@link #LABEL}. */
    public static boolean publishedBy(FrameworkInfo framework) {
        return "true".equals(framework.profile().labels().get(LABEL));
    }

    public static boolean isValidId(String id) {
        return ID.matcher(id).matches();
    }

    /** Returns {@code KIND:ID}. */
    public String name() {
        return kind + ":" + id;
    }

    /** Returns about the encoded size. */
    public int sizeBytes() {
        return toString().length();
    }

    /**
     * One port of the workload.
     *
     * @param addresses those of the tasks that are ready for requests
     */
    public record Port(List<Route> routes, Settings settings, List<Address> addresses) {
        public Port {
            routes = routes.stream().distinct().toList();
            addresses = List.copyOf(addresses);
            require(!routes.isEmpty(), "A routed port needs a route.");
        }
    }

    /**
     * The requests for a host name and path. Paths have no trailing slash.
     *
     * @param path empty for all paths
     * @param strip the prefix that the proxy removes; empty for none
     */
    public record Route(String host, String path, String strip) {
        public static final int PATH_LENGTH_MAX = 256;

        private static final Pattern HOST = Pattern.compile("(?=.{1,253}$)[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63})*");
        private static final Pattern PATH = Pattern.compile("(/(?!\\.\\.?(/|$))[\\w.~:@+=-]+)*");

        public Route {
            require(
                    isValidHost(host),
                    "Must be a host name with an optional path, such as example.org/api, without a scheme, port or wildcard.");
            require(
                    isValidPath(path) && isValidPath(strip),
                    "A path must start with '/', and have up to %d letters, digits and '_.~:@+=-/' without empty, '.' or '..' segments."
                            .formatted(PATH_LENGTH_MAX));
        }

        /** Reads a host name with an optional path, such as {@code example.org/api}. */
        public static Route parse(String match, String strip) {
            var parts = match.split("/", 2);
            return new Route(
                    parts[0].toLowerCase(Locale.ROOT),
                    parts.length == 1 ? "" : ("/" + parts[1]).replaceFirst("/$", ""),
                    strip.replaceFirst("/$", ""));
        }

        public static boolean isValidHost(String host) {
            return HOST.matcher(host).matches();
        }

        public static boolean isValidPath(String path) {
            return path.length() <= PATH_LENGTH_MAX && PATH.matcher(path).matches();
        }
    }

    /**
     * What the proxies do for a port, as in the field {@code proxy} of a service. Absent text is empty.
     *
     * @param certificate the name of a secret
     * @param allow the networks of the clients; empty for all
     * @param login {@code REALM:USER:HASH}
     */
    public record Settings(
            String certificate,
            boolean redirect,
            List<String> allow,
            String login,
            boolean sticky,
            boolean http2,
            List<String> groups) {
        private static final int LIST_MAX = 100;
        private static final Pattern NETWORK = Pattern.compile("[\\p{XDigit}.:/]{1,43}");
        private static final Pattern GROUP = Pattern.compile("[^,\\s]+");

        /** A proxy computes the hash for each wrong password, so a high bcrypt cost would slow down all tenants. */
        private static final Pattern LOGIN = Pattern.compile("[\\w .-]{1,64}:[\\w.@+-]{1,64}:"
                + "(\\$2[aby]\\$(0[4-9]|10)\\$[./A-Za-z0-9]{53}"
                + "|\\$(apr1|1)\\$[./A-Za-z0-9]{1,8}\\$[./A-Za-z0-9]{22}"
                + "|\\{SHA}[+/A-Za-z0-9]{27}=)");

        public static final Settings DEFAULT = new Settings("", true, List.of(), "", false, false, List.of());

        public Settings {
            allow = List.copyOf(allow);
            groups = List.copyOf(groups);
            require(
                    certificate.isEmpty()
                            || SecretRules.nameProblem(certificate).isEmpty(),
                    "A certificate must be the name of a secret.");
            require(login.isEmpty() || isValidLogin(login), "A login must be REALM:USER:HASH.");
            require(
                    allow.size() <= LIST_MAX && allow.stream().allMatch(NETWORK.asMatchPredicate()),
                    "A port can allow %d addresses or networks, such as 10.1.0.0/16.".formatted(LIST_MAX));
            require(
                    groups.size() <= LIST_MAX && groups.stream().allMatch(Settings::isValidGroup),
                    "A port can have %d groups, with names without commas or spaces.".formatted(LIST_MAX));
        }

        public static boolean isValidGroup(String name) {
            return GROUP.matcher(name).matches();
        }

        public static boolean isValidLogin(String text) {
            return LOGIN.matcher(text).matches();
        }
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}

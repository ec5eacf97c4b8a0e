package io.moorage.api.discovery;

import io.moorage.api.Experimental;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.format.Compatible;
import io.moorage.api.tenancy.Environment;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A service and the addresses of its healthy instances.
 *
 * @param name an absolute path, such as {@code /shop/db}
 * @param visibleTo other roles that may see the service, with their descendants; {@code *} stands for all roles
 * @param application the application that defines the service, if that is known
 */
@Experimental
public record ServiceAddresses(
        String name,
        Role role,
        List<Role> visibleTo,
        List<Port> ports,

        @Compatible("Only environments need it, which 0.5 lacks.")
        Optional<String> application) {
    /** The label that a framework sets to {@code true} to publish services. A new leader waits for such frameworks. */
    public static final String LABEL = "moorage.addresses";

    /** The length of a name, a port's name and a host. */
    public static final int NAME_LENGTH_MAX = 255;

    public static final int ROLE_LENGTH_MAX = 4_096;
    public static final int VISIBLE_TO_MAX = 32;
    public static final int PORTS_MAX = 100;
    public static final int STABLE_PORTS_MAX = 16;

    /** The addresses of all ports together. */
    public static final int ADDRESSES_MAX = 50_000;

    /** The {@link #sizeBytes} of all services in a cluster. Beyond it, the master drops the largest tenant's newest. */
    public static final int CLUSTER_BYTES_MAX = 32 * 1024 * 1024;

    private static final Pattern NAME = Pattern.compile("(/[a-z0-9][a-z0-9._-]*)+");

    /** Rejects all text that could change the meaning of a configuration file into which it is inserted. */
    public ServiceAddresses {
        visibleTo = List.copyOf(visibleTo);
        ports = List.copyOf(ports);
        application = application == null ? Optional.empty() : application;
        checkCount("characters in its application", application.orElse("").length(), NAME_LENGTH_MAX);
        if (name.length() > NAME_LENGTH_MAX || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(("A service's name must be a path such as '/shop/db', of at most %d "
                            + "lowercase letters, digits, dots, dashes and underscores.")
                    .formatted(NAME_LENGTH_MAX));
        }
        checkCount("roles in visibleTo", visibleTo.size(), VISIBLE_TO_MAX);
        checkCount("ports", ports.size(), PORTS_MAX);
        checkCount(
                "addresses",
                ports.stream().mapToInt(port -> port.addresses().size()).sum(),
                ADDRESSES_MAX);
        checkCount("characters in its role", role.value().length(), ROLE_LENGTH_MAX);
        visibleTo.forEach(
                other -> checkCount("characters in a role", other.value().length(), ROLE_LENGTH_MAX));
    }

    /** Creates a service of no application. */
    public ServiceAddresses(String name, Role role, List<Role> visibleTo, List<Port> ports) {
        this(name, role, visibleTo, ports, Optional.empty());
    }

    /**
     * Returns a copy with other ports.
     *
     * @since 0.6
     */
    public ServiceAddresses withPorts(List<Port> others) {
        return new ServiceAddresses(name, role, visibleTo, others, application);
    }

    /**
     * Returns the service that an ID means to the tasks of a role. In an environment, that is its own copy if it has one.
     *
     * @param byId finds any service by its exact ID
     * @since 0.6
     */
    public static Optional<ServiceAddresses> resolve(
            String id, Role reader, Function<String, Optional<ServiceAddresses>> byId) {
        return Environment.of(reader).stream()
                .flatMap(environment -> environment.copyNames(id).stream())
                .flatMap(copy -> byId.apply(copy).stream())
                .filter(copy -> copy.sharesNetworkWith(reader))
                .findFirst()
                .or(() -> byId.apply(id).filter(service -> service.isVisibleTo(reader) && !service.misleads(reader)));
    }

    /** Returns whether the reader's files could mean another service by this one's ID. */
    private boolean misleads(Role reader) {
        if (Environment.of(role).isPresent()) {
            // Without its suffix, it could have the ID of a service that production lacks for the moment.
            return originalId().isEmpty() && !sharesNetworkWith(reader);
        }
        return Environment.of(reader)
                .filter(environment -> isOriginalFor(environment, reader))
                .isPresent();
    }

    /** Environments have the same files, so they would otherwise reach a shared original for as long as its copy is missing. */
    private boolean isOriginalFor(Environment environment, Role reader) {
        return application.equals(Optional.of(environment.application()))
                || ((name + "/").contains("/" + environment.application() + "/")
                        && Environment.teamOf(role).equals(Environment.teamOf(reader))
                        && !isSharedWith(reader));
    }

    /**
     * Returns the ID that the files give to this service, if it is an environment's copy.
     *
     * @since 0.6
     */
    public Optional<String> originalId() {
        return Environment.of(role).flatMap(environment -> environment.originalName(name));
    }

    /** Returns whether a framework has the {@link #LABEL}. */
    public static boolean publishedBy(FrameworkInfo framework) {
        return "true".equals(framework.profile().labels().get(LABEL));
    }

    /** Returns an upper estimate of the encoded size. Takes time in proportion to the addresses. */
    public int sizeBytes() {
        int bytes = 64 + name.length() + 3 * role.value().length();
        bytes += application.map(id -> 16 + 3 * id.length()).orElse(0);
        for (var other : visibleTo) {
            bytes += 16 + 3 * other.value().length();
        }
        for (var port : ports) {
            bytes += (port.otherPorts() ? 64 : 48)
                    + (port.queue().isPresent() ? 48 : 0)
                    + port.name().length()
                    + 4 * port.stablePorts().size();
            for (var variable : port.ingressVariables()) {
                bytes += 20 + variable.length();
            }
            for (var region : port.hostsByRegion().entrySet()) {
                bytes += 24
                        + 3 * region.getKey().length()
                        + region.getValue().stream()
                                .mapToInt(host -> 4 + 3 * host.length())
                                .sum();
            }
            for (var address : port.addresses()) {
                bytes += 20 + address.host().length();
            }
        }
        return bytes;
    }

    /** Returns whether tasks of a role may reach the service. {@link #resolve} decides by which ID. */
    public boolean isVisibleTo(Role reader) {
        return visibleTo.contains(Role.DEFAULT) || isSharedWith(reader);
    }

    /**
     * Returns whether tasks of a role may reach the service even without {@code *} in {@link #visibleTo}. A role there does not
     * stand for its environments.
     *
     * @since 0.6
     */
    public boolean isSharedWith(Role reader) {
        return sharesNetworkWith(reader)
                || visibleTo.stream()
                        .anyMatch(allowed -> !allowed.equals(Role.DEFAULT)
                                && reader.within(allowed)
                                && Environment.of(allowed).equals(Environment.of(reader)));
    }

    /**
     * Returns whether a role has the service's team and environment.
     *
     * @since 0.6
     */
    public boolean sharesNetworkWith(Role other) {
        return role.equals(other) || Environment.networkOf(role).equals(Environment.networkOf(other));
    }

    /** Returns the service's top-level role. Workloads with volumes get {@code stateful} by default, so that counts as {@code *}. */
    public Role tenant() {
        return tenantOf(role);
    }

    /** Returns the top-level role to which the services of a role belong. */
    public static Role tenantOf(Role role) {
        var top = role.value().split("/", 2)[0];
        return top.equals("stateful") ? Role.DEFAULT : new Role(top);
    }

    /**
     * One TCP port of a service.
     *
     * @param name empty if the port has none
     * @param stablePorts the ports at which clients reach it under the service's name, wherever the instances run
     * @param addresses in an order that depends only on the addresses
     * @param ingressVariables empty unless ingresses may reach the port when services are protected. The first of these
     *     variables that an instance has is its host port
     * @param otherPorts whether the addresses also lead to the instances' undeclared ports. The instances must be
     *     bridged containers. Beyond loopback, they need their image's user, and services must be protected
     * @param queue see {@link #withQueue}
     * @param hostsByRegion see {@link #preferringRegions}
     */
    public record Port(
            String name,
            List<Integer> stablePorts,
            List<Address> addresses,

            List<String> ingressVariables,

            Boolean otherPorts,

            Optional<ConnectionQueue> queue,

            Map<String, List<String>> hostsByRegion) {

        /** Creates a port that is not published to ingresses. */
        public Port(String name, List<Integer> stablePorts, List<Address> addresses) {
            this(name, stablePorts, addresses, List.of(), false, Optional.empty(), Map.of());
        }

        public Port {
            ingressVariables = ingressVariables == null ? List.of() : List.copyOf(ingressVariables);
            otherPorts = Boolean.TRUE.equals(otherPorts);
            queue = queue == null ? Optional.empty() : queue;
            var hosts = new TreeMap<>(hostsByRegion == null ? Map.<String, List<String>>of() : hostsByRegion);
            hosts.replaceAll((region, own) -> List.copyOf(own));
            hostsByRegion = hosts.isEmpty() ? Map.of() : Collections.unmodifiableMap(hosts);
            stablePorts = List.copyOf(stablePorts);
            addresses = List.copyOf(addresses);
            if (!isValidName(name)) {
                throw new IllegalArgumentException(
                        "A port's name must have at most %d letters, digits, dots, dashes and underscores."
                                .formatted(NAME_LENGTH_MAX));
            }
            checkCount("stable ports on one port", stablePorts.size(), STABLE_PORTS_MAX);
            stablePorts.forEach(ServiceAddresses::checkPort);
        }

        /**
         * Returns a copy for a service that scales on demand. Connections to the service's name wait while the port has no
         * address, and go to the instance with the fewest. The scheduler receives {@code SchedulerEvent.ConnectionsCounted},
         * and a withdrawn address is in use for as long as a connection to it is open.
         */
        public Port withQueue(ConnectionQueue limits) {
            return new Port(
                    name, stablePorts, addresses, ingressVariables, otherPorts, Optional.of(limits), hostsByRegion);
        }

        /** Returns a copy with other addresses. */
        public Port withAddresses(List<Address> others) {
            return new Port(name, stablePorts, others, ingressVariables, otherPorts, queue, hostsByRegion);
        }

        /**
         * Returns a copy whose callers use the hosts of their own region, and the others only if none of those accepts a connection.
         *
         * @param hosts the hosts of the addresses by region. Agents without a fault domain look under the empty name.
         */
        public Port preferringRegions(Map<String, List<String>> hosts) {
            return new Port(name, stablePorts, addresses, ingressVariables, otherPorts, queue, hosts);
        }

        public static boolean isValidName(String name) {
            return isPlain(name, "._-");
        }
    }

    /** Where one instance listens. The host is a hostname or an IP address without brackets. */
    public record Address(String host, int port) {
        /** With addresses in this order, the master sends agents only those that changed. */
        public static final Comparator<Address> ORDER =
                Comparator.comparing(Address::host).thenComparingInt(Address::port);

        public Address {
            if (!isValidHost(host)) {
                throw new IllegalArgumentException(
                        "A host must be a hostname or an IP address of at most %d characters."
                                .formatted(NAME_LENGTH_MAX));
            }
            checkPort(port);
        }

        public static boolean isValidHost(String host) {
            return !host.isEmpty() && !host.startsWith("-") && isPlain(host, "._-:");
        }
    }

    private static boolean isPlain(String text, String punctuation) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > 'z' || (!Character.isLetterOrDigit(c) && punctuation.indexOf(c) < 0)) {
                return false;
            }
        }
        return text.length() <= NAME_LENGTH_MAX;
    }

    private static void checkPort(int port) {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("A port must be between 1 and 65535; got %d.".formatted(port));
        }
    }

    private static void checkCount(String what, int count, int max) {
        if (count > max) {
            throw new IllegalArgumentException("A service has %d %s (limit %d).".formatted(count, what, max));
        }
    }
}

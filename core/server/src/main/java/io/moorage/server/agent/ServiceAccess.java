package io.moorage.server.agent;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.discovery.AddressBook;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerInfo;
import io.moorage.api.Role;
import io.moorage.api.TaskSettings;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.tenancy.Environment;
import io.moorage.api.tenancy.HostGrants;
import io.moorage.api.tenancy.RoleUser;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.link.LaunchTerms;
import io.moorage.link.ToAgent.Protection;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which users may connect to the instances of services and the confined containers on this agent. Thread-safe. */
final class ServiceAccess implements PortFilter.Rules {
    private final AddressBook book;
    private final Map<String, Optional<Integer>> userIds = new ConcurrentHashMap<>();
    private volatile Function<ContainerId, Optional<LaunchTerms>> terms = id -> Optional.empty();
    private volatile Function<ContainerId, Optional<HostGrants>> grants = id -> Optional.empty();
    private volatile Optional<Protection> received = Optional.empty();

    ServiceAccess(AddressBook book) {
        this.book = book;
    }

    /** Sets the source of each container's role and framework. Call it before {@link #receive}. */
    void connect(Function<ContainerId, Optional<LaunchTerms>> source) {
        terms = source;
    }

    void findGrantsWith(Function<ContainerId, Optional<HostGrants>> source) {
        grants = source;
    }

    @Override
    public Optional<List<String>> linkLocal(ContainerConfig container) {
        return grants.apply(container.containerId()).map(HostGrants::linkLocal).filter(all -> !all.contains("*"));
    }

    void receive(Protection protection) {
        received = Optional.of(protection);
        userIds.clear();
        book.protect(enabled());
    }

    @Override
    public boolean complete() {
        return received.isPresent() && (!enabled() || book.services().isPresent());
    }

    @Override
    public boolean enabled() {
        return received.flatMap(Protection::setting).isPresent();
    }

    /** A task can overwrite its variables, but the role comes from the master, so it can only expose itself. */
    @Override
    public Optional<PortFilter.Access> of(ContainerConfig container) {
        var protection = received.filter(known -> known.setting().isPresent());
        var name = container.environment().get("MARATHON_APP_ID");
        boolean ownNetwork = container.hasImageUser() || isBridgedWithoutPorts(container);
        var launch = terms.apply(container.containerId()).orElse(LaunchTerms.UNSTATED);
        var role = launch.role().orElse(Role.DEFAULT);
        boolean confined =
                !ServiceProtection.covers(role) && container.settings().confined();
        boolean always = ownNetwork || (confined && container.hostPorts().count() > 0);
        if ((name == null && !always)
                || protection.flatMap(Protection::setting).stream()
                        .noneMatch(setting -> setting.protects(role, confined))) {
            return Optional.empty();
        }
        var unlisted = new ServiceAddresses("/unlisted", role, List.of(), List.of());
        var listed = Optional.ofNullable(name)
                .flatMap(id -> book.services().map(all -> all.get(id)))
                .filter(service -> service.sharesNetworkWith(role));
        if (listed.isEmpty()
                && !always
                && launch.framework().filter(ServiceAddresses::publishedBy).isEmpty()) {
            return Optional.empty(); // The original Marathon sets the variable too.
        }
        return Optional.of(listed.orElse(unlisted))
                .filter(service -> !service.visibleTo().contains(Role.DEFAULT))
                .map(service ->
                        access(protection.orElseThrow(), service, container.environment(), container.settings()));
    }

    private static boolean isBridgedWithoutPorts(ContainerConfig container) {
        return container.hasImage()
                && container.networks().isEmpty()
                && container.hostPorts().count() == 0
                && container.task().container().orElseThrow().network() == ContainerInfo.Network.BRIDGE;
    }

    PortFilter.Access access(
            Protection protection, ServiceAddresses service, Map<String, String> variables, TaskSettings task) {
        var setting = protection.setting().orElseThrow();
        var readers = Stream.concat(Stream.of(Environment.networkOf(service.role())), service.visibleTo().stream());
        var monitors = setting.monitoringAddresses(service.role());
        boolean monitored = !setting.monitoringRoles().isEmpty() || !monitors.isEmpty();
        var published = Stream.concat(
                hostPorts(service, ServiceAddresses.Port::ingressVariables, variables).stream(),
                task.routedPort().filter(port -> port >= 1 && port <= 65_535).stream());
        return new PortFilter.Access(
                users(protection, readers, service::isVisibleTo),
                published.distinct().sorted().toList(),
                users(protection, setting.ingressRoles().stream(), setting::isIngress),
                setting.ingressAddresses(),
                monitored ? hostPorts(service, ServiceAccess::metricsVariables, variables) : List.of(),
                users(protection, setting.monitoringRoles().stream(), setting::isMonitoring),
                monitors);
    }

    /** Returns for each port the value of the first of its variables that the instance has. */
    private static List<Integer> hostPorts(
            ServiceAddresses service,
            Function<ServiceAddresses.Port, List<String>> names,
            Map<String, String> variables) {
        return service.ports().stream()
                .flatMap(port -> names.apply(port).stream()
                        .filter(variables::containsKey)
                        .limit(1)
                        .map(variables::get))
                .filter(value -> value.matches("[0-9]{1,5}"))
                .map(Integer::valueOf)
                .sorted()
                .toList();
    }

    /** Returns the variables in which a pod's container and an app's task get the host port of a metrics port. */
    private static List<String> metricsVariables(ServiceAddresses.Port port) {
        var name = port.name().toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9_]", "_");
        return ServiceProtection.isMetricsPort(port.name()) ? List.of("EP_HOST_" + name, "PORT_" + name) : List.of();
    }

    /** Returns the users that the roles have by default, and those of the members that pass the test. */
    private List<Integer> users(Protection protection, Stream<Role> roles, Predicate<Role> admitted) {
        return Stream.concat(
                        roles.map(role -> RoleUser.id(RoleUser.of(role))),
                        protection.members().stream()
                                .filter(member -> admitted.test(member.role()))
                                .map(member -> userIds.computeIfAbsent(member.user(), ServiceAccess::userId)))
                .flatMap(Optional::stream)
                .distinct()
                .sorted()
                .toList();
    }

    /** A name that this host does not have stands for nobody. */
    private static Optional<Integer> userId(String user) {
        try {
            return (user.matches("[0-9]+") ? Optional.of(user) : HostUsers.ids(user))
                    .map(ids -> Integer.valueOf(ids.split(":", 2)[0]));
        } catch (IOException | NumberFormatException unknown) {
            return Optional.empty();
        }
    }
}

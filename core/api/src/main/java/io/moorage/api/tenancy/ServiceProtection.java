package io.moorage.api.tenancy;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The launch policy's setting {@code protect_services}: only those who may see a tenant's service can connect to it.
 *
 * @param ingressRoles the top-level roles whose tasks may connect to published ports
 * @param ingressAddresses the IPv4 networks from which programs other than tasks may connect to them
 * @param monitoringRoles the top-level roles whose tasks may connect to {@linkplain #isMetricsPort metrics ports}
 * @param monitoringAddresses the IPv4 networks from which programs other than tasks may connect to them
 */
@Experimental
public record ServiceProtection(
        List<Role> ingressRoles,
        List<String> ingressAddresses,
        List<Role> monitoringRoles,
        List<String> monitoringAddresses) {
    /** The limit of each list. */
    public static final int ENTRIES_MAX = 32;

    private static final Pattern NETWORK = Pattern.compile(
            "%1$s(\\.%1$s){3}(/(3[0-2]|[12]?[0-9]))?".formatted("(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])"));

    /** Accepts only numbers as addresses, because they become part of a script that root runs. */
    public ServiceProtection {
        ingressRoles = checkedRoles("ingress_roles", ingressRoles);
        ingressAddresses = checkedNetworks("ingress_addresses", ingressAddresses);
        monitoringRoles = monitoringRoles == null ? List.of() : checkedRoles("monitoring_roles", monitoringRoles);
        monitoringAddresses =
                monitoringAddresses == null ? List.of() : checkedNetworks("monitoring_addresses", monitoringAddresses);
    }

    /** Creates a setting that admits no monitoring. */
    public ServiceProtection(List<Role> ingressRoles, List<String> ingressAddresses) {
        this(ingressRoles, ingressAddresses, List.of(), List.of());
    }

    private static List<Role> checkedRoles(String key, List<Role> roles) {
        if (roles.size() > ENTRIES_MAX || !roles.stream().allMatch(role -> covers(role) && role.equals(topOf(role)))) {
            throw new IllegalArgumentException("'%s' must list up to %d top-level roles other than '*' and 'stateful'"
                    .formatted(key, ENTRIES_MAX));
        }
        return List.copyOf(roles);
    }

    private static List<String> checkedNetworks(String key, List<String> networks) {
        if (networks.size() > ENTRIES_MAX || !networks.stream().allMatch(NETWORK.asMatchPredicate())) {
            throw new IllegalArgumentException("'%s' must list up to %d IPv4 addresses or networks, such as 10.1.0.0/16"
                    .formatted(key, ENTRIES_MAX));
        }
        return List.copyOf(networks);
    }

    /** Returns whether monitoring may connect to the port of this name: {@code metrics} or {@code metrics-SUFFIX}. */
    public static boolean isMetricsPort(String name) {
        return name.equals("metrics") || name.startsWith("metrics-");
    }

    /** Returns whether a role's tasks need an agent that enforces the setting. All do but those of the default roles. */
    public static boolean covers(Role role) {
        return !role.equals(Role.DEFAULT) && !topOf(role).value().equals("stateful");
    }

    /** Returns whether a role's services are protected. Those of an ingress must accept the public. */
    public boolean protects(Role role) {
        return covers(role) && !isIngress(role);
    }

    /** Returns whether a workload's ports are protected. In a default role, its definition decides. */
    public boolean protects(Role role, boolean confined) {
        return covers(role) ? protects(role) : confined;
    }

    /** Returns the networks that may scrape a role's services. The default roles admit all, until monitoring is named. */
    public List<String> monitoringAddresses(Role role) {
        return covers(role) || !monitoringRoles.isEmpty() || !monitoringAddresses.isEmpty()
                ? monitoringAddresses
                : List.of("0.0.0.0/0");
    }

    public boolean isIngress(Role role) {
        return lists(ingressRoles, role);
    }

    /**
     * Returns whether a role's tasks may connect to metrics ports.
     *
     * @since 0.6
     */
    public boolean isMonitoring(Role role) {
        return lists(monitoringRoles, role);
    }

    /** The environments of a listed role get none of its rights, which lead to production. */
    private static boolean lists(List<Role> roles, Role role) {
        return roles.contains(topOf(role)) && Environment.of(role).isEmpty();
    }

    public static Role topOf(Role role) {
        int slash = role.value().indexOf('/');
        return slash < 0 ? role : new Role(role.value().substring(0, slash));
    }

    /** Returns the names or IDs of the users of a task and its executor. A task that names none counts as root's. */
    public static Stream<String> users(TaskInfo task) {
        return ProcessAccess.all(task).map(ProcessAccess::account);
    }
}

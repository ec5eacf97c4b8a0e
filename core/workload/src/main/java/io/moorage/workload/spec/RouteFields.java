package io.moorage.workload.spec;

import io.moorage.api.Internal;
import io.moorage.api.Role;
import io.moorage.api.SecretRules;
import io.moorage.api.discovery.RoutedWorkload.Route;
import io.moorage.api.discovery.RoutedWorkload.Settings;
import io.moorage.api.tenancy.Environment;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.format.Values;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the fields {@code routes} and {@code proxy} of any kind. Problems are reported to the values. */
@Internal
public final class RouteFields {
    public static final String LOGIN_PROBLEM =
            "Must be REALM:USER:HASH, with a hash from 'htpasswd -nB' (cost up to 10), on a port in mode http.";

    private RouteFields() {}

    /** Returns the valid routes of a port. */
    public static List<Route> routes(Values port) {
        var routes = new LinkedHashSet<Route>();
        for (var route : port.objects("routes")) {
            try {
                routes.add(Route.parse(
                        route.text("match"), route.optionalText("strip").orElse("")));
            } catch (IllegalArgumentException invalid) {
                route.invalid("", "%s", String.valueOf(invalid.getMessage()));
            }
        }
        return List.copyOf(routes);
    }

    /** Returns the settings that every kind has, or the defaults if one of them is invalid. */
    public static Settings settings(Values proxy) {
        var problems = new LinkedHashMap<String, String>();
        proxy.optionalText("certificate")
                .flatMap(SecretRules::nameProblem)
                .ifPresent(problem -> problems.put("certificate", problem));
        if (!proxy.texts("allow").stream().allMatch(LoadBalancerLabels::isNetwork)) {
            problems.put("allow", "Must list addresses or networks, such as 10.1.0.0/16.");
        }
        if (proxy.has("login") && !Settings.isValidLogin(proxy.text("login"))) {
            problems.put("login", LOGIN_PROBLEM);
        }
        if (!proxy.texts("groups").stream().allMatch(Settings::isValidGroup)) {
            problems.put("groups", "Must list names without commas or spaces.");
        }
        problems.forEach((field, problem) -> proxy.invalid(field, "%s", problem));
        return problems.isEmpty()
                ? new Settings(
                        proxy.optionalText("certificate").orElse(""),
                        proxy.flag("redirect"),
                        proxy.texts("allow"),
                        proxy.optionalText("login").orElse(""),
                        proxy.flag("sticky"),
                        proxy.flag("http2"),
                        proxy.texts("groups"))
                : Settings.DEFAULT;
    }

    /** Returns an error message if the launch policy does not grant the caller one of the host names. */
    public static Optional<String> violation(Requester caller, Role role, Stream<String> hosts) {
        var rules = caller.rules(role);
        // The code of an environment must not take the host names that production or another environment needs next.
        var environment =
                Environment.of(role).filter(any -> caller.confined() && !caller.owns(Environment.baseOf(role)));
        return hosts.flatMap(host -> rules
                        .filter(own -> !own.allowsProxyHost(host))
                        .map(any -> notGranted(role, host))
                        .or(() -> environment
                                .filter(own -> !own.isNamedIn(host))
                                .map(own ->
                                        "Environment '%s' cannot have the host name '%.253s'. Use one with '%s' in it."
                                                .formatted(own.id(), host, own.name())))
                        .stream())
                .findFirst();
    }

    /** Returns the message for a host name that the launch policy does not grant. */
    public static String notGranted(Role role, String host) {
        return "Launch policy rule 'proxy_hosts' of role '%s' does not allow '%.253s'. Remove the host name, or ask an operator to grant it."
                .formatted(role.value(), host);
    }
}

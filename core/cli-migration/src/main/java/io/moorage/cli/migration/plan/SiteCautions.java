package io.moorage.cli.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.discovery.ServiceHostName;
import io.moorage.cli.migration.source.Inventory;
import io.moorage.workload.spec.LoadBalancerLabels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a service relies on at the old site besides its definition: marathon-lb, DC/OS and Marathon's flags. */
final class SiteCautions {
    /** DC/OS runs Marathon in this role, and reserves its internet-facing agents for it. */
    private static final String PUBLIC_AGENTS = "slave_public";

    private static final Pattern VHOST = Pattern.compile("HAPROXY_(\\d+)_VHOST");

    private final JsonNode marathon;
    private final boolean reservesForRole;
    /** The service with the lowest ID for each route. */
    private final Map<String, String> routeOwners = new HashMap<>();

    SiteCautions(Inventory old) {
        marathon = old.get(Inventory.INFO).path("marathon_config");
        reservesForRole = old.get(Inventory.AGENTS)
                .path("slaves")
                .valueStream()
                .anyMatch(agent -> agent.path("reserved_resources").has(role()));
        ServiceSpec.all(old).stream()
                .sorted(Comparator.comparing(ServiceSpec::id))
                .forEach(spec -> routes(spec).forEach(route -> routeOwners.putIfAbsent(route, spec.id())));
    }

    /** A flag that no API shows keeps DC/OS' apps off the public agents. */
    ObjectNode withAcceptedRoles(ObjectNode definition) {
        if (role().equals(PUBLIC_AGENTS) && namesNoRoles(definition)) {
            var parent = definition.has("containers") ? definition.withObject("/scheduling/placement") : definition;
            parent.putArray("acceptedResourceRoles").add("*");
        }
        return definition;
    }

    List<String> of(ServiceSpec spec) {
        var notes = new ArrayList<>(LoadBalancerLabels.of(spec.json()).warnings());
        routes(spec)
                .filter(route -> !spec.id().equals(routeOwners.get(route)))
                .forEach(route ->
                        notes.add("It shares the route '%s' with '%s', which gets the requests of Moorage's proxy."
                                .formatted(route, routeOwners.get(route))));
        if (role().equals(PUBLIC_AGENTS) && namesNoRoles(spec.json())) {
            notes.add("It accepts only unreserved resources, which keeps it off the public agents.");
        } else if (reservesForRole && namesNoRoles(spec.json())) {
            notes.add(
                    "It may use the resources that are reserved for '%s'. If Marathon's --default_accepted_resource_roles prevents that, set 'acceptedResourceRoles'."
                            .formatted(role()));
        }
        var prefix = marathon.path("env_vars_prefix").asText("");
        if (!prefix.isEmpty()) {
            notes.add("Its HOST and port variables lack the prefix '%s' here.".formatted(prefix));
        }
        var text = spec.json().toString();
        if (text.contains("\"VIP_")) {
            notes.add(
                    "Its DC/OS service addresses do not exist here. Clients must use %s; see docs/workloads/networking.md."
                            .formatted(ServiceHostName.of(spec.id())
                                    .map("the name '%s'"::formatted)
                                    .orElse("its service port")));
        }
        if (text.contains(".thisdcos.directory")) {
            notes.add(
                    "It uses an address in 'thisdcos.directory', which does not exist here. Use a service name; see docs/workloads/networking.md.");
        }
        return notes;
    }

    private String role() {
        return marathon.path("mesos_role").asText("*");
    }

    private static boolean namesNoRoles(JsonNode definition) {
        return definition.path("acceptedResourceRoles").isEmpty()
                && definition.at("/scheduling/placement/acceptedResourceRoles").isEmpty();
    }

    private static Stream<String> routes(ServiceSpec spec) {
        var labels = spec.json().path("labels");
        return labels.propertyStream().flatMap(label -> {
            var name = VHOST.matcher(label.getKey());
            if (!name.matches()) {
                return Stream.empty();
            }
            var path = labels.path("HAPROXY_%s_PATH".formatted(name.group(1))).asText("");
            return Stream.of(label.getValue().asText().toLowerCase(Locale.ROOT).split(",", -1))
                    .map(host -> host.strip() + path);
        });
    }
}

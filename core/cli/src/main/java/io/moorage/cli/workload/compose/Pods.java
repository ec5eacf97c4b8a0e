package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Joins the services that share a network, through {@code network_mode: service:NAME}, into one service with containers. */
final class Pods {
    /** The fields that belong to an instance, and not to one of its containers. */
    private static final List<String> INSTANCE_FIELDS = List.of(
            "moorage kind id role source network constraints interruptible everyAgent scale instances update stopDelay backoff lostAfter after visibleTo preferRegion labels notify"
                    .split(" ", -1));

    /** Docker rejects these for a container that joins another's network. */
    private static final List<String> NETWORK_KEYS =
            List.of("hostname", "dns", "dns_opt", "dns_search", "extra_hosts", "mac_address");

    private final List<Service> services;
    private final Map<String, Service> owners = new HashMap<>();

    Pods(List<Service> services) {
        this.services = services;
        for (var service : services) {
            var owner = service;
            for (int steps = 0; joins(owner); steps++) {
                owner = joined(owner);
                if (steps == services.size() || owner.job() || service.job()) {
                    throw service.get("network_mode")
                            .invalid("must lead to a service with its own network, and neither may run only once");
                }
                owners.put(service.name(), owner);
            }
        }
    }

    /** Returns the service whose network a service uses. */
    Service owner(Service service) {
        return owners.getOrDefault(service.name(), service);
    }

    boolean isMember(Service service) {
        return owners.containsKey(service.name());
    }

    boolean contains(Service service) {
        return containers(owner(service)).size() > 1;
    }

    /** Replaces the definition of each owner with that of its pod. Call it last. */
    void join() {
        for (var owner : services) {
            var containers = containers(owner);
            if (containers.size() > 1) {
                var all = Json.object();
                containers.forEach(service -> all.set(Service.label(service.name()), container(service)));
                containers.stream()
                        .flatMap(service -> service.json().optional("constraints").stream())
                        .findFirst()
                        .ifPresent(constraints -> owner.json().set("constraints", constraints));
                owner.json().retain(INSTANCE_FIELDS).set("containers", all);
            }
        }
    }

    private ObjectNode container(Service service) {
        ObjectNode json = service.json().deepCopy().without(INSTANCE_FIELDS);
        NETWORK_KEYS.stream()
                .map(service::get)
                .filter(Setting::present)
                .forEach(setting -> setting.warn("is ignored, because the service shares its network"));
        if (json.at("/image/options") instanceof ArrayNode options) {
            options.removeIf(option -> option.asText().matches("(hostname|dns[a-z-]*|add-host|mac-address)=.*"));
        }
        if (isMember(service) && !service.json().path("labels").has(Lifecycle.RESTART_LABEL)) {
            json.put("kind", "sidecar");
        }
        return json;
    }

    private List<Service> containers(Service owner) {
        return services.stream()
                .filter(service -> owner(service).name().equals(owner.name()))
                .toList();
    }

    private static boolean joins(Service service) {
        return service.get("network_mode").optional().orElse("").matches("(service|container):.*");
    }

    private Service joined(Service service) {
        var mode = service.get("network_mode");
        return services.stream()
                .filter(other -> mode.text().equals("service:" + other.name())
                        || other.get("container_name")
                                .optional()
                                .map("container:"::concat)
                                .equals(mode.optional()))
                .findFirst()
                .orElseThrow(() -> mode.invalid("names '%s', which is not in this project; add its service to the file"
                        .formatted(mode.text())));
    }
}

package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceHostName;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.engine.HostRoutes;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.service.model.EntryPort;
import io.moorage.service.model.Networking;
import io.moorage.workload.json.JsonText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Writes one app of the catalog. */
final class CatalogJson {
    /** The characters of a name that fit into an SRV label. */
    private static final int SRV_NAME_MAX = 62;

    private CatalogJson() {}

    /** Also writes the addresses that agents get. */
    static ObjectNode writeAlone(
            ServiceState state, App app, Requester caller, List<Proxies.Frontend> frontends, boolean addressLists) {
        var json = write(state, app, addressLists);
        writePublished(json.putObject("published"), app, AppAddresses.of(state, app, Optional.empty()), caller);
        ProtectionJson.write(json, app.definition(), caller.policy());
        if (HostRoutes.ignoresPaths(app)) {
            json.put("pathLabelsIgnored", true);
        }
        if (state.routes().published(app).stream().anyMatch(route -> AutomaticHosts.wants(app, route))) {
            json.put("automaticHosts", true);
        }
        var ingress = new IngressJson(state, app, caller);
        ingress.urls(frontends).forEach(url -> json.withArrayProperty("urls").add(url));
        ingress.openPorts(frontends).forEach(json.putArray("openPorts")::add);
        ingress.warnings(frontends)
                .forEach(warning -> json.withArrayProperty("labelWarnings").add(warning));
        app.definition()
                .routing()
                .pathProblem()
                .ifPresent(problem ->
                        json.withArrayProperty("labelWarnings").add("The path labels have no effect. " + problem));
        state.routes()
                .conflicts(app, caller::owns)
                .forEach(message -> json.withArrayProperty("routeConflicts").add(message));
        return json;
    }

    /** Lists the secrets that apps name as the certificates of their host names. */
    static ObjectNode writeCertificates(Collection<App> visible, Requester caller) {
        var json = JsonText.object();
        var uses = json.putArray("certificates");
        for (var app : visible) {
            if (app.definition().networking().ports().stream()
                    .anyMatch(port -> !port.exposure().proxy().certificate().isEmpty())) {
                var role = app.definition().roles().role();
                var rules = caller.rules(role);
                HostRoutes.of(app).stream()
                        .filter(route -> !route.tlsSecret().isEmpty())
                        .map(route -> JsonText.object()
                                .put("host", route.host())
                                .put("app", app.id().value())
                                .put("role", role.value())
                                .put("secret", route.tlsSecret())
                                .put(
                                        "granted",
                                        rules.map(own -> own.allowsProxyHost(route.host()))
                                                .orElse(true)))
                        .distinct()
                        .forEach(uses::add);
            }
        }
        return json;
    }

    /** Only whole host names are in {@code hosts}, so that a proxy without path routing sends a port no other paths. */
    private static void writeHosts(ObjectNode json, List<HostRoutes.Route> routes) {
        var hosts = json.putArray("hosts");
        routes.stream().filter(route -> route.path().isEmpty()).forEach(route -> hosts.add(route.host()));
        if (!routes.stream().allMatch(HostRoutes.Route::plain)) {
            writeRoutes(json.putArray("routes"), routes);
        }
    }

    static void writeRoutes(ArrayNode written, List<HostRoutes.Route> routes) {
        routes.forEach(route -> written.addObject()
                .put("host", route.host())
                .put("path", route.path())
                .put("strip", route.strip())
                .put("tlsSecret", route.tlsSecret())
                .put("redirect", route.redirect()));
    }

    private static void writePublished(ObjectNode json, App app, ServiceAddresses service, Requester caller) {
        ServiceHostName.of(service.name()).ifPresent(name -> json.put("hostName", name));
        var roles = json.putArray("visibleTo");
        service.visibleTo().forEach(role -> roles.add(role.value()));
        boolean firewall = caller.policy().serviceProtection().isPresent();
        if (service.ports().stream()
                .filter(ServiceAddresses.Port::otherPorts)
                .flatMap(port -> port.addresses().stream())
                .anyMatch(address -> firewall || AppAddresses.isLoopback(address.host()))) {
            json.put("otherPorts", true);
        }
        var ports = json.putArray("ports");
        if (EntryPort.isNeeded(app.definition())) {
            return;
        }
        for (var port : service.ports()) {
            var written = ports.addObject().put("name", port.name());
            port.stablePorts().forEach(written.putArray("stablePorts")::add);
            var addresses = written.putArray("addresses");
            port.addresses()
                    .forEach(
                            one -> addresses.addObject().put("host", one.host()).put("port", one.port()));
        }
    }

    /** Lists the apps whose DNS names may equal one of this ID's, including its own app if that exists. */
    static ObjectNode writeSimilar(AppId id, Collection<App> visible) {
        var json = JsonText.object();
        var apps = json.putObject("createdAt");
        var label = id.dnsLabel(SRV_NAME_MAX);
        visible.stream()
                .filter(app -> app.id().dnsLabel(SRV_NAME_MAX).equals(label))
                .forEach(app -> apps.put(app.id().value(), app.createdAt().toEpochMilli()));
        return json.put("id", id.value());
    }

    /** If no instance works, the proxy tries the unreachable ones: only the master may have lost them. Other strategies
     * keep them so long that another task could get their address. */
    static List<InstanceAddress> backends(ServiceState state, App app) {
        return orUnreachable(state, app, InstanceAddress.of(state, app, Instance::serves));
    }

    private static List<InstanceAddress> orUnreachable(ServiceState state, App app, List<InstanceAddress> working) {
        return working.isEmpty() && app.definition().replacesUnreachableAtOnce()
                ? InstanceAddress.of(state, app, Instance::workedUntilUnreachable)
                : working;
    }

    /** @param addressLists whether the reader enforces {@code allowed}; other readers must not get such ports */
    static ObjectNode write(ServiceState state, App app, boolean addressLists) {
        var instances = InstanceAddress.of(state, app, Instance::serves);
        var json = JsonText.object()
                .put("id", app.id().value())
                .put("name", app.id().taskName())
                .put("createdAt", app.createdAt().toEpochMilli());
        var ports = json.putArray("ports");
        var networking = app.definition().networking();
        var routes = state.routes().published(app);
        var backends = orUnreachable(state, app, instances);
        var served = IntStream.concat(networking.served(), networking.servedOverUdp());
        served.filter(index -> networking.exposure(index).isEnforcedByProxy(addressLists))
                .forEach(index -> {
                    var port = (networking.ports().get(index).isServed() ? ports : json.withArrayProperty("udpPorts"))
                            .addObject();
                    writePort(port, networking, index, backends);
                    writeHosts(
                            port,
                            routes.stream()
                                    .filter(route -> route.port() == index)
                                    .toList());
                });
        var tasks = json.putArray("tasks");
        instances.forEach(address -> writeTask(tasks.addObject(), address));
        return json;
    }

    private static void writePort(ObjectNode json, Networking networking, int index, List<InstanceAddress> instances) {
        var port = networking.ports().get(index);
        var proxy = port.exposure().proxy();
        json.put("servicePort", networking.proxyPort(index)).put("http", proxy.http());
        proxy.groups().forEach(json.putArray("groups")::add);
        var backends = json.putArray("backends");
        for (var address : instances) {
            address.serving(port, index).ifPresent(endpoint -> writeBackend(backends.addObject(), address, endpoint));
        }
        proxy.allow().forEach(network -> json.withArrayProperty("allowed").add(network));
    }

    static ObjectNode writeBackend(ObjectNode json, InstanceAddress address, InstanceAddress.Endpoint endpoint) {
        return json.put("key", InstanceAddress.key(address.instance()))
                .put("host", endpoint.host())
                .put("port", endpoint.number());
    }

    private static void writeTask(ObjectNode json, InstanceAddress address) {
        var instance = address.instance();
        json.put("id", instance.taskId().value())
                .put("name", instance.appId().taskName())
                .put("framework", "marathon")
                .put("agentId", instance.agentId().value())
                .put("ip", instance.place().ip());
        instance.place().ports().forEach(json.putArray("hostPorts")::add);
        var ports = json.putArray("ports");
        for (var endpoint : address.endpoints()) {
            ports.addObject()
                    .put("name", endpoint.port().name().orElse(""))
                    .put("protocol", endpoint.port().protocol())
                    .put("number", endpoint.ownNumber());
        }
    }
}

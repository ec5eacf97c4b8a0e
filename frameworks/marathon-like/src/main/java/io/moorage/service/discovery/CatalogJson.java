package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceHostName;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.engine.HostRoutes;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.service.model.EntryPort;
import io.moorage.workload.json.JsonText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Writes the entries of the catalog. */
final class CatalogJson {
    /** The characters of a name that fit into an SRV label. */
    private static final int SRV_NAME_MAX = 62;

    private CatalogJson() {}

    /** Also writes the addresses that agents get. */
    static ObjectNode writeAlone(
            ServiceState state, App app, Requester caller, List<Proxies.Frontend> frontends, CatalogReader reader) {
        var json = write(state, app, reader, caller);
        var entry = CatalogEntry.of(state, app);
        writePublished(
                json.putObject("published"),
                app,
                AppAddresses.of(state, app, Optional.empty(), address -> false),
                caller);
        ProtectionJson.write(json, app.definition(), caller.policy());
        if (HostRoutes.ignoresPaths(app)) {
            json.put("pathLabelsIgnored", true);
        }
        if (entry.routes().stream().anyMatch(route -> AutomaticHosts.wants(entry, route))) {
            json.put("automaticHosts", true);
        }
        var addresses = new PublicAddresses(entry, frontends, caller);
        addresses.urls().forEach(url -> json.withArrayProperty("urls").add(url));
        addresses.openPorts().forEach(json.putArray("openPorts")::add);
        addresses
                .warnings()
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

    /** Lists the secrets that workloads name as the certificates of their host names, also for an app's route that waits. */
    static ObjectNode writeCertificates(Collection<App> apps, List<CatalogEntry> others, Requester caller) {
        var json = JsonText.object();
        var uses = json.putArray("certificates");
        for (var app : apps) {
            if (app.definition().networking().ports().stream()
                    .anyMatch(port -> !port.exposure().proxy().certificate().isEmpty())) {
                addUses(uses, app.id().value(), app.definition().roles().role(), HostRoutes.of(app), caller);
            }
        }
        others.forEach(entry -> addUses(uses, entry.workload(), entry.role(), entry.routes(), caller));
        return json;
    }

    private static void addUses(ArrayNode uses, String id, Role role, List<HostRoutes.Route> routes, Requester caller) {
        var rules = caller.rules(role);
        routes.stream()
                .filter(route -> !route.tlsSecret().isEmpty())
                .map(route -> JsonText.object()
                        .put("host", route.host())
                        .put("app", id)
                        .put("role", role.value())
                        .put("secret", route.tlsSecret())
                        .put(
                                "granted",
                                rules.map(own -> own.allowsProxyHost(route.host()))
                                        .orElse(true)))
                .distinct()
                .forEach(uses::add);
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

    /** Writes an app's entry, with the instances that DNS publishes if the reader gets those. */
    static ObjectNode write(ServiceState state, App app, CatalogReader reader, Requester caller) {
        var instances = reader.tasks() ? InstanceAddress.of(state, app, Instance::serves) : List.<InstanceAddress>of();
        var entry = reader.tasks() ? CatalogEntry.of(state, app, () -> instances) : CatalogEntry.of(state, app);
        var json = write(entry, app.id().taskName(), app.createdAt().toEpochMilli(), reader, caller);
        instances.forEach(address -> writeTask(json.withArrayProperty("tasks").addObject(), address));
        return json;
    }

    /** Writes a workload of another kind. It has no names in the catalog's DNS zone, and as the newest entry it takes none from an app. */
    static ObjectNode write(CatalogEntry entry, CatalogReader reader, Requester caller) {
        return write(entry, entry.workload(), Long.MAX_VALUE, reader, caller).put("hiddenFromDns", true);
    }

    private static ObjectNode write(
            CatalogEntry entry, String name, long createdAt, CatalogReader reader, Requester caller) {
        var json = JsonText.object().put("id", entry.id()).put("name", name).put("createdAt", createdAt);
        new PortJson(entry, reader, caller).write(json);
        json.putArray("tasks");
        return json;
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

package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.workload.json.JsonText;
import java.util.Collection;
import java.util.HashSet;
import java.util.regex.Pattern;

/** Finds the host names for which masters with an ACME service order certificates. */
final class AutomaticHosts {

    /** No authority can validate an address, a wildcard, a single label or these domains by HTTP. */
    private static final Pattern ISSUABLE = Pattern.compile(
            "(?=.{1,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)+(?!(localhost|invalid|mesos|moorage)$)[a-z][a-z0-9-]{0,61}[a-z0-9]");

    private AutomaticHosts() {}

    /** Lists the workloads of each host name. A name has one certificate, so any route that decides otherwise excludes it. */
    static ObjectNode write(Collection<CatalogEntry> visible, Requester caller) {
        var json = JsonText.object();
        var hosts = json.putObject("hosts");
        var excluded = new HashSet<String>();
        for (var entry : visible) {
            var role = entry.role();
            var routes = entry.routes();
            routes.stream().filter(route -> !wants(entry, route)).forEach(route -> excluded.add(route.host()));
            routes.stream()
                    .map(Route::host)
                    .distinct()
                    .filter(host -> caller.rules(role)
                            .map(rules -> rules.allowsProxyHost(host))
                            .orElse(true))
                    .forEach(host -> hosts.withArrayProperty(host)
                            .addObject()
                            .put("app", entry.workload())
                            .put("kind", entry.kind())
                            .put("role", role.value()));
        }
        hosts.remove(excluded);
        return json;
    }

    static boolean wants(CatalogEntry entry, Route route) {
        return route.tlsSecret().isEmpty()
                && ISSUABLE.matcher(route.host()).matches()
                && entry.routing().automaticCertificates();
    }
}

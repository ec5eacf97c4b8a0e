package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.TenantWorkloads;
import io.moorage.service.engine.stored.App;
import java.util.stream.IntStream;

/** DNS has no authentication, so it shows only what a tenant has published or made visible to all roles. */
final class DnsVisibility {

    private DnsVisibility() {}

    /** Marks an app's entry of the catalog if DNS must omit it. */
    static ObjectNode mark(ObjectNode entry, App app, LaunchPolicy policy) {
        var definition = app.definition();
        boolean ofTenant = TenantWorkloads.includes(
                policy, definition.roles().role(), definition.spec().user());
        return ofTenant && !isPublic(app) ? entry.put("hiddenFromDns", true) : entry;
    }

    private static boolean isPublic(App app) {
        var definition = app.definition();
        var ports = definition.networking().ports();
        return definition.options().visibleTo().contains(Role.DEFAULT)
                || IntStream.range(0, ports.size())
                        .anyMatch(index -> AppAddresses.isPublished(definition, index)
                                || (ports.get(index).protocol().equals("udp")
                                        && ports.get(index).exposure().isServed()));
    }
}

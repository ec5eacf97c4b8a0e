package io.moorage.service.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.offer.RoleClaim;
import java.util.List;

/** The field {@value #FIELD}: the roles of other tenants that may see a service's addresses. */
final class VisibleTo {
    static final String FIELD = "visibleTo";

    private VisibleTo() {}

    /** Reads a list of roles, or {@code "*"} in place of the list. */
    static List<Role> read(Cursor app) {
        if (app.get(FIELD).asText().equals(Role.DEFAULT.value())) {
            return List.of(Role.DEFAULT);
        }
        // Marathon ignores this key, so its definitions can have it for another purpose.
        if (!app.get(FIELD).isArray()) {
            return List.of();
        }
        return app.texts(FIELD, ServiceAddresses.VISIBLE_TO_MAX, AppLimits.NAME_LENGTH_MAX).stream()
                .map(name -> RoleClaim.readRole(name, problem -> app.invalidAt(FIELD, "%s", problem)))
                .distinct()
                .toList();
    }

    static void write(ObjectNode json, List<Role> roles) {
        roles.forEach(role -> json.withArrayProperty(FIELD).add(role.value()));
    }
}

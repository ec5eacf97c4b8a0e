package io.moorage.service.engine.rules;

import io.moorage.api.Role;
import io.moorage.api.tenancy.IdPrefix;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.framework.model.Refusal;
import io.moorage.service.model.AppDefinition;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets a tenant show a service to other tenants only under an ID of its own. Their tasks resolve every name that they see,
 * so any other ID could be one that they use, and whose service is absent for the moment.
 */
public final class SharedNames {
    private SharedNames() {}

    /** Checks the roles that a change adds to {@code visibleTo}. Operators may share any ID. */
    public static Optional<Refusal> check(Requester caller, AppDefinition app, Optional<AppDefinition> stored) {
        var role = app.roles().role();
        var before = stored.filter(old -> old.roles().role().equals(role))
                .map(old -> old.options().visibleTo())
                .orElse(List.of());
        if (app.options().visibleTo().stream()
                .allMatch(reader -> !caller.confined()
                        || before.contains(Role.DEFAULT)
                        || before.stream().anyMatch(reader::within)
                        || (!reader.equals(Role.DEFAULT)
                                && (caller.owns(reader) || reader.within(ServiceProtection.topOf(role)))))) {
            return Optional.empty();
        }
        var id = app.id().value();
        var own = Stream.concat(
                        caller.policy().idPrefixes().stream()
                                .filter(prefix -> role.within(prefix.role()))
                                .map(IdPrefix::path),
                        caller.roles().stream().filter(role::within).map(tenant -> "/" + tenant.value()))
                .distinct()
                .toList();
        // The service may be older than another tenant's reservation.
        return caller.policy()
                .idViolation(role, id)
                .or(() -> own.stream().anyMatch(path -> (id + "/").startsWith(path + "/"))
                        ? Optional.empty()
                        : Optional.of(
                                "Cannot show '%s' to other teams: 'visibleTo' needs an ID that belongs to role '%s'. Use an ID below '%s', or ask an operator to reserve this one in the launch policy's 'id_prefixes'."
                                        .formatted(id, role.value(), String.join("' or '", own))))
                .map(message -> Refusal.of(Refusal.Kind.FORBIDDEN, message));
    }
}

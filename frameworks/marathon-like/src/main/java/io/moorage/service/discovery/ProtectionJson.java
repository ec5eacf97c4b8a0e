package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.EntryPort;
import java.util.Optional;

/** Shows how the launch policy's {@code protect_services} applies to an app. */
final class ProtectionJson {
    private ProtectionJson() {}

    /** Returns the setting if it closes the app's ports. */
    static Optional<ServiceProtection> of(AppDefinition app, LaunchPolicy policy) {
        return policy.serviceProtection()
                .filter(setting -> setting.protects(
                                app.roles().role(), app.spec().options().confined())
                        && !app.options().visibleTo().contains(Role.DEFAULT));
    }

    /** Adds {@code protection} to a protected app that has ports. */
    static void write(ObjectNode json, AppDefinition app, LaunchPolicy policy) {
        of(app, policy)
                .filter(setting -> !EntryPort.addTo(app).ports().isEmpty())
                .ifPresent(setting -> {
                    var protection = json.putObject("protection");
                    if (AppAddresses.isConfined(app)) {
                        protection.put("ownNetwork", true);
                    }
                    app.networking().ports().stream()
                            .flatMap(port -> port.name().stream())
                            .filter(ServiceProtection::isMetricsPort)
                            .forEach(protection.putArray("metricsPorts")::add);
                    setting.monitoringRoles().stream()
                            .map(Role::value)
                            .forEach(protection.putArray("monitoringRoles")::add);
                    setting.monitoringAddresses(app.roles().role())
                            .forEach(protection.putArray("monitoringAddresses")::add);
                });
    }
}

package io.moorage.workload.route;

import io.moorage.api.Experimental;
import io.moorage.api.Role;
import io.moorage.api.discovery.ConnectionQueue;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.format.Values;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.spec.RouteFields;
import java.util.List;
import java.util.Optional;

/**
 * The fields {@code routes} and {@code proxy} of one port.
 *
 * @since 0.6
 */
@Experimental(since = "0.6")
public record PortRoutes(List<RoutedWorkload.Route> routes, RoutedWorkload.Settings settings) {
    public PortRoutes {
        routes = List.copyOf(routes);
    }

    /** Reads the fields, and reports their problems to the definition. */
    public static PortRoutes read(Values definition) {
        if (definition.objects("routes").isEmpty()) {
            if (definition.has("proxy")) {
                definition.invalid("proxy", "Has no effect without 'routes'.");
            }
        } else if (!definition.has("port")) {
            definition.invalid("routes", "Needs 'port', the port to which clients connect.");
        } else if (!RoutedWorkload.isValidId(definition.text("id"))) {
            definition.invalid("routes", "Needs an ID of letters, digits and '_./-'.");
        }
        return new PortRoutes(
                RouteFields.routes(definition),
                definition.object("proxy").map(RouteFields::settings).orElse(RoutedWorkload.Settings.DEFAULT));
    }

    public boolean isEmpty() {
        return routes.isEmpty();
    }

    /** Throws {@link RejectedException} if the launch policy does not grant the caller one of the host names. */
    public void admit(Requester caller, Role role) {
        RouteFields.violation(caller, role, routes.stream().map(RoutedWorkload.Route::host))
                .ifPresent(message -> {
                    throw new RejectedException(403, message);
                });
    }

    /** Returns the workload to publish, or empty if there are no routes. */
    public Optional<RoutedWorkload> toWorkload(
            String kind, String id, Role role, List<Address> ready, Optional<ConnectionQueue> queue) {
        var addresses = ready.stream().limit(RoutedWorkload.ADDRESSES_MAX).toList();
        return isEmpty()
                ? Optional.empty()
                : Optional.of(new RoutedWorkload(
                        kind, id, role, false, List.of(new RoutedWorkload.Port(routes, settings, addresses)), queue));
    }
}

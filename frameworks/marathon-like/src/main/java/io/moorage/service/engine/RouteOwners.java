package io.moorage.service.engine;

import io.moorage.api.Role;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which app gets a route that several declare. An app that adds a route in use queues behind the apps that have
 * it; see {@link App#routePositions}. Among equal positions, the proxies choose the lowest app ID and port.
 */
public final class RouteOwners {
    private static final Comparator<Claim> ORDER = Comparator.comparingInt(Claim::position)
            .thenComparing(claim -> claim.app().value())
            .thenComparingInt(claim -> claim.route().port());

    private final Map<String, List<Claim>> byAddress = new HashMap<>();

    private record Claim(AppId app, Role role, Route route, int position) {}

    /** Returns the routes to publish. Proxies know nothing of positions, so they do not get a route that waits. */
    public List<Route> published(App app) {
        return claims(app)
                .filter(own -> rivals(own).noneMatch(other -> other.position() < own.position()))
                .map(Claim::route)
                .toList();
    }

    /** Returns a message for each route that the app does not get. It names only the apps of {@code visible} roles. */
    public List<String> conflicts(App app, Predicate<Role> visible) {
        return claims(app)
                .flatMap(own -> rivals(own).min(ORDER).filter(first -> ORDER.compare(first, own) < 0).stream()
                        .map(owner -> "Port %d gets no requests for '%s': that route belongs to %s. Change one of them."
                                .formatted(
                                        own.route().port(),
                                        own.route().address(),
                                        visible.test(owner.role())
                                                ? "port %d of '%s'"
                                                        .formatted(owner.route().port(), owner.app())
                                                : "another role")))
                .toList();
    }

    /** Returns the other apps whose published routes can depend on this one. */
    public Stream<AppId> queuedWith(App app) {
        return claims(app)
                .flatMap(this::rivals)
                .filter(other -> other.position() > 0 && !other.app().equals(app.id()))
                .map(Claim::app);
    }

    /** Returns the app with its positions: those that it had, or the last for a route in use that it adds. */
    App queue(App app, Optional<App> before) {
        var had = before.map(HostRoutes::of).orElse(List.of());
        var kept = before.map(App::routePositions).orElse(Map.of());
        var positions = new HashMap<String, Integer>();
        claims(app).forEach(own -> {
            var address = own.route().address();
            int position = rivals(own)
                    .filter(other -> !other.app().equals(app.id()))
                    .filter(other -> had.stream().noneMatch(other.route()::collidesWith))
                    .mapToInt(other -> other.position() + 1)
                    .reduce(kept.getOrDefault(address, 0), Math::max);
            if (position > 0) {
                positions.merge(address, position, Math::max);
            }
        });
        return app.withRoutePositions(positions);
    }

    void add(App app) {
        claims(app)
                .forEach(claim -> byAddress
                        .computeIfAbsent(claim.route().address(), address -> new ArrayList<>())
                        .add(claim));
    }

    void remove(App app) {
        claims(app)
                .forEach(claim -> byAddress.computeIfPresent(claim.route().address(), (address, claims) -> {
                    claims.remove(claim);
                    return claims.isEmpty() ? null : claims;
                }));
    }

    private Stream<Claim> rivals(Claim own) {
        return byAddress.getOrDefault(own.route().address(), List.of()).stream()
                .filter(other -> other.route().collidesWith(own.route()));
    }

    private static Stream<Claim> claims(App app) {
        var role = app.definition().roles().role();
        return HostRoutes.of(app).stream()
                .map(route ->
                        new Claim(app.id(), role, route, app.routePositions().getOrDefault(route.address(), 0)));
    }
}

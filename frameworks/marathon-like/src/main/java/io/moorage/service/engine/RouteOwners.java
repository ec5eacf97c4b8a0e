package io.moorage.service.engine;

import io.moorage.api.Role;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppId;
import io.moorage.service.model.Networking;
import io.moorage.workload.child.Owner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The routes of all kinds, and the decision which workload gets one that several declare. An app that adds a route in use queues
 * behind the workloads that have it; see {@link App#routePositions}. Among equal positions, the proxies choose the lowest ID and
 * port. A workload of another kind is here only with the routes that it has been granted. Ports that are published under a
 * chosen number queue in the same way.
 */
public final class RouteOwners {
    private static final Comparator<Claim> ORDER = Comparator.comparingInt(Claim::position)
            .thenComparing(Claim::owner)
            .thenComparingInt(claim -> claim.route().port());

    private final Map<String, Map<String, List<Claim>>> byHostAndPath = new HashMap<>();

    /**
     * A workload's wish for a route.
     *
     * @param owner an app's ID, which starts with a slash, or {@code KIND:ID}
     * @param exclusive whether it shares the route with no other workload
     * @param operator the workload that owns the app
     */
    public record Claim(
            String owner, Role role, Route route, boolean exclusive, int position, Optional<Owner> operator) {
        boolean ofApp() {
            return owner.startsWith("/");
        }
    }

    /** Returns the routes to publish. Proxies know nothing of positions, so they do not get a route that waits. */
    public List<Route> published(App app) {
        return claims(app).filter(own -> !waits(own)).map(Claim::route).toList();
    }

    /** Returns the app's ports as the proxies get them: without the published numbers that wait. */
    public Networking networking(App app) {
        var networking = app.definition().networking();
        if (app.routePositions().isEmpty()) {
            return networking;
        }
        var numbers = new ArrayList<>(networking.servicePorts());
        claims(app, ports(app))
                .filter(this::waits)
                .forEach(own -> numbers.set(own.route().port(), 0));
        return networking.withServicePorts(numbers);
    }

    private boolean waits(Claim own) {
        return rivals(own).anyMatch(other -> other.position() < own.position());
    }

    /** Returns a message for each route that the app does not get. It names only the workloads of {@code visible} roles. */
    public List<String> conflicts(App app, Predicate<Role> visible) {
        return allClaims(app)
                .flatMap(own -> rivals(own).min(ORDER).filter(first -> ORDER.compare(first, own) < 0).stream()
                        .map(first -> "Port %d gets no requests for '%s': that route belongs to %s. Change one of them."
                                .formatted(
                                        own.route().port(),
                                        own.route().address(),
                                        visible.test(first.role())
                                                ? "port %d of '%s'"
                                                        .formatted(first.route().port(), first.owner())
                                                : "another role")))
                .toList();
    }

    /** Returns the other apps whose published routes can depend on this one. */
    public Stream<AppId> queuedWith(App app) {
        return allClaims(app).flatMap(this::queuedWith);
    }

    /** Returns the other apps whose published routes can depend on a claim. */
    public Stream<AppId> queuedWith(Claim own) {
        return rivals(own)
                .filter(other -> other.position() > 0 && !other.owner().equals(own.owner()))
                .map(other -> new AppId(other.owner()));
    }

    /** Returns the app with its positions: those that it had, or the last for a route in use that it adds. */
    App queue(App app, Optional<App> before) {
        var had = before.stream()
                .flatMap(RouteOwners::allClaims)
                .map(Claim::route)
                .toList();
        var kept = before.map(App::routePositions).orElse(Map.of());
        var positions = new HashMap<String, Integer>();
        allClaims(app).forEach(own -> {
            var address = own.route().address();
            int position = rivals(own)
                    .filter(other -> !other.owner().equals(own.owner()))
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
        allClaims(app).forEach(this::add);
    }

    void remove(App app) {
        allClaims(app).forEach(this::remove);
    }

    public void add(Claim claim) {
        byHostAndPath
                .computeIfAbsent(claim.route().host(), host -> new TreeMap<>())
                .computeIfAbsent(claim.route().path(), path -> new ArrayList<>())
                .add(claim);
    }

    public void remove(Claim claim) {
        byHostAndPath.computeIfPresent(claim.route().host(), (host, byPath) -> {
            byPath.computeIfPresent(claim.route().path(), (path, claims) -> {
                claims.remove(claim);
                return claims.isEmpty() ? null : claims;
            });
            return byPath.isEmpty() ? null : byPath;
        });
    }

    Stream<Claim> onHost(String host) {
        return byHostAndPath.getOrDefault(host, Map.of()).values().stream().flatMap(List::stream);
    }

    private Stream<Claim> rivals(Claim own) {
        return byHostAndPath
                .getOrDefault(own.route().host(), Map.of())
                .getOrDefault(own.route().path(), List.of())
                .stream()
                .filter(other -> other.route().collidesWith(own.route()));
    }

    /** Returns the claims on host names. */
    static Stream<Claim> claims(App app) {
        return claims(app, HostRoutes.of(app).stream());
    }

    private static Stream<Claim> allClaims(App app) {
        return claims(app, Stream.concat(HostRoutes.of(app).stream(), ports(app)));
    }

    /** A published port takes the form of a route, under a name that no host can have. */
    private static Stream<Route> ports(App app) {
        var networking = app.definition().networking();
        return IntStream.concat(networking.served(), networking.servedOverUdp())
                .filter(index -> networking.exposure(index).published().orElse(0) != 0)
                .mapToObj(index -> new Route(
                        index,
                        "port " + networking.proxyPort(index)
                                + (networking.ports().get(index).isServed() ? "" : "/udp"),
                        "",
                        "",
                        "",
                        false,
                        networking.exposure(index).proxy().groups()));
    }

    private static Stream<Claim> claims(App app, Stream<Route> routes) {
        var role = app.definition().roles().role();
        boolean exclusive = app.definition().routing().exclusive();
        return routes.map(route -> new Claim(
                app.id().value(),
                role,
                route,
                exclusive,
                app.routePositions().getOrDefault(route.address(), 0),
                app.definition().owner()));
    }
}

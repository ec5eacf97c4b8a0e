package io.moorage.service.engine;

import io.moorage.api.tenancy.Requester;
import io.moorage.framework.model.Refusal;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.engine.stored.App;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rejects conflicting routes. What a stored app already has is exempt. Create one for each change. */
final class RouteRules {
    private final Requester caller;
    private final Supplier<Stream<App>> appsAfterwards;
    private @Nullable Map<String, List<Claim>> byHost;

    private record Claim(App app, Route route) {}

    RouteRules(Requester caller, Supplier<Stream<App>> appsAfterwards) {
        this.caller = caller;
        this.appsAfterwards = appsAfterwards;
    }

    Optional<Refusal> checkConflicts(App app, Optional<App> stored) {
        var role = app.definition().roles().role();
        var kept = stored.map(HostRoutes::of).orElse(List.of());
        // In another role, the same name is another secret.
        boolean sameRole = stored.filter(old -> old.definition().roles().role().equals(role))
                .isPresent();
        return HostRoutes.of(app).stream()
                .filter(route -> !sameRole || !kept.contains(route))
                .flatMap(route -> claims(route.host()).stream()
                        .filter(other -> !(other.app().id().equals(app.id())
                                && other.route().equals(route)))
                        .flatMap(other -> conflict(new Claim(app, route), other, kept).stream()))
                .findFirst()
                .or(() -> sharedAcmeHost(app, stored).map(RouteRules::inUse))
                .map(message -> Refusal.of(Refusal.Kind.CONFLICT, message));
    }

    /** A certificate applies to all routes of its host name, and turns on their redirects. */
    private Optional<String> sharedAcmeHost(App app, Optional<App> stored) {
        var kept = stored.stream().flatMap(RouteRules::acmeHosts).collect(Collectors.toSet());
        return acmeHosts(app)
                .filter(host -> !kept.contains(host))
                .filter(host -> claims(host).stream()
                        .map(other -> other.app().definition().roles().role())
                        .anyMatch(role -> !caller.owns(role)))
                .findFirst();
    }

    private static Stream<String> acmeHosts(App app) {
        var networking = app.definition().networking();
        return HostRoutes.of(app).stream()
                .filter(route -> networking.exposure(route.port()).proxy().acme())
                .map(Route::host);
    }

    private static String inUse(String host) {
        return "The host name '%s' is in use in another role. Ask an operator to change its routes.".formatted(host);
    }

    private Optional<String> conflict(Claim own, Claim other, List<Route> kept) {
        var route = own.route();
        var role = other.app().definition().roles().role();
        if (!caller.owns(role)) {
            boolean had = kept.stream()
                    .anyMatch(old -> old.host().equals(route.host())
                            && old.path().equals(route.path())
                            && old.tlsSecret().equals(route.tlsSecret()));
            return had ? Optional.empty() : Optional.of(inUse(route.host()));
        }
        if ((own.app().definition().routing().exclusive()
                        || other.app().definition().routing().exclusive())
                && route.collidesWith(other.route())
                && kept.stream().filter(other.route()::collidesWith).count() <= selfCount(own, other)) {
            return Optional.of("The route '%s%s' belongs to port %d of '%s'. Choose another host name or path."
                    .formatted(
                            route.host(),
                            route.path(),
                            other.route().port(),
                            other.app().id()));
        }
        var secret = other.route().tlsSecret();
        boolean same = secret.equals(route.tlsSecret())
                && role.equals(own.app().definition().roles().role());
        return same || secret.isEmpty() || route.tlsSecret().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "'%s' gives host name '%s' the certificate in secret '%s' of role '%s'. A host name has one certificate; remove one of the labels."
                                .formatted(other.app().id(), route.host(), secret, role.value()));
    }

    /** A stored route of the same app collides with itself, which is not an earlier conflict. */
    private static int selfCount(Claim own, Claim other) {
        return own.app().id().equals(other.app().id()) ? 1 : 0;
    }

    private List<Claim> claims(String host) {
        if (byHost == null) {
            byHost = appsAfterwards
                    .get()
                    .flatMap(app -> HostRoutes.of(app).stream().map(route -> new Claim(app, route)))
                    .collect(Collectors.groupingBy(claim -> claim.route().host()));
        }
        return byHost.getOrDefault(host, List.of());
    }
}

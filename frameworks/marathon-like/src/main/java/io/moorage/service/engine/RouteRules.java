package io.moorage.service.engine;

import io.moorage.api.Role;
import io.moorage.api.VolumeWriter;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.tenancy.Requester;
import io.moorage.framework.model.Refusal;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.engine.RouteOwners.Claim;
import io.moorage.service.engine.stored.App;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether the routes of a workload conflict with those of any kind. What it already has is exempt. Create one for each change. */
public final class RouteRules {
    private final Predicate<Role> owned;
    private final RouteOwners owners;
    private final Supplier<Stream<App>> appsAfterwards;
    private final List<String> replaced;
    private @Nullable Map<String, List<Claim>> byHost;

    /** @param replaced the workloads that are about to give up their routes, as {@code KIND:ID} */
    RouteRules(Requester caller, RouteOwners owners, Supplier<Stream<App>> appsAfterwards, List<String> replaced) {
        this.replaced = replaced;
        owned = caller::owns;
        this.owners = owners;
        this.appsAfterwards = appsAfterwards;
    }

    /**
     * Returns why a workload of another kind does not get a route. Its submitter is unknown, so it shares a host name only with its
     * own role and those below it.
     *
     * @param kept the routes that it had
     */
    public static Optional<String> conflict(RouteOwners owners, Claim own, List<Route> kept) {
        Predicate<Role> owned = role -> role.within(own.role()) || (isDefault(role) && isDefault(own.role()));
        return owners.onHost(own.route().host())
                .flatMap(other -> conflict(own, other, kept, owned).stream())
                .findFirst();
    }

    private static boolean isDefault(Role role) {
        return ServiceAddresses.tenantOf(role).equals(Role.DEFAULT);
    }

    Optional<Refusal> checkConflicts(App app, Optional<App> stored) {
        var role = app.definition().roles().role();
        var kept = stored.map(HostRoutes::of).orElse(List.of());
        // In another role, the same name is another secret.
        boolean sameRole = stored.filter(old -> old.definition().roles().role().equals(role))
                .isPresent();
        return RouteOwners.claims(app)
                .filter(own -> !sameRole || !kept.contains(own.route()))
                .flatMap(own -> claims(own.route().host())
                        .filter(other -> !(other.owner().equals(own.owner())
                                && other.route().equals(own.route())))
                        .filter(other -> !mayWaitFor(own, other))
                        .flatMap(other -> conflict(own, other, kept, owned).stream()))
                .findFirst()
                .or(() -> sharedAcmeHost(app, stored).map(RouteRules::inUse))
                .map(message -> Refusal.of(Refusal.Kind.CONFLICT, message));
    }

    /** An operator passes a route from one of its services to another, which queues for it meanwhile. */
    private boolean mayWaitFor(Claim own, Claim other) {
        var names = other.ofApp()
                ? Stream.of("service", "pod").map(kind -> VolumeWriter.name(kind, other.owner()))
                : Stream.of(other.owner());
        return owned.test(other.role())
                && !own.owner().equals(other.owner())
                && ((own.operator().isPresent() && own.operator().equals(other.operator()))
                        || names.anyMatch(replaced::contains));
    }

    /** A certificate applies to all routes of its host name, and turns on their redirects. */
    private Optional<String> sharedAcmeHost(App app, Optional<App> stored) {
        var kept = stored.stream().flatMap(RouteRules::acmeHosts).collect(Collectors.toSet());
        return acmeHosts(app)
                .filter(host -> !kept.contains(host))
                .filter(host -> !claims(host).map(Claim::role).allMatch(owned))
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

    private static Optional<String> conflict(Claim own, Claim other, List<Route> kept, Predicate<Role> owned) {
        var route = own.route();
        if (!owned.test(other.role())) {
            boolean had = kept.stream()
                    .anyMatch(old -> old.host().equals(route.host())
                            && old.path().equals(route.path())
                            && old.tlsSecret().equals(route.tlsSecret()));
            return had ? Optional.empty() : Optional.of(inUse(route.host()));
        }
        if ((own.exclusive() || other.exclusive())
                && route.collidesWith(other.route())
                && kept.stream().filter(other.route()::collidesWith).count() <= selfCount(own, other)) {
            return Optional.of("The route '%s' belongs to port %d of '%s'. Choose another host name or path."
                    .formatted(route.address(), other.route().port(), other.owner()));
        }
        var secret = other.route().tlsSecret();
        boolean same = secret.equals(route.tlsSecret()) && other.role().equals(own.role());
        return same || secret.isEmpty() || route.tlsSecret().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "'%s' gives host name '%s' the certificate in secret '%s' of role '%s'. A host name has one certificate; remove one of the two."
                                .formatted(
                                        other.owner(),
                                        route.host(),
                                        secret,
                                        other.role().value()));
    }

    /** A stored route of the same workload collides with itself, which is not an earlier conflict. */
    private static int selfCount(Claim own, Claim other) {
        return own.owner().equals(other.owner()) ? 1 : 0;
    }

    private Stream<Claim> claims(String host) {
        if (byHost == null) {
            byHost = appsAfterwards
                    .get()
                    .flatMap(RouteOwners::claims)
                    .collect(Collectors.groupingBy(claim -> claim.route().host()));
        }
        return Stream.concat(
                byHost.getOrDefault(host, List.of()).stream(),
                owners.onHost(host).filter(claim -> !claim.ofApp()));
    }
}

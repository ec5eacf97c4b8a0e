package io.moorage.service.engine;

import io.moorage.api.tenancy.Requester;
import io.moorage.framework.model.Refusal;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.AppDefinition;
import io.moorage.workload.spec.RouteFields;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a tenant from taking the host name, service port or DNS name of another. Create one for each request. */
public final class AddressPolicy {
    /** DNS cuts longer names, which could make two of them equal. */
    private static final int DNS_LABEL_MAX = 63;

    private final ServiceState state;
    private final Requester caller;
    private @Nullable Set<String> foreign;

    AddressPolicy(ServiceState state, Requester caller) {
        this.state = state;
        this.caller = caller;
    }

    /** Returns an error message if the launch policy does not grant one of the app's host names. */
    public static Optional<String> violation(Requester caller, AppDefinition app) {
        return RouteFields.violation(caller, app.spec().claim().role(), hosts(app));
    }

    Optional<Refusal> check(AppDefinition app, Optional<AppDefinition> stored) {
        if (stored.isPresent() && !app.differsBeyondCount(stored.get())) {
            return Optional.empty();
        }
        return violation(caller, app)
                .map(message -> Refusal.of(Refusal.Kind.FORBIDDEN, message))
                .or(() -> caller.confined() ? conflict(app, stored) : Optional.empty());
    }

    private Optional<Refusal> conflict(AppDefinition app, Optional<AppDefinition> stored) {
        var kept = stored.stream().flatMap(AddressPolicy::addresses).collect(Collectors.toSet());
        return addresses(app)
                .filter(address -> !kept.contains(address) && foreign().contains(address))
                .findFirst()
                .map(address -> Refusal.of(
                        Refusal.Kind.CONFLICT,
                        "The %s is in use in another role. Choose another one.".formatted(address)));
    }

    private Set<String> foreign() {
        if (foreign == null) {
            foreign = state.apps().stream()
                    .map(App::definition)
                    .filter(app -> !caller.owns(app.spec().claim().role()))
                    .flatMap(AddressPolicy::addresses)
                    .collect(Collectors.toSet());
        }
        return foreign;
    }

    private static Stream<String> hosts(AppDefinition app) {
        return app.networking().served().mapToObj(app.networking()::exposure).flatMap(own -> own.hosts().stream());
    }

    private static Stream<String> addresses(AppDefinition app) {
        var ports = app.networking();
        var name = app.id().dnsLabel(DNS_LABEL_MAX);
        return Stream.of(
                        Stream.of("DNS name '" + name + "'"),
                        hosts(app).map(host -> "host name '" + host + "'"),
                        ports.served()
                                .map(ports::proxyPort)
                                .filter(port -> port != 0)
                                .mapToObj(port -> "service port " + port),
                        ports.servedOverUdp().mapToObj(index -> "UDP service port " + ports.proxyPort(index)))
                .flatMap(Function.identity());
    }
}

package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.scheduler.SchedulerEvent.RoutesPublished;
import io.moorage.service.engine.HostRoutes;
import io.moorage.service.engine.HostRoutes.Route;
import io.moorage.service.engine.RouteOwners.Claim;
import io.moorage.service.model.Exposure;
import io.moorage.service.model.Networking;
import io.moorage.service.model.Routing;
import io.moorage.workload.spec.NetworkSpec;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The stored record of a workload that another plugin has published. With it, a new leader keeps each route's owner, and serves the
 * last addresses until that plugin runs.
 *
 * @param granted the routes that it gets, each as its port's index and its address
 */
record PublishedWorkload(RoutesPublished.Entry published, List<String> granted) {
    /** Such a workload does not scale, so an instance gets all requests that arrive. */
    private static final int CONCURRENCY = 1_000_000;

    /** No app's ID has a colon. */
    static String catalogId(String name) {
        return "/" + name;
    }

    static String key(Route route) {
        return route.port() + " " + route.address();
    }

    RoutedWorkload workload() {
        return published.workload();
    }

    /** Returns its wishes, whether they are granted or not. */
    List<Claim> wishes() {
        return HostRoutes.of(networking(), true).stream()
                .map(route -> new Claim(workload().name(), workload().role(), route, true, 0, Optional.empty()))
                .toList();
    }

    List<Claim> claims() {
        return wishes().stream()
                .filter(claim -> granted.contains(key(claim.route())))
                .toList();
    }

    Stream<Address> addresses() {
        var routed = claims().stream().map(claim -> claim.route().port()).distinct();
        return routed.flatMap(port -> workload().ports().get(port).addresses().stream());
    }

    CatalogEntry entry() {
        var workload = workload();
        var networking = networking();
        var routing = new Routing(true, true, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
        return new CatalogEntry(
                catalogId(workload.name()),
                workload.kind(),
                workload.id(),
                workload.role(),
                networking,
                routing,
                claims().stream().map(Claim::route).toList(),
                () -> index -> workload.ports().get(index).addresses().stream()
                        .map(address -> new CatalogEntry.Backend(
                                instanceKey(address),
                                address.host(),
                                address.port(),
                                "",
                                networking.exposure(index).proxy().http2(),
                                false))
                        .toList());
    }

    /** Clients get it in a cookie. They do not know the framework's ID, so they cannot find the address by trying all. */
    private String instanceKey(Address address) {
        var text = String.join(" ", published.publisher().value(), address.host(), Integer.toString(address.port()));
        return Integer.toHexString(
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).hashCode());
    }

    /** Adds what proxies need for holding its requests to its entry. */
    ObjectNode addQueue(ObjectNode entry) {
        workload()
                .queue()
                .ifPresent(queue -> entry.putObject("scale")
                        .put("concurrency", CONCURRENCY)
                        .put("queue", queue.lengthMax())
                        .put("waitSeconds", queue.waitSeconds())
                        .put("sleeps", true)
                        .put("retryAfterSeconds", 0)
                        .putArray("ignore"));
        return entry;
    }

    private Networking networking() {
        var ports = workload().ports().stream()
                .map(port -> new Exposure(
                        0,
                        port.routes().stream().map(Exposure.Route::of).toList(),
                        Optional.empty(),
                        Exposure.Proxy.of(port.settings(), false, true, Exposure.Traefik.ALWAYS),
                        Exposure.Problems.NONE))
                .map(exposure ->
                        new Networking.Port(0, 0, 0, "tcp", Optional.empty(), Collections.emptySortedMap(), exposure))
                .toList();
        return new Networking(NetworkSpec.Mode.HOST, ports, false);
    }
}

package io.moorage.service.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.Role;
import io.moorage.api.discovery.RouteStatus;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent.RoutesPublished;
import io.moorage.api.tenancy.Requester;
import io.moorage.service.engine.EngineListener;
import io.moorage.service.engine.HostRoutes;
import io.moorage.service.engine.RouteOwners.Claim;
import io.moorage.service.engine.RouteRules;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.spec.RouteFields;
import io.moorage.workload.state.StateStore;
import io.moorage.workload.state.StateTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The workloads that other plugins have published to the catalog. A route in conflict waits until it is free. */
final class PublishedWorkloads implements EngineListener {
    /** The prefix of the stored keys. */
    static final String KEY = "routes/";

    private static final Duration USE_REPORT_PAUSE = Duration.ofSeconds(1);

    private final ServiceState state;
    private final Revisions revisions;
    private final Proxies proxies;
    private final StateStore store;
    private final StateTable<PublishedWorkload> table;

    /** Those that an earlier scheduler stored, and the master has not repeated yet. */
    private final Set<String> unconfirmed;

    /** The reasons of the workloads that lack a route. */
    private final Map<String, List<String>> waiting = new TreeMap<>();

    private final Set<String> changedHosts = new HashSet<>();
    private final Set<String> unreported = new TreeSet<>();
    private final Set<String> used = new HashSet<>();
    private final Map<String, Instant> useReportedAt = new HashMap<>();
    private final Map<Address, List<Role>> routed = new HashMap<>();
    private final Set<Integer> changedPorts = new HashSet<>();

    PublishedWorkloads(ServiceState state, Revisions revisions, Proxies proxies, Map<String, Blob> stored) {
        this.state = state;
        this.revisions = revisions;
        this.proxies = proxies;
        store = new StateStore(stored);
        table = store.table("routes", PublishedWorkload.class);
        unconfirmed = new TreeSet<>(table.all().keySet());
        table.all().forEach((name, held) -> {
            held.claims().forEach(state.routes()::add);
            index(held);
            revisions.changed(PublishedWorkload.catalogId(name));
        });
        state.listen(this);
    }

    /** Returns the workload with an ID of the catalog, if the caller may see it. */
    Optional<PublishedWorkload> find(String catalogId, Requester caller) {
        return table.get(catalogId.substring(Math.min(1, catalogId.length())))
                .filter(held -> caller.owns(held.workload().role()));
    }

    Stream<PublishedWorkload> visibleTo(Requester caller) {
        return table.all().values().stream()
                .filter(held -> caller.owns(held.workload().role()));
    }

    /** Returns whether a workload in an app's role, or above it, has a route to one of the app's addresses. */
    boolean isRouted(Role role, Address address) {
        return !routed.isEmpty()
                && routed.getOrDefault(address, List.of()).stream().anyMatch(role::within);
    }

    /** Returns the apps for which {@link #isRouted} may have changed since the last call. */
    List<AppId> takeRoutedApps() {
        if (changedPorts.isEmpty()) {
            return List.of();
        }
        var apps = state.instances().stream()
                .filter(instance -> instance.place().ports().stream().anyMatch(changedPorts::contains))
                .map(Instance::appId)
                .distinct()
                .toList();
        changedPorts.clear();
        return apps;
    }

    void on(RoutesPublished event) {
        event.removed().forEach(this::remove);
        event.changed().forEach(this::put);
        event.awaited()
                .ifPresent(awaited -> List.copyOf(unconfirmed).stream()
                        .filter(name -> !awaited.contains(
                                table.get(name).orElseThrow().published().publisher()))
                        .forEach(this::remove));
    }

    /** Takes a proxy's report of one workload's requests. */
    void reportRequests(Turn turn, JsonNode report) {
        if (report.path("peak").asInt() <= 0) {
            return;
        }
        find(report.path("id").asText(), turn.caller()).ifPresent(held -> {
            var name = held.workload().name();
            var last = useReportedAt.get(name);
            if (last == null || Duration.between(last, turn.now()).abs().compareTo(USE_REPORT_PAUSE) >= 0) {
                useReportedAt.put(name, turn.now());
                used.add(name);
                unreported.add(name);
            }
        });
    }

    @Override
    public void appChanged(Optional<App> before, Optional<App> after) {
        if (!waiting.isEmpty()) {
            before.ifPresent(app -> HostRoutes.of(app).forEach(route -> changedHosts.add(route.host())));
        }
    }

    /** Grants the routes that have become free, stores the changes and reports them. */
    void settle(Turn turn) {
        if (!changedHosts.isEmpty()) {
            var hosts = Set.copyOf(changedHosts);
            List.copyOf(waiting.keySet()).stream()
                    .map(name -> table.get(name).orElseThrow())
                    .filter(held -> held.wishes().stream()
                            .anyMatch(wish -> hosts.contains(wish.route().host())))
                    .forEach(held -> put(held.published()));
            changedHosts.clear();
        }
        if (proxies.takeChanged()) {
            table.all().keySet().stream()
                    .filter(name -> !unconfirmed.contains(name))
                    .forEach(unreported::add);
        }
        if (!unreported.isEmpty()) {
            turn.call(new SchedulerCall.ReportRoutes(
                    unreported.stream().map(this::status).toList()));
            unreported.clear();
            used.clear();
        }
        store.flush(turn);
    }

    private RouteStatus status(String name) {
        var entry = table.get(name).orElseThrow().entry();
        var addresses = new PublicAddresses(entry, proxies.frontends(entry.role()), Requester.UNRESTRICTED);
        var problems = new ArrayList<>(waiting.getOrDefault(name, List.of()));
        problems.addAll(addresses.warnings());
        return new RouteStatus(
                name, addresses.urls(), problems, used.contains(name), proxies.allReportLoad(entry.role()));
    }

    private void put(RoutesPublished.Entry published) {
        var name = published.workload().name();
        var role = published.workload().role();
        var before = table.get(name);
        before.ifPresent(this::release);
        var sameRole = before.filter(held -> held.workload().role().equals(role));
        var had = sameRole.map(PublishedWorkload::claims).orElse(List.of());
        var kept = had.stream().map(Claim::route).toList();
        var granted = new ArrayList<String>();
        var problems = new LinkedHashSet<String>();
        for (var wish : new PublishedWorkload(published, List.of()).wishes()) {
            var problem = had.contains(wish) ? Optional.<String>empty() : problem(published, wish, kept);
            if (problem.isPresent()) {
                problems.add(
                        "No requests arrive for '%s'. %s".formatted(wish.route().address(), problem.get()));
            } else {
                state.routes().add(wish);
                granted.add(PublishedWorkload.key(wish.route()));
            }
        }
        var held = new PublishedWorkload(published, granted);
        index(held);
        table.put(name, held);
        waiting.compute(name, (same, old) -> problems.isEmpty() ? null : List.copyOf(problems));
        unconfirmed.remove(name);
        unreported.add(name);
        if (before.isPresent() && sameRole.isEmpty()) {
            revisions.removed(PublishedWorkload.catalogId(name)); // for the callers of its old role
            state.traffic().remove(PublishedWorkload.catalogId(name));
        }
        if (!before.equals(Optional.of(held))) {
            revisions.changed(PublishedWorkload.catalogId(name));
            before.ifPresent(this::freed);
            held.addresses().forEach(address -> changedPorts.add(address.port()));
        }
    }

    private Optional<String> problem(RoutesPublished.Entry published, Claim wish, List<HostRoutes.Route> kept) {
        var host = wish.route().host();
        return published.refusedHosts().contains(host)
                ? Optional.of(RouteFields.notGranted(wish.role(), host))
                : RouteRules.conflict(state.routes(), wish, kept);
    }

    private void remove(String name) {
        table.get(name).ifPresent(held -> {
            release(held);
            freed(held);
            revisions.removed(PublishedWorkload.catalogId(name));
        });
        table.remove(name);
        unconfirmed.remove(name);
        waiting.remove(name);
        unreported.remove(name);
        useReportedAt.remove(name);
        state.traffic().remove(PublishedWorkload.catalogId(name));
    }

    private void index(PublishedWorkload held) {
        held.addresses()
                .forEach(address -> routed.computeIfAbsent(address, first -> new ArrayList<>())
                        .add(held.workload().role()));
    }

    private void release(PublishedWorkload held) {
        held.claims().forEach(state.routes()::remove);
        held.addresses()
                .forEach(address -> routed.computeIfPresent(address, (same, roles) -> {
                    roles.remove(held.workload().role());
                    return roles.isEmpty() ? null : roles;
                }));
    }

    /** Has everything reviewed that may have waited for a workload's earlier routes. */
    private void freed(PublishedWorkload earlier) {
        for (var claim : earlier.claims()) {
            changedHosts.add(claim.route().host());
            state.routes().queuedWith(claim).forEach(revisions::changed);
        }
        earlier.addresses().forEach(address -> changedPorts.add(address.port()));
    }
}

package io.moorage.engine.discovery;

import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.discovery.RouteStatus;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.SchedulerCall.PublishRoutes;
import io.moorage.api.scheduler.SchedulerCall.ReportRoutes;
import io.moorage.api.scheduler.SchedulerEvent.RoutesPublished;
import io.moorage.api.scheduler.SchedulerEvent.RoutesReported;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.ServiceProtection;
import io.moorage.engine.change.Change;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.change.LiveChange;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.effect.Effect;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.DecidedFramework;
import io.moorage.link.PluginTraits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Carries the routes that plugins publish to the plugin that serves the catalog, and its reports back. Nothing is stored: each
 * publisher repeats its workloads after a failover, and the catalog keeps the earlier ones meanwhile.
 */
public final class RouteFeed {
    /** The catalog stores the workloads of one event in one batch. */
    private static final int EVENT_BYTES = 256 * 1024;

    private final Map<String, Published> byName = new TreeMap<>();
    private final Map<Role, Integer> bytesByTenant = new HashMap<>();
    private final Set<String> changed = new TreeSet<>();

    /** The publishers that have not sent their complete list since they subscribed, with the names that it must repeat. */
    private final Map<FrameworkId, Set<String>> awaited = new TreeMap<>(Comparator.comparing(FrameworkId::value));

    private Optional<FrameworkId> catalog = Optional.empty();
    private LaunchPolicy policy = LaunchPolicy.NONE;
    private boolean awaitedChanged;

    private record Published(FrameworkId publisher, RoutedWorkload workload, int bytes) {}

    public RouteFeed(Decided decided) {
        decided.frameworks().values().stream()
                .filter(framework -> framework.plugin().isPresent()
                        && framework.tornDownAt().isEmpty()
                        && RoutedWorkload.publishedBy(framework.info()))
                .forEach(framework -> awaited.put(framework.id(), new TreeSet<>()));
    }

    /** Handles the call of a connected plugin. */
    public Result.Outcome publish(View view, FrameworkId id, PublishRoutes call) {
        var info = view.live().framework(id).orElseThrow().info();
        var draft = new Result.Draft();
        if (!RoutedWorkload.publishedBy(info)) {
            return draft.effect(new Effect.Note("Cannot publish the routes of framework '%s': it lacks the label '%s'."
                            .formatted(info.name(), RoutedWorkload.LABEL)))
                    .build();
        }
        call.removed().forEach(name -> remove(id, name));
        var refused = new ArrayList<RouteStatus>();
        for (var workload : call.changed()) {
            put(id, workload)
                    .ifPresent(problem ->
                            refused.add(new RouteStatus(workload.name(), List.of(), List.of(problem), false, false)));
        }
        if (!refused.isEmpty()) {
            Outbox.send(view, draft, id, new RoutesReported(refused));
        }
        if (call.complete()) {
            Optional.ofNullable(awaited.remove(id)).ifPresent(names -> names.forEach(name -> remove(id, name)));
            awaitedChanged = true;
        }
        return draft.build();
    }

    /** Passes the catalog's reports to the publishers. */
    public Result.Outcome report(View view, FrameworkId id, ReportRoutes call) {
        var byPublisher = new LinkedHashMap<FrameworkId, List<RouteStatus>>();
        for (var status : catalog.equals(Optional.of(id)) ? call.workloads() : List.<RouteStatus>of()) {
            Optional.ofNullable(byName.get(status.name()))
                    .ifPresent(published -> byPublisher
                            .computeIfAbsent(published.publisher(), first -> new ArrayList<>())
                            .add(status));
        }
        var draft = new Result.Draft();
        byPublisher.forEach((publisher, own) -> Outbox.send(view, draft, publisher, new RoutesReported(own)));
        return draft.build();
    }

    public void follow(Change change, Decided decided) {
        switch (change) {
            case LiveChange.FrameworkConnected c
            when decided.framework(c.frameworkId())
                    .flatMap(DecidedFramework::plugin)
                    .isPresent() -> connected(c.frameworkId(), c.info());
            case DurableChange.FrameworkTornDown c -> {
                forget(c.frameworkId());
                catalog = catalog.filter(id -> !id.equals(c.frameworkId()));
            }
            default -> {}
        }
    }

    /** Sends the catalog what has changed. */
    public Result.Outcome settle(View view) {
        if (!byName.isEmpty() && !policy.equals(view.launchPolicy())) {
            policy = view.launchPolicy();
            changed.addAll(byName.keySet());
        }
        if (changed.isEmpty() && !awaitedChanged) {
            return Result.Outcome.NOTHING;
        }
        var draft = new Result.Draft();
        catalog.ifPresent(receiver -> events(view).forEach(event -> Outbox.send(view, draft, receiver, event)));
        changed.clear();
        awaitedChanged = false;
        return draft.build();
    }

    private void connected(FrameworkId id, FrameworkInfo info) {
        if (RoutedWorkload.publishedBy(info)) {
            awaited.put(id, namesOf(id));
        } else {
            forget(id);
        }
        if (PluginTraits.ofPlugin(info).catalog().isPresent()
                && catalog.orElse(id).equals(id)) {
            catalog = Optional.of(id);
            changed.addAll(byName.keySet());
            awaitedChanged = true;
        }
    }

    private List<RoutesPublished> events(View view) {
        var events = new ArrayList<RoutesPublished>();
        var entries = new ArrayList<RoutesPublished.Entry>();
        var removed = new ArrayList<String>();
        var teams = teams(view.decided());
        int bytes = 0;
        for (var name : changed) {
            if (bytes > EVENT_BYTES) {
                events.add(new RoutesPublished(entries, removed, Optional.empty()));
                entries.clear();
                removed.clear();
                bytes = 0;
            }
            var published = byName.get(name);
            if (published == null) {
                removed.add(name);
            } else {
                var workload = published.workload();
                entries.add(new RoutesPublished.Entry(published.publisher(), workload, refusedHosts(workload, teams)));
            }
            bytes += published == null ? AddressTable.ENTRY_BYTES + name.length() : published.bytes();
        }
        events.add(new RoutesPublished(
                entries, removed, awaitedChanged ? Optional.of(List.copyOf(awaited.keySet())) : Optional.empty()));
        return events;
    }

    /** The submitter is unknown, so the role is restricted if any team could have used it. */
    private List<String> refusedHosts(RoutedWorkload workload, Set<Role> teams) {
        var role = workload.role();
        boolean ofTeam = workload.ofTeam() || teams.stream().anyMatch(role::within);
        return Requester.of(ofTeam ? List.of(role) : List.of(), policy).rules(role).stream()
                .flatMap(rules -> workload.ports().stream()
                        .flatMap(port -> port.routes().stream())
                        .map(RoutedWorkload.Route::host)
                        .filter(host -> !rules.allowsProxyHost(host)))
                .distinct()
                .toList();
    }

    private static Set<Role> teams(Decided decided) {
        return decided.tokens().values().stream()
                .filter(token -> !token.readOnly())
                .flatMap(token -> token.roles().stream())
                .filter(ServiceProtection::covers)
                .collect(Collectors.toSet());
    }

    /** Returns why the workload is ignored. Its earlier addresses then go too, because nothing would correct them. */
    private Optional<String> put(FrameworkId id, RoutedWorkload workload) {
        var name = workload.name();
        remove(id, name);
        if (byName.containsKey(name)) {
            return Optional.of(
                    "Cannot publish the routes of '%s': another plugin has published that workload.".formatted(name));
        }
        var tenant = ServiceAddresses.tenantOf(workload.role());
        int bytes = workload.sizeBytes();
        if (bytes > RoutedWorkload.BYTES_MAX) {
            return Optional.of("Cannot publish the routes of '%s': they exceed %d bytes. Remove some."
                    .formatted(name, RoutedWorkload.BYTES_MAX));
        }
        if (bytesByTenant.getOrDefault(tenant, 0) + bytes > RoutedWorkload.TENANT_BYTES_MAX) {
            return Optional.of(
                    "Cannot publish the routes of '%s': those of role '%s' would exceed %d bytes. Remove some, and restart it."
                            .formatted(name, tenant.value(), RoutedWorkload.TENANT_BYTES_MAX));
        }
        bytesByTenant.merge(tenant, bytes, Integer::sum);
        byName.put(name, new Published(id, workload, bytes));
        changed.add(name);
        Optional.ofNullable(awaited.get(id)).ifPresent(names -> names.remove(name));
        return Optional.empty();
    }

    private void remove(FrameworkId id, String name) {
        var published = byName.get(name);
        if (published != null && published.publisher().equals(id)) {
            byName.remove(name);
            bytesByTenant.computeIfPresent(
                    ServiceAddresses.tenantOf(published.workload().role()),
                    (tenant, bytes) -> bytes == published.bytes() ? null : bytes - published.bytes());
            changed.add(name);
        }
    }

    private void forget(FrameworkId id) {
        namesOf(id).forEach(name -> remove(id, name));
        awaitedChanged |= awaited.remove(id) != null;
    }

    private Set<String> namesOf(FrameworkId id) {
        return byName.values().stream()
                .filter(published -> published.publisher().equals(id))
                .map(published -> published.workload().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}

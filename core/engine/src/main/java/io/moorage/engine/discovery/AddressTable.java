package io.moorage.engine.discovery;

import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Role;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.SchedulerCall.PublishAddresses;
import io.moorage.link.PublishedService;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The services that each framework has published. The first framework to publish a name holds it until it removes it. */
final class AddressTable {
    /** The size of a framework's ID, and of the entries that refer to a service. */
    static final int ENTRY_BYTES = 96;

    /** In the order of the frameworks' first publications. */
    private final Map<FrameworkId, Map<String, ServiceAddresses>> published = new LinkedHashMap<>();

    private final Map<FrameworkId, Set<String>> unconfirmed = new HashMap<>();
    private final Map<String, PublishedService> held = new HashMap<>();
    private final Set<String> changed = new TreeSet<>();
    private final Map<Role, Share> shares = new LinkedHashMap<>();
    private long bytes;
    private boolean urgent;

    private record Key(FrameworkId publisher, String name) {}

    /** The services of one tenant, in the order of their first publications. */
    private static final class Share {
        final LinkedHashSet<Key> keys = new LinkedHashSet<>();
        long bytes;
    }

    /** Applies a call, and returns the reason for the last service that it ignored. */
    Optional<String> publish(FrameworkId id, FrameworkInfo info, PublishAddresses call) {
        call.removed().forEach(name -> remove(id, name));
        var roles = Set.copyOf(info.roles());
        var problem = Optional.<String>empty();
        for (var service : call.changed()) {
            var reason = roles.contains(service.role())
                    ? put(id, service)
                    : reject(
                            id,
                            service,
                            "the framework does not have the role '%s'"
                                    .formatted(service.role().value()));
            if (reason.isPresent()) {
                problem = Optional.of("Cannot publish service '%s' of framework '%s': %s."
                        .formatted(service.name(), info.name(), reason.get()));
            }
            while (bytes > ServiceAddresses.CLUSTER_BYTES_MAX) {
                problem = Optional.of(evict());
            }
        }
        if (call.complete()) {
            Optional.ofNullable(unconfirmed.remove(id)).ifPresent(names -> names.forEach(name -> remove(id, name)));
        }
        return problem;
    }

    /** Keeps a framework's services until its next complete list. */
    void subscribed(FrameworkId id) {
        unconfirmed.put(id, new HashSet<>(published.getOrDefault(id, Map.of()).keySet()));
    }

    void removeAll(FrameworkId id) {
        List.copyOf(published.getOrDefault(id, Map.of()).keySet()).forEach(name -> remove(id, name));
        published.remove(id);
        unconfirmed.remove(id);
    }

    Optional<PublishedService> find(String name) {
        return Optional.ofNullable(held.get(name));
    }

    boolean hasChanges() {
        return !changed.isEmpty();
    }

    /** Returns whether more has changed than that there are new services without ports, which nobody can connect to. */
    boolean hasUrgentChanges() {
        return urgent;
    }

    /** Returns the names that changed since the last call. */
    List<String> takeChanged() {
        var names = List.copyOf(changed);
        changed.clear();
        urgent = false;
        return names;
    }

    private Optional<String> put(FrameworkId id, ServiceAddresses service) {
        var own = published.computeIfAbsent(id, first -> new HashMap<>());
        var name = service.name();
        var key = new Key(id, name);
        var before = own.put(name, service);
        if (before != null && !before.tenant().equals(service.tenant())) {
            release(key, before);
            before = null;
        }
        int growth = size(service) - (before == null ? 0 : size(before));
        var share = shares.computeIfAbsent(service.tenant(), first -> new Share());
        share.keys.add(key);
        share.bytes += growth;
        bytes += growth;
        Optional.ofNullable(unconfirmed.get(id)).ifPresent(names -> names.remove(name));
        var holder = find(name).map(PublishedService::publisher).orElse(id);
        if (!holder.equals(id)) {
            return Optional.of("framework '%s' holds the name".formatted(holder.value()));
        }
        var entry = new PublishedService(id, service);
        var earlier = held.put(name, entry);
        if (!entry.equals(earlier)) {
            changed.add(name);
            urgent |= earlier != null || !service.ports().isEmpty();
        }
        return Optional.empty();
    }

    /** Removes the newest service of the largest tenant, so that no tenant can crowd out a smaller one. */
    private String evict() {
        var largest = shares.entrySet().stream()
                .max(Comparator.comparingLong(share -> share.getValue().bytes))
                .orElseThrow();
        var newest = largest.getValue().keys.getLast();
        remove(newest.publisher(), newest.name());
        return "Cannot publish service '%s': the cluster's addresses would exceed %d bytes, and role '%s' has the most."
                .formatted(
                        newest.name(),
                        ServiceAddresses.CLUSTER_BYTES_MAX,
                        largest.getKey().value());
    }

    private void release(Key key, ServiceAddresses service) {
        bytes -= size(service);
        shares.computeIfPresent(service.tenant(), (tenant, share) -> {
            share.bytes -= size(service);
            share.keys.remove(key);
            return share.keys.isEmpty() ? null : share;
        });
    }

    /** The earlier addresses must go too, because nothing would ever correct them. */
    private Optional<String> reject(FrameworkId id, ServiceAddresses service, String reason) {
        remove(id, service.name());
        return Optional.of(reason);
    }

    private void remove(FrameworkId id, String name) {
        var own = published.get(id);
        var service = own == null ? null : own.remove(name);
        if (service == null) {
            return;
        }
        release(new Key(id, name), service);
        if (held.remove(name, new PublishedService(id, service))) {
            changed.add(name);
            urgent = true;
            published.forEach((other, services) -> {
                if (services.containsKey(name)) {
                    held.putIfAbsent(name, new PublishedService(other, services.get(name)));
                }
            });
        }
    }

    private static int size(ServiceAddresses service) {
        return ENTRY_BYTES + service.sizeBytes();
    }
}

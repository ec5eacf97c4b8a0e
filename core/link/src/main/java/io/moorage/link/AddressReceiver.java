package io.moorage.link;

import io.moorage.api.discovery.ServiceAddresses;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * An agent's end of {@link ToAgent.Addresses}. A service from an earlier link stays until the leader knows all services of
 * its publisher. One thread at a time.
 */
public final class AddressReceiver {
    private final Map<String, PublishedService> services = new HashMap<>();
    private final Set<String> unconfirmed = new HashSet<>();
    private Consumer<Collection<ServiceAddresses>> onComplete = all -> {};
    private BiConsumer<Collection<ServiceAddresses>, Collection<String>> onChange = (changed, removed) -> {};
    private boolean complete;

    /** Sets the consumers of the first complete list, which may be known already, and of later changes and removals. */
    public void connect(
            Consumer<Collection<ServiceAddresses>> first,
            BiConsumer<Collection<ServiceAddresses>, Collection<String>> later) {
        onComplete = first;
        onChange = later;
        services().ifPresent(first);
    }

    /** Returns all services, or empty until a leader has known those of every publisher. */
    public Optional<List<ServiceAddresses>> services() {
        return complete
                ? Optional.of(services.values().stream()
                        .map(PublishedService::service)
                        .toList())
                : Optional.empty();
    }

    public void receive(ToAgent.Addresses message) {
        if (message.first()) {
            unconfirmed.addAll(services.keySet());
        }
        var changed = new ArrayList<ServiceAddresses>();
        message.changed().forEach(published -> put(published, changed));
        for (var edit : message.edited()) {
            var known = services.get(edit.name());
            if (known != null) {
                put(new PublishedService(known.publisher(), edit.applyTo(known.service())), changed);
            }
        }
        var removed = new ArrayList<>(message.removed());
        message.awaited()
                .ifPresent(awaited -> unconfirmed.stream()
                        .map(services::get)
                        .filter(known -> !awaited.contains(known.publisher()))
                        .forEach(known -> removed.add(known.service().name())));
        for (var name : removed) {
            services.remove(name);
            unconfirmed.remove(name);
        }
        if (!complete) {
            complete = message.awaited().filter(List::isEmpty).isPresent();
            services().ifPresent(onComplete);
        } else if (!changed.isEmpty() || !removed.isEmpty()) {
            onChange.accept(changed, removed);
        }
    }

    private void put(PublishedService published, List<ServiceAddresses> changed) {
        unconfirmed.remove(published.service().name());
        if (!published.equals(services.put(published.service().name(), published))) {
            changed.add(published.service());
        }
    }
}

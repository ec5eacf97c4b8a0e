package io.moorage.link;

import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.link.ToMaster.FollowServices;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * An agent's end of {@link ToAgent.Addresses}. A service from an earlier link stays until the leader knows all services of
 * its publisher. It follows a needed service when it has received a sample of it, so it asks nothing of a master that sends
 * no samples. One thread at a time.
 */
public final class AddressReceiver {
    /** The consumer of services. The first call has all of them, even if there are none. */
    public interface Listener {
        /** Takes a change. {@code partial} names the changed services that are samples. */
        void update(Collection<ServiceAddresses> changed, Collection<String> removed, Set<String> partial);
    }

    private final Map<String, PublishedService> services = new HashMap<>();
    private final Set<String> unconfirmed = new HashSet<>();
    private final Set<String> followed = new HashSet<>();
    private Set<String> needed = Set.of();
    private Listener listener = (changed, removed, partial) -> {};

    /** The last link on which a sample arrived. */
    private Consumer<ToMaster> leader = request -> {};

    private boolean complete;

    /** Sets the listener, and passes it the complete list if that is known already. */
    public void connect(Listener next) {
        listener = next;
        if (complete) {
            report(services.values(), List.of());
        }
    }

    /** Returns all services, or empty until a leader has known those of every publisher. */
    public Optional<List<ServiceAddresses>> services() {
        return complete
                ? Optional.of(services.values().stream()
                        .map(PublishedService::service)
                        .toList())
                : Optional.empty();
    }

    /** Sets the services of which this agent needs all addresses. They need not exist. */
    public void need(Set<String> names) {
        var before = needed;
        needed = Set.copyOf(names);
        request(false, followed.stream().filter(name -> !names.contains(name)).toList());
        request(
                true,
                names.stream()
                        .filter(name -> !before.contains(name) && isPartial(name))
                        .toList());
    }

    /** Applies a message. {@code link} must send a request on the link of this message, and on no later one. */
    public void receive(ToAgent.Addresses message, Consumer<ToMaster> link) {
        if (message.first()) {
            unconfirmed.addAll(services.keySet());
            followed.clear();
        }
        var changed = new ArrayList<PublishedService>();
        var lacking = new ArrayList<String>();
        for (var published : message.changed()) {
            var name = published.service().name();
            if (published.partial()) {
                leader = link;
                if (needed.contains(name)) {
                    lacking.add(name);
                }
            }
            put(published, changed);
        }
        request(true, lacking);
        for (var edit : message.edited()) {
            var known = services.get(edit.name());
            // A sample can overtake the leader's last edits for a service that is no longer needed.
            if (known != null && !known.partial()) {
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
            connect(listener);
        } else if (!changed.isEmpty() || !removed.isEmpty()) {
            report(changed, removed);
        }
    }

    private void put(PublishedService published, List<PublishedService> changed) {
        var name = published.service().name();
        unconfirmed.remove(name);
        if (!keepsAddresses(published) && !published.equals(services.put(name, published))) {
            changed.add(published);
        }
    }

    /** A needed service keeps its addresses until the leader sends new ones. A new definition, such as fewer readers, cannot wait. */
    private boolean keepsAddresses(PublishedService next) {
        var known = services.get(next.service().name());
        return next.partial()
                && needed.contains(next.service().name())
                && known != null
                && !known.partial()
                && ServiceSample.sameDefinition(known, next);
    }

    private boolean isPartial(String name) {
        var known = services.get(name);
        return known != null && known.partial();
    }

    private void request(boolean follow, List<String> unsorted) {
        var names = unsorted.stream().sorted().toList();
        names.forEach(follow ? followed::add : followed::remove);
        for (int from = 0; from < names.size(); from += FollowServices.NAMES_MAX) {
            leader.accept(new FollowServices(
                    follow, names.subList(from, Math.min(names.size(), from + FollowServices.NAMES_MAX))));
        }
    }

    private void report(Collection<PublishedService> changed, List<String> removed) {
        listener.update(
                changed.stream().map(PublishedService::service).toList(),
                removed,
                changed.stream()
                        .filter(PublishedService::partial)
                        .map(sample -> sample.service().name())
                        .collect(Collectors.toSet()));
    }
}

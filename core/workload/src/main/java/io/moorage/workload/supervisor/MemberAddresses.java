package io.moorage.workload.supervisor;

import io.moorage.api.Role;
import io.moorage.api.discovery.ConnectionQueue;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.scheduler.SchedulerCall.PublishAddresses;
import io.moorage.workload.Turn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Publishes the addresses of the members that serve a port, under the names of their workloads. */
final class MemberAddresses {
    private static final Pattern ID = Pattern.compile("/?[a-z0-9][a-z0-9._-]*(/[a-z0-9][a-z0-9._-]*)*");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[(.+)]|([^:]+)):(\\d+)");

    private final Map<String, ServiceAddresses> published = new HashMap<>();
    private final Set<String> changed = new TreeSet<>();
    private boolean listDue;

    static boolean isValidId(String id) {
        return id.length() < ServiceAddresses.NAME_LENGTH_MAX && ID.matcher(id).matches();
    }

    static String name(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }

    /** A task that was launched before its workload had a port has no address. */
    static List<Address> of(List<MemberTask> serving) {
        return serving.stream()
                .map(task -> HOST_AND_PORT.matcher(task.address()))
                .filter(parts -> parts.matches())
                .map(parts -> new Address(
                        parts.group(1) == null ? parts.group(2) : parts.group(1), Integer.parseInt(parts.group(3))))
                .sorted(Address.ORDER)
                .toList();
    }

    static ServiceAddresses of(
            String id, Role role, int port, List<MemberTask> serving, Optional<ConnectionQueue> queue) {
        var plain = new ServiceAddresses.Port("", List.of(port), of(serving));
        return new ServiceAddresses(
                name(id), role, List.of(), List.of(queue.map(plain::withQueue).orElse(plain)));
    }

    void changed(String id) {
        changed.add(id);
    }

    /** The master stores no addresses, so it gets the complete list after each subscription. */
    void subscribed(Collection<String> ids) {
        published.clear();
        changed.addAll(ids);
        listDue = true;
    }

    /** Publishes the turn's changes. Call it after the framework has joined the roles of new workloads. */
    void settle(Turn turn, Function<String, Optional<ServiceAddresses>> current) {
        var services = new ArrayList<ServiceAddresses>();
        var removed = new ArrayList<String>();
        for (var id : changed) {
            var service = current.apply(id);
            if (service.isEmpty() && published.remove(id) != null) {
                removed.add(name(id));
            }
            service.filter(now -> !now.equals(published.put(id, now))).ifPresent(services::add);
        }
        changed.clear();
        if (listDue || !services.isEmpty() || !removed.isEmpty()) {
            turn.call(new PublishAddresses(services, removed, listDue));
        }
        listDue = false;
    }
}

package io.moorage.link;

import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceAddresses.Port;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What an agent has of a service that it does not use: the whole definition, which names and the firewall need, but only a few
 * addresses. Those serve a first connection while no master responds. A sample changes only when one of them leaves, or
 * while it has too few hosts, so most changes of a large service concern only the agents that follow it.
 */
public final class ServiceSample {
    /** The addresses for each port, and for each region if callers prefer their own. */
    public static final int SIZE = 4;

    /** Hosts with neighboring names often share a rack, and are often drained one after the other. */
    private static final Comparator<Address> SCATTERED = Comparator.<Address>comparingInt(
                    address -> Integer.reverse(address.host().hashCode() * 0x9e3779b9))
            .thenComparing(Address.ORDER);

    private ServiceSample() {}

    /** Returns the sample, or the entry itself if it is no larger. It keeps what it can of the previous one. */
    public static PublishedService of(PublishedService whole, Optional<PublishedService> previous) {
        var kept = previous.stream()
                .flatMap(known -> known.service().ports().stream())
                .flatMap(port -> port.addresses().stream())
                .collect(Collectors.toSet());
        var service = whole.service();
        var ports = service.ports().stream().map(port -> sample(port, kept)).toList();
        return ports.equals(service.ports())
                ? whole
                : new PublishedService(whole.publisher(), service.withPorts(ports), true);
    }

    /** Returns whether two entries differ at most in their instances. */
    static boolean sameDefinition(PublishedService one, PublishedService other) {
        return one.publisher().equals(other.publisher())
                && definition(one.service()).equals(definition(other.service()));
    }

    private static ServiceAddresses definition(ServiceAddresses service) {
        return service.withPorts(service.ports().stream()
                .map(port -> port.withAddresses(List.of()).preferringRegions(Map.of()))
                .toList());
    }

    private static Port sample(Port port, Set<Address> kept) {
        if (port.addresses().size() <= SIZE) {
            return port;
        }
        var regions = new HashMap<String, String>();
        port.hostsByRegion().forEach((region, hosts) -> hosts.forEach(host -> regions.put(host, region)));
        var chosen = new HashSet<Address>();
        port.addresses().stream()
                .collect(Collectors.groupingBy(address -> regions.getOrDefault(address.host(), "")))
                .values()
                .forEach(group -> chosen.addAll(choose(group, kept)));
        var addresses = port.addresses().stream().filter(chosen::contains).toList();
        if (addresses.size() == port.addresses().size()) {
            return port;
        }
        var hosts = chosen.stream().map(Address::host).collect(Collectors.toSet());
        var near = new HashMap<>(port.hostsByRegion());
        near.replaceAll((region, own) -> own.stream().filter(hosts::contains).toList());
        return port.withAddresses(addresses).preferringRegions(near);
    }

    /** Takes different hosts first, so that the loss of one leaves addresses that work. */
    private static List<Address> choose(List<Address> all, Set<Address> kept) {
        var candidates = new ArrayList<>(all.stream().filter(kept::contains).toList());
        if (candidates.stream().map(Address::host).distinct().count() < SIZE) {
            // A host that has just lost an instance may be about to lose the others.
            var earlier = kept.stream().map(Address::host).collect(Collectors.toSet());
            all.stream()
                    .filter(one -> !kept.contains(one))
                    .sorted(Comparator.comparing((Address one) -> earlier.contains(one.host()))
                            .thenComparing(SCATTERED))
                    .forEach(candidates::add);
        }
        var hosts = new HashSet<String>();
        var chosen = new LinkedHashSet<Address>();
        for (var address : candidates) {
            if (hosts.add(address.host())) {
                chosen.add(address);
            }
        }
        chosen.addAll(candidates);
        return chosen.stream().limit(SIZE).toList();
    }
}

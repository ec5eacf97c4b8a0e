package io.moorage.link;

import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.discovery.ServiceAddresses.Address;
import io.moorage.api.discovery.ServiceAddresses.Port;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The addresses that joined and left a service, so that a large service is not sent whole for each instance.
 *
 * @param ports one for each port of the service
 */
public record AddressEdit(String name, List<PortEdit> ports) {
    public AddressEdit {
        ports = List.copyOf(ports);
    }

    /** The changes of one port. */
    public record PortEdit(List<Address> added, List<Address> removed) {
        public PortEdit {
            added = List.copyOf(added);
            removed = List.copyOf(removed);
        }
    }

    /** Returns the edit that turns one service into the other, if there is one that is smaller than the result. */
    public static Optional<AddressEdit> between(ServiceAddresses before, ServiceAddresses after) {
        if (before.ports().size() != after.ports().size()) {
            return Optional.empty();
        }
        var ports = new ArrayList<PortEdit>();
        for (int i = 0; i < after.ports().size(); i++) {
            var old = before.ports().get(i).addresses();
            var current = after.ports().get(i).addresses();
            ports.add(new PortEdit(without(current, old), without(old, current)));
        }
        return Optional.of(new AddressEdit(after.name(), ports))
                .filter(edit -> edit.sizeBytes() < after.sizeBytes()
                        && edit.applyTo(before).equals(after));
    }

    public ServiceAddresses applyTo(ServiceAddresses service) {
        var edited = new ArrayList<Port>();
        for (int i = 0; i < ports.size(); i++) {
            var port = service.ports().get(i);
            var addresses =
                    new ArrayList<>(without(port.addresses(), ports.get(i).removed()));
            addresses.addAll(ports.get(i).added());
            addresses.sort(Address.ORDER);
            edited.add(port.withAddresses(addresses));
        }
        return service.withPorts(edited);
    }

    /** Returns an upper estimate of the encoded size. */
    public int sizeBytes() {
        int bytes = 32 + name.length();
        for (var port : ports) {
            bytes += 32 + sizeBytes(port.added()) + sizeBytes(port.removed());
        }
        return bytes;
    }

    private static int sizeBytes(List<Address> addresses) {
        return addresses.stream().mapToInt(one -> 20 + one.host().length()).sum();
    }

    private static List<Address> without(List<Address> addresses, List<Address> others) {
        var excluded = new HashSet<>(others);
        return addresses.stream().filter(one -> !excluded.contains(one)).toList();
    }
}

package io.moorage.service.engine;

import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.Networking;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Gives each port without a service port one of its own; an app keeps those that it had. */
final class ServicePorts {
    static final int FIRST = 10_000;
    static final int LAST = 20_000;

    private ServicePorts() {}

    /** Returns empty if all ports are taken. The search for a free one starts at {@code from}. */
    static Optional<AppDefinition> assign(
            AppDefinition wanted, Optional<AppDefinition> before, IntPredicate usedByOthers, int from) {
        var networking = wanted.networking();
        if (!networking.servicePorts().contains(0)) {
            return Optional.of(wanted);
        }
        var own = new HashSet<>(networking.servicePorts());
        var taken = usedByOthers.or(own::contains);
        var ports = new ArrayList<Networking.Port>();
        for (int i = 0; i < networking.ports().size(); i++) {
            var port = networking.ports().get(i);
            if (port.servicePort() == 0) {
                int number = kept(before, i, taken).orElseGet(() -> free(taken, from));
                if (number == 0) {
                    return Optional.empty();
                }
                own.add(number);
                port = port.withServicePort(number);
            }
            ports.add(port);
        }
        return Optional.of(wanted.withNetworking(networking.withPorts(ports)));
    }

    private static Optional<Integer> kept(Optional<AppDefinition> before, int index, IntPredicate taken) {
        return before.map(app -> app.networking().servicePorts())
                .filter(ports -> index < ports.size())
                .map(ports -> ports.get(index))
                .filter(port -> !taken.test(port));
    }

    private static int free(IntPredicate taken, int from) {
        for (int port = from; port <= LAST; port++) {
            if (!taken.test(port)) {
                return port;
            }
        }
        return 0;
    }
}

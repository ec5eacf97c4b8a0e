package io.moorage.service.engine;

import io.moorage.framework.model.Refusal;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppLimits;
import io.moorage.service.model.Networking;
import io.moorage.service.model.Refusals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/** Assigns service ports to the apps of one change. An app keeps the ports that it had. */
public final class ServicePorts {
    public static final int FIRST = AppLimits.SERVICE_PORT_FIRST;
    public static final int LAST = AppLimits.SERVICE_PORT_LAST;

    private final ServiceState state;
    private final Set<Integer> added = new HashSet<>();
    private int cursor = FIRST;

    ServicePorts(ServiceState state) {
        this.state = state;
    }

    static Refusal exhausted() {
        return Refusals.invalidObject(
                "/portDefinitions",
                "All service ports from %d to %d are in use. Specify a port explicitly.".formatted(FIRST, LAST));
    }

    /** Marks the ports of an app of this change as used. */
    void add(AppDefinition app) {
        added.addAll(app.networking().servicePorts());
    }

    /** Returns empty if all ports are used. Takes the ports of apps that are being removed only if no others are free. */
    Optional<AppDefinition> assign(AppDefinition given, Optional<AppDefinition> before) {
        var ownPorts = before.map(app -> app.networking().servicePorts()).orElse(List.of());
        IntPredicate used =
                port -> added.contains(port) || state.servicePortUses(port) > Collections.frequency(ownPorts, port);
        int from = ownPorts.isEmpty() ? firstFree() : FIRST;
        return assign(given, before, used.or(port -> state.isKeptForUndo(port, given.id())), from)
                .or(() -> assign(given, before, used, from));
    }

    /** Continues the previous search, so that a request with many apps scans the used ports once. */
    private int firstFree() {
        while (added.contains(cursor) || state.servicePortUses(cursor) > 0) {
            cursor++;
        }
        return cursor;
    }

    private static Optional<AppDefinition> assign(
            AppDefinition wanted, Optional<AppDefinition> before, IntPredicate usedByOthers, int from) {
        var networking = wanted.networking();
        if (!networking.servicePorts().contains(0)) {
            return Optional.of(wanted);
        }
        var own = new HashSet<>(networking.servicePorts());
        var taken = usedByOthers.or(own::contains);
        boolean permanent = wanted.behavior().permanentServicePorts();
        var ports = new ArrayList<Networking.Port>();
        for (int i = 0; i < networking.ports().size(); i++) {
            var port = networking.ports().get(i);
            if (port.servicePort() == 0) {
                var kept = kept(before, i, taken).filter(old -> permanent || (old >= FIRST && old <= LAST));
                if (kept.isPresent() || permanent || needsNumber(port)) {
                    int number = kept.orElseGet(() -> free(taken, from));
                    if (number == 0) {
                        return Optional.empty();
                    }
                    own.add(number);
                    port = port.withServicePort(number);
                }
            }
            ports.add(port);
        }
        return Optional.of(wanted.withNetworking(networking.withPorts(ports)));
    }

    /** A private port that has its own number needs no other. */
    private static boolean needsNumber(Networking.Port port) {
        return port.exposure().published().isPresent() || port.exposure().number() + port.containerPort() == 0;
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

package io.moorage.service.model;

import io.moorage.api.tenancy.ImageUser;
import io.moorage.workload.spec.NetworkSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The extra host port of a bridged container without TCP ports. The forwarder finds a container's undeclared ports through one
 * of its host ports, so it needs at least one. It follows the declared ports, and is in no variable.
 */
public final class EntryPort {
    /** The firewall replaces this port. Without the firewall, the host port must lead to nothing of value. */
    private static final int DISCARD = 9;

    private static final Networking.Port PORT =
            new Networking.Port(DISCARD, 0, 0, "tcp", Optional.empty(), Collections.emptySortedMap());

    private EntryPort() {}

    /** Returns whether the app's name leads to undeclared ports, on agents that can provide that. */
    public static boolean hasOtherPorts(AppDefinition app) {
        return app.networking().mode() == NetworkSpec.Mode.BRIDGE
                && (app.spec().user().flatMap(ImageUser::parse).isPresent()
                        || (app.behavior().undeclaredPorts()
                                && app.tasks().stream()
                                        .allMatch(task -> task.spec().image().isPresent())));
    }

    public static boolean isNeeded(AppDefinition app) {
        return hasOtherPorts(app)
                && app.networking().ports().stream()
                        .noneMatch(port -> port.protocol().contains("tcp"));
    }

    /** Returns all ports that an instance is launched with. */
    public static Networking addTo(AppDefinition app) {
        var declared = app.networking();
        return isNeeded(app)
                ? declared.withPorts(Stream.concat(declared.ports().stream(), Stream.of(PORT))
                        .toList())
                : declared;
    }

    /** Returns the entry port among the host ports of an instance that was launched with this definition. */
    public static Optional<Integer> find(AppDefinition app, List<Integer> hostPorts) {
        return hostPorts.size() > app.networking().ports().size() && isNeeded(app)
                ? Optional.of(hostPorts.getLast())
                : Optional.empty();
    }

    /** Returns an instance's host ports without its entry port. */
    public static List<Integer> declared(AppDefinition app, List<Integer> hostPorts) {
        return find(app, hostPorts).isPresent() ? hostPorts.subList(0, hostPorts.size() - 1) : hostPorts;
    }
}

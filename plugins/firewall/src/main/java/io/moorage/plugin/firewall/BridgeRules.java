package io.moorage.plugin.firewall;

import static io.moorage.plugin.firewall.Ruleset.SYN;

import io.moorage.api.isolation.PortFilter;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The host's rules for the bridge of confined containers. They protect a container before it has {@link ContainerRules}. */
final class BridgeRules {
    static final String BRIDGE = '"' + PortFilter.TENANT_BRIDGE + '"';

    private BridgeRules() {}

    /** Passes each rule with its chain. They must precede the {@link ServiceRules}. */
    static void write(Collection<Ruleset.Task> tasks, long lowestPort, BiConsumer<String, String> rules) {
        // Without a tag, a starting container would pass as a program at its host's address, which may be an ingress.
        rules.accept(
                "arriving",
                "%s iifname %s tcp ackseq 0 tcp dport >= %d tcp ackseq set %d"
                        .formatted(SYN, BRIDGE, lowestPort, ServiceRules.DOWNLOAD));

        rules.accept("leaving", "ct state established,related accept");
        rules.accept("leaving", "oifname %s goto to_container".formatted(BRIDGE));
        // A translated connection was checked at its host port, as was one that Docker relays as root.
        rules.accept("to_container", "ct status dnat accept");
        rules.accept("to_container", "tcp flags & (syn | ack) != syn accept");
        rules.accept("to_container", "tcp ackseq %d accept".formatted(ServiceRules.AGENT));
        rules.accept("to_container", "meta l4proto udp meta skuid 0 accept");
        rules.accept("to_container", ContainerRules.NEIGHBORS);
        rules.accept("to_container", "drop");

        // Docker's relay would lose the tag, and connect to the wrong port.
        rules.accept("input", "%s tcp ackseq %s drop".formatted(SYN, ServiceRules.PORT_TAGS));

        var closed = Ruleset.union(tasks.stream()
                        .filter(task -> task.confined() && task.access().isPresent())
                        .map(Ruleset.Task::ports))
                .ports();
        if (closed.count() > 0) {
            // A datagram has no room for a tag, so its sender is unknown.
            var rule = "udp dport %s ct direction original fib daddr type local drop".formatted(Ruleset.set(closed));
            Stream.of("arriving", "local").forEach(chain -> rules.accept(chain, rule));
        }
    }
}

package io.moorage.discovery.traefik;

import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.moorage.discovery.proxy.QueueRelay;
import io.moorage.discovery.traefik.RouteTable.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Sends Traefik's traffic for services that follow their requests through the relay. Their instances then come and go
 * without a change of Traefik's configuration. So does TCP to an instance on loopback, because only the relay marks its
 * connections, and a master would take Traefik's for those of its owner.
 */
final class RelayedRoutes {
    private RelayedRoutes() {}

    static RouteTable of(RouteTable table, List<Service> services, QueueRelay relay) throws IOException {
        var scales = new HashMap<String, Scale>();
        services.forEach(service -> scales.put(service.id(), service.scale()));
        var relayed = new HashMap<QueueRelay.Name, QueueRelay.Target>();
        for (var target : table.targets()) {
            var scale = scales.getOrDefault(target.app(), Scale.NONE);
            for (boolean http : List.of(true, false)) {
                var name = name(target, http);
                if ((http ? target.servesHttp() : target.servesTcp())
                        && (scale.followsRequests() || (!http && isTcpToLoopback(target)) || relay.serves(name))) {
                    relayed.put(name, new QueueRelay.Target(scale, target.port()));
                }
            }
        }
        var ports = relay.update(relayed);
        var targets = new ArrayList<Target>();
        for (var target : table.targets()) {
            boolean follows = scales.getOrDefault(target.app(), Scale.NONE).followsRequests();
            if (!follows && !(isTcpToLoopback(target) && ports.containsKey(name(target, false)))) {
                targets.add(target);
                continue;
            }
            if (target.servesHttp()) {
                targets.add(new Target(
                        target.app(),
                        follows ? through(target, true, ports) : target.port(),
                        target.routes(),
                        target.servesTcp() ? 0 : target.servicePort()));
            }
            if (target.servesTcp()) {
                targets.add(new Target(target.app(), through(target, false, ports), List.of(), target.servicePort()));
            }
        }
        return new RouteTable(targets, table.tls());
    }

    private static boolean isTcpToLoopback(Target target) {
        return target.servesTcp()
                && target.port().backends().stream().anyMatch(backend -> mayBeLoopback(backend.host()));
    }

    /** A name that does not resolve now may do so for Traefik. Java caches the result. */
    private static boolean mayBeLoopback(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .anyMatch(address -> address.isLoopbackAddress() || address.isAnyLocalAddress());
        } catch (UnknownHostException unknown) {
            return true;
        }
    }

    private static QueueRelay.Name name(Target target, boolean http) {
        return new QueueRelay.Name(target.app(), target.port().index(), http);
    }

    private static Service.Port through(Target target, boolean http, Map<QueueRelay.Name, Integer> ports) {
        var host = InetAddress.getLoopbackAddress().getHostAddress();
        int number = ports.getOrDefault(name(target, http), 0);
        return target.port().beforeRelay(new Service.Backend("relay-" + number, host, number));
    }
}

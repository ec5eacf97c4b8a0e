package io.moorage.discovery.dns;

import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.protocol.api.DiscoveryApi;
import io.moorage.protocol.api.DiscoveryApi.DiscoveredAgent;
import io.moorage.protocol.api.DiscoveryApi.Discovery;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The zone as of the last successful polls. One thread polls; any thread may read. */
final class ZoneSource {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneSource.class);
    /** The master builds the cluster's addresses from all tasks, so they are fetched less often than services. */
    private static final int POLLS_PER_CLUSTER_FETCH = 10;

    private final MasterApi masters;
    private final Catalog catalog;
    private Optional<Discovery> cluster = Optional.empty();
    private int polls;
    private boolean outdated;
    private volatile Optional<Zone> zone = Optional.empty();

    ZoneSource(MasterApi masters) {
        this.masters = masters;
        catalog = new Catalog(masters, "");
    }

    Optional<Zone> zone() {
        return zone;
    }

    void poll() throws IOException {
        outdated |= catalog.poll("");
        if (polls++ % POLLS_PER_CLUSTER_FETCH == 0 || cluster.isEmpty()) {
            var fetched = Catalog.read(masters.send("GET", DiscoveryApi.GET_DISCOVERY.url()), Discovery.class);
            var next = Optional.of(
                    cluster.map(earlier -> complete(fetched, earlier)).orElse(fetched));
            outdated |= !next.equals(cluster);
            cluster = next;
        }
        if (outdated) {
            zone = cluster.map(addresses -> new Zone(addresses, catalog.services(), ZoneSource::resolve));
            outdated = false;
        }
    }

    /** Adds the earlier entries of agents that may still reregister. */
    private static Discovery complete(Discovery fetched, Discovery earlier) {
        if (fetched.complete()) {
            return fetched;
        }
        var back = fetched.agents().stream().map(DiscoveredAgent::id).collect(Collectors.toSet());
        var agents = earlier.agents().stream().filter(agent -> !back.contains(agent.id()));
        var tasks = earlier.tasks().stream().filter(task -> !back.contains(task.agentId()));
        return new Discovery(
                fetched.leader(),
                fetched.masters(),
                false,
                Stream.concat(fetched.agents().stream(), agents).toList(),
                Stream.concat(fetched.tasks().stream(), tasks).toList());
    }

    private static List<String> resolve(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException e) {
            LOG.warn("Cannot resolve master '{}'; DNS omits its address.", host);
            return List.of();
        }
    }
}

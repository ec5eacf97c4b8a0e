package io.moorage.discovery.dns;

import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.ClusterAddresses;
import io.moorage.discovery.catalog.MasterApi;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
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
    private Optional<ClusterAddresses> cluster = Optional.empty();
    private int polls;
    private boolean outdated;
    private volatile Optional<Zone> zone = Optional.empty();

    ZoneSource(MasterApi masters) {
        this.masters = masters;
        catalog = new Catalog(masters);
    }

    Optional<Zone> zone() {
        return zone;
    }

    void poll() throws IOException {
        outdated |= catalog.poll("");
        if (polls++ % POLLS_PER_CLUSTER_FETCH == 0 || cluster.isEmpty()) {
            var fetched = ClusterAddresses.fetch(masters);
            var next = Optional.of(cluster.map(fetched::completedFrom).orElse(fetched));
            outdated |= !next.equals(cluster);
            cluster = next;
        }
        if (outdated) {
            zone = cluster.map(addresses -> new Zone(addresses, catalog.services(), ZoneSource::resolve));
            outdated = false;
        }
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

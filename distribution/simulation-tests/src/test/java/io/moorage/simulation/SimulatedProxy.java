package io.moorage.simulation;

import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;

/** A proxy that reports 20 requests a second for each instance of the service {@code web}. */
final class SimulatedProxy {
    private static final String ROUTES = "/v2";
    private static final int REQUESTS = 20;

    private final SimulatedCluster cluster;
    private final Map<String, Integer> errorPercents;
    private Instant due = Instant.MIN;
    private long sequence;

    /** @param errorPercents the share of the requests that fail, by command */
    SimulatedProxy(SimulatedCluster cluster, Map<String, Integer> errorPercents) {
        this.cluster = cluster;
        this.errorPercents = errorPercents;
    }

    void step() {
        if (cluster.now().isBefore(due)) {
            return;
        }
        due = cluster.now().plusSeconds(1);
        cluster.put(ROUTES + "/discovery/proxies/p", "{\"httpPort\": 80}");
        var catalog = cluster.get(ROUTES + "/discovery?proxy=p&busy=").json();
        cluster.get(ROUTES + "/discovery?proxy=p&busy=&cursor="
                + catalog.path("cursor").asText());
        var samples = new ArrayList<String>();
        for (var backend : cluster.get(ROUTES + "/discovery/apps/web").json().at("/ports/0/backends")) {
            var release = backend.path("release").asText();
            var command = cluster.get(ROUTES + "/apps/web/versions/" + release)
                    .json()
                    .path("cmd")
                    .asText();
            samples.add("{'id': '/web', 'release': '%s', 'requests': %d, 'errors': %d}"
                    .formatted(release, REQUESTS, REQUESTS * errorPercents.getOrDefault(command, 0) / 100));
        }
        cluster.put(
                ROUTES + "/discovery/proxies/p/load",
                "{'services': [], 'traffic': [{'sequence': %d, 'samples': %s}]}"
                        .formatted(++sequence, samples)
                        .replace('\'', '"'));
    }
}

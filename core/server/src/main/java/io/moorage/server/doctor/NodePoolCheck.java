package io.moorage.server.doctor;

import io.moorage.cli.client.MasterClient;
import io.moorage.protocol.api.ListApi;
import java.util.List;

/** Names the node pools that have a problem. They are warnings, so that the exit code of an existing cluster stays the same. */
final class NodePoolCheck {
    private NodePoolCheck() {}

    /** Tenants see no pools. */
    static List<String> warnings(MasterClient master) {
        return master.get(ListApi.PAGE_WORKLOADS.url() + "?kind=pool&limit=100")
                .json()
                .path("items")
                .valueStream()
                .filter(pool -> List.of("failed", "unhealthy")
                        .contains(pool.path("status").asText()))
                .map(pool -> "'%1$s' has a problem. %2$s See 'moor describe pool:%1$s'."
                        .formatted(
                                pool.path("id").asText(), pool.path("message").asText()))
                .toList();
    }
}

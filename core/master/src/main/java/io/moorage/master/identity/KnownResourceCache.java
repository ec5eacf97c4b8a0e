package io.moorage.master.identity;

import io.moorage.api.tenancy.KnownResources;
import io.moorage.engine.command.resources.ResourceNames;
import io.moorage.engine.state.ClusterState;
import java.util.List;
import java.util.stream.IntStream;

/** The resources that definitions may request, gathered again only when agents or declarations have changed. Thread-safe. */
final class KnownResourceCache {
    private List<Object> sources = List.of();
    private KnownResources known = new KnownResources(List.of(), List.of());

    @SuppressWarnings("ReferenceEquality") // the parts of a state are immutable, and comparing them would cost as much
    synchronized KnownResources of(ClusterState state) {
        var cluster = state.decided().clusterResources();
        List<Object> current =
                List.of(state.decided().agents(), state.live().awaited(), cluster.totals(), cluster.brought());
        if (sources.isEmpty() || IntStream.range(0, current.size()).anyMatch(i -> current.get(i) != sources.get(i))) {
            known = ResourceNames.known(state);
            sources = current;
        }
        return known;
    }
}

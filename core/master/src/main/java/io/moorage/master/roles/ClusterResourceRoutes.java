package io.moorage.master.roles;

import io.moorage.api.AgentId;
import io.moorage.api.Value.Scalar;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.ClusterResourceApi;
import java.util.Optional;
import java.util.TreeMap;

/** Serves the cluster resources. */
final class ClusterResourceRoutes {
    private ClusterResourceRoutes() {}

    static void mount(Routes routes) {
        routes.read(ClusterResourceApi.LIST_CLUSTER_RESOURCES, call -> list(call.state()));
        routes.command(
                ClusterResourceApi.SET_CLUSTER_RESOURCE,
                (call, ticket) -> new Command.SetClusterResource(
                        ticket,
                        call.parameter("name"),
                        Optional.of(Scalar.of(call.body().total()))));
        routes.command(
                ClusterResourceApi.REMOVE_CLUSTER_RESOURCE,
                (call, ticket) -> new Command.SetClusterResource(ticket, call.parameter("name"), Optional.empty()));
    }

    private static ClusterResourceApi.ClusterResourceList list(ClusterState state) {
        return new ClusterResourceApi.ClusterResourceList(state.decided().clusterResources().totals().keySet().stream()
                .map(name -> describe(state, name))
                .toList());
    }

    private static ClusterResourceApi.ClusterResource describe(ClusterState state, String name) {
        var declared = state.decided().clusterResources();
        var byAgent = new TreeMap<String, Double>();
        declared.held().forEach((id, held) -> byAgent.put(id.value(), held.units(name)));
        byAgent.values().removeIf(amount -> amount == 0);
        var disconnected = byAgent.keySet().stream()
                .filter(id -> state.agent(new AgentId(id))
                        .filter(LiveAgent::connected)
                        .isEmpty())
                .toList();
        return new ClusterResourceApi.ClusterResource(
                name, declared.total().units(name), declared.inUse().units(name), byAgent, disconnected);
    }
}

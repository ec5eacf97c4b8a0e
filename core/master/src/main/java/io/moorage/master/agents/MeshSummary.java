package io.moorage.master.agents;

import io.moorage.api.AgentId;
import io.moorage.api.mesh.MeshPeer;
import io.moorage.api.mesh.MeshRange;
import io.moorage.api.mesh.MeshStatus;
import io.moorage.engine.state.AdmittedAgent;
import io.moorage.engine.state.ClusterState;
import io.moorage.engine.state.LiveAgent;
import io.moorage.protocol.api.MeshApi;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the mesh for operators. A path to a disconnected agent is no problem of the mesh. */
final class MeshSummary {
    private static final int NAMED_MAX = 3;

    private final List<AdmittedAgent> agents;
    private final Map<String, AdmittedAgent> connectedByAddress = new HashMap<>();
    private final ClusterState state;
    private final Function<AgentId, Optional<MeshStatus>> statuses;
    private final boolean hasRelay;

    MeshSummary(ClusterState state, Function<AgentId, Optional<MeshStatus>> statuses) {
        this.state = state;
        this.statuses = statuses;
        agents = state.decided().agents().values().stream()
                .sorted(Comparator.comparingInt(AdmittedAgent::slot))
                .toList();
        agents.stream()
                .filter(this::isConnected)
                .forEach(agent -> agent.mesh().ifPresent(peer -> connectedByAddress.put(peer.address(), agent)));
        hasRelay = connectedByAddress.values().stream()
                .anyMatch(agent -> peer(agent).relay() > 0);
    }

    MeshApi.Mesh describe(Optional<MeshRange> range, Optional<String> agentId) {
        var chosen = agents.stream()
                .filter(agent -> agentId.stream().allMatch(agent.id().value()::equals))
                .toList();
        boolean exists = range.isPresent() || !connectedByAddress.isEmpty();
        return new MeshApi.Mesh(
                range.map(MeshRange::toString),
                chosen.stream()
                        .filter(agent -> agent.mesh().isPresent())
                        .map(this::member)
                        .toList(),
                chosen.stream()
                        .filter(agent -> exists && agent.mesh().isEmpty() && isConnected(agent))
                        .map(AdmittedAgent::hostname)
                        .toList());
    }

    private MeshApi.MeshMember member(AdmittedAgent agent) {
        var peer = peer(agent);
        var status = statuses.apply(agent.id());
        return new MeshApi.MeshMember(
                agent.id().value(),
                agent.hostname(),
                peer.address(),
                peer.publicKey(),
                isConnected(agent),
                peer.relay() > 0,
                status.map(known -> known.kernel() ? "kernel" : "wireguard-go"),
                status.map(MeshStatus::direct).orElse(0),
                status.map(MeshStatus::relayed).orElse(0),
                status.map(this::problems).orElse(List.of()));
    }

    private List<String> problems(MeshStatus status) {
        var problems = new ArrayList<String>();
        var relays = connected(status.blocked())
                .filter(agent -> peer(agent).relay() > 0)
                .toList();
        var others = connected(status.blocked())
                .filter(agent -> peer(agent).relay() == 0)
                .toList();
        var narrow = connected(status.losingLargePackets()).toList();
        if (!relays.isEmpty()) {
            problems.add(
                    "Cannot reach the relay %s. Open UDP port %d to it. Behind NAT, also forward that port and set mesh.endpoint there."
                            .formatted(names(relays), peer(relays.getFirst()).port()));
        }
        if (!others.isEmpty()) {
            problems.add("Cannot reach %s. Open UDP port %d between the hosts, or %s."
                    .formatted(
                            names(others),
                            peer(others.getFirst()).port(),
                            hasRelay
                                    ? "from both to a relay"
                                    : "set mesh.relay=true on an agent that all hosts can reach"));
        }
        if (!narrow.isEmpty()) {
            problems.add(
                    "The MTU of %d is too large for the path to %s: only small packets arrive. Lower mesh.mtu on both agents."
                            .formatted(status.mtu(), names(narrow)));
        }
        return problems;
    }

    private Stream<AdmittedAgent> connected(List<String> addresses) {
        return addresses.stream().flatMap(address -> Stream.ofNullable(connectedByAddress.get(address)));
    }

    private boolean isConnected(AdmittedAgent agent) {
        return state.live().agent(agent).filter(LiveAgent::connected).isPresent();
    }

    private static MeshPeer peer(AdmittedAgent member) {
        return member.mesh().orElseThrow();
    }

    private static String names(List<AdmittedAgent> some) {
        return some.stream()
                        .limit(NAMED_MAX)
                        .map(agent -> "'" + agent.hostname() + "'")
                        .collect(Collectors.joining(", "))
                + (some.size() > NAMED_MAX ? " and %d more".formatted(some.size() - NAMED_MAX) : "");
    }
}

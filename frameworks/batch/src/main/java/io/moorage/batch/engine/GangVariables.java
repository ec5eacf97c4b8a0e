package io.moorage.batch.engine;

import io.moorage.workload.gang.Assignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The variables with which the members of a gang find each other. A definition's own variables override them. */
final class GangVariables {
    private GangVariables() {}

    /** A member's last port is the one for its peers, and the others are the job's {@code ports}. */
    static Map<String, String> of(Assignment member, List<Assignment> gang) {
        var peers = member.ports().size() == 1
                ? gang
                : gang.stream().map(GangVariables::withPeerPort).toList();
        var variables = new HashMap<>(member.variables(peers));
        if (member.ports().size() > 1) {
            variables.put("PORT", member.ports().getFirst().toString());
        }
        var first = peers.getFirst();
        var port = first.ports().getFirst().toString();
        var rank = Integer.toString(member.rank());
        var size = Integer.toString(gang.size());
        // For torch.distributed, where each member is one process with its own devices.
        variables.putAll(Map.of(
                "MASTER_ADDR",
                first.ip(),
                "MASTER_PORT",
                port,
                "RANK",
                rank,
                "WORLD_SIZE",
                size,
                "LOCAL_RANK",
                "0",
                "NODE_RANK",
                rank));
        // The defaults of torchrun's flags.
        variables.putAll(Map.of(
                "PET_MASTER_ADDR", first.ip(), "PET_MASTER_PORT", port, "PET_NODE_RANK", rank, "PET_NNODES", size));
        return variables;
    }

    private static Assignment withPeerPort(Assignment member) {
        return new Assignment(
                member.member(),
                member.rank(),
                member.agentId(),
                member.host(),
                member.ip(),
                List.of(member.ports().getLast()),
                member.location());
    }
}

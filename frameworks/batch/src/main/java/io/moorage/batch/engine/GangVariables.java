package io.moorage.batch.engine;

import io.moorage.batch.model.JobDefinition;
import io.moorage.workload.gang.Assignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The variables with which the members of a gang find each other. A definition's own variables override them. */
record GangVariables(JobDefinition job) {
    /** A member's last port is the one for its peers, and the others are the job's {@code ports}. */
    Map<String, String> of(Assignment member, List<Assignment> gang) {
        var peers = member.ports().size() == 1
                ? gang
                : gang.stream().map(GangVariables::withPeerPort).toList();
        var variables = new HashMap<>(member.variables(peers));
        if (member.ports().size() > 1) {
            variables.put("PORT", member.ports().getFirst().toString());
        }
        if (job.options().hasTorchVariables()) {
            addTorch(variables, member, peers);
        }
        return variables;
    }

    private void addTorch(Map<String, String> variables, Assignment member, List<Assignment> peers) {
        var first = peers.getFirst();
        var port = first.ports().getFirst().toString();
        var rank = Integer.toString(member.rank());
        var size = Integer.toString(peers.size());
        // For torch.distributed, where each member is one process with its own devices.
        variables.putAll(Map.of(
                "MASTER_ADDR", first.ip(), "MASTER_PORT", port, "RANK", rank, "WORLD_SIZE", size, "NODE_RANK", rank));
        // The defaults of torchrun's flags.
        variables.putAll(Map.of(
                "PET_MASTER_ADDR", first.ip(), "PET_MASTER_PORT", port, "PET_NODE_RANK", rank, "PET_NNODES", size));
        int gpus = job.spec().sizes().gpus();
        if (gpus > 1) {
            // Launchers start one process for each GPU. Lightning would take LOCAL_RANK as a sign that this has been
            // done.
            variables.put("PET_NPROC_PER_NODE", Integer.toString(gpus));
        } else {
            variables.put("LOCAL_RANK", "0");
        }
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

package io.moorage.cli.workload.deployments;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.SingleTask;
import io.moorage.cli.workload.kind.Workload;

/** Reads the versions that the master keeps of a workload of any kind. */
record Versions(MasterClient master, Workload workload) {
    JsonNode list() {
        return read("history", "versions");
    }

    JsonNode diff(String from, String to) {
        return read("diff", "diff&from=%s&to=%s".formatted(MasterClient.query(from), MasterClient.query(to)));
    }

    private JsonNode read(String command, String view) {
        if (workload instanceof SingleTask) {
            throw workload.unsupported(command);
        }
        return KindClient.named(master, workload.kind())
                .view(workload.id(), view)
                .orFail(
                        workload.cannot(command),
                        "Inspect it with 'moor describe %s:%s'.".formatted(workload.kind(), workload.id()))
                .json();
    }
}

package io.moorage.cli.client;

import io.moorage.api.scheduler.ClusterDefaults;

/** Reads the {@link ClusterDefaults} from a master of any release. */
public final class MasterDefaults {
    private MasterDefaults() {}

    public static ClusterDefaults read(MasterClient master) {
        var answer = master.get("/moorage/v1/allocator");
        if (!answer.notFound()) {
            answer.orFail("Cannot read the cluster's defaults.", "Fix the error above and retry.");
        }
        var status = answer.json();
        return ClusterDefaults.of(
                status.path("clusterDefaults").asText(), status.path("defaults").asText());
    }
}

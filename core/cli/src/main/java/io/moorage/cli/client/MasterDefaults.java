package io.moorage.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.ClusterDefaults;

/** Reads the {@link ClusterDefaults} from a master of any release. */
public final class MasterDefaults {
    private MasterDefaults() {}

    public static ClusterDefaults read(MasterClient master) {
        var status = status(master);
        return ClusterDefaults.of(
                status.path("clusterDefaults").asText(), status.path("defaults").asText());
    }

    /** Returns whether the master is of release 0.5 or later, whatever its defaults. */
    public static boolean hasRelease05(MasterClient master) {
        return status(master).has("clusterDefaults");
    }

    private static JsonNode status(MasterClient master) {
        var answer = master.get("/moorage/v1/allocator");
        if (!answer.notFound()) {
            answer.orFail("Cannot read the cluster's defaults.", "Fix the error above and retry.");
        }
        return answer.json();
    }
}

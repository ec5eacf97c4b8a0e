package io.moorage.replay.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Starts the definitions that replays submit. Their agents run no command. */
public final class Workloads {
    private Workloads() {}

    public static ObjectNode begin(String kind, String id) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("moorage", 1)
                .put("kind", kind)
                .put("id", id);
    }

    public static ObjectNode job(String id) {
        return task("job", id);
    }

    /** Returns a service whose deployments end as soon as its instances run, and never fail, however long they wait. */
    public static ObjectNode service(String id) {
        var json = task("service", id);
        json.putObject("update")
                .put("warmup", "0s")
                .put("healthyFor", "0s")
                .put("failures", 0)
                .put("timeout", "never")
                .put("rollback", false);
        return json;
    }

    private static ObjectNode task(String kind, String id) {
        return begin(kind, id).put("command", "replay").put("stopTimeout", "3s");
    }
}

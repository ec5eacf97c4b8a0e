package io.moorage.benchmarks.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cli.client.Json;

/** The batch jobs that benchmarks submit. */
public final class Jobs {
    /** Takes a definition with PUT. */
    public static final String SUBMIT = "/moorage/v1/workloads/batch";

    private Jobs() {}

    /** Returns a job whose tasks have one CPU and 128 MiB. */
    public static ObjectNode of(String id, String command) {
        return Json.object()
                .put("moorage", 1)
                .put("kind", "job")
                .put("id", id)
                .put("command", command)
                .put("cpus", 1)
                .put("mem", "128MiB")
                .put("stopTimeout", "3s");
    }
}

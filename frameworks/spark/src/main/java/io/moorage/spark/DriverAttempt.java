package io.moorage.spark;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * One run of a cluster-mode driver. Its framework has the label {@code JOB/NUMBER}.
 *
 * <p>The framework of a driver that crashed stays until its failover timeout. If the driver's host is cut off or powered
 * off, so do its executors. The next attempt therefore tears that framework down.
 */
record DriverAttempt(String job, int number) {
    static final String LABEL = "moorage.spark.driver";
    /** A batch job's file template for the label. */
    static final String TEMPLATE = "{{MOORAGE_JOB}}/{{MOORAGE_TRY}}";

    private static final String OPERATOR_API = "/api/v1";

    static DriverAttempt parse(String label) {
        int slash = label.indexOf('/');
        return new DriverAttempt(label.substring(0, slash), Integer.parseInt(label.substring(slash + 1)));
    }

    /** Tears down the job's frameworks up to this attempt, except for the caller's own, and returns their IDs. */
    List<String> tearDownEarlier(MasterApi master, String role, String ownId) throws IOException {
        var frameworks = master.send("POST", OPERATOR_API, "{\"type\": \"GET_FRAMEWORKS\"}");
        var earlier = earlier(frameworks, role, ownId);
        for (var id : earlier) {
            var call = JsonNodeFactory.instance.objectNode().put("type", "TEARDOWN");
            call.putObject("teardown").putObject("framework_id").put("value", id);
            try {
                master.send("POST", OPERATOR_API, call.toString());
            } catch (MasterApi.Rejection e) {
                // The master responds with 400 if the framework has left meanwhile.
                if (e.status != 400) {
                    throw e;
                }
            }
        }
        return earlier;
    }

    /** A preempted driver runs again with the same number. A stale driver must not remove its successor. */
    List<String> earlier(JsonNode frameworks, String role, String ownId) {
        var ids = new ArrayList<String>();
        for (var framework : frameworks.at("/get_frameworks/frameworks")) {
            var info = framework.path("framework_info");
            var id = info.at("/id/value").asText();
            for (var label : info.at("/labels/labels")) {
                var value = label.path("value").asText();
                if (label.path("key").asText().equals(LABEL)
                        && value.matches("[^/]+/\\d{1,9}")
                        && parse(value).job.equals(job)
                        && parse(value).number <= number
                        && info.at("/roles/0").asText().equals(role)
                        && !id.equals(ownId)) {
                    ids.add(id);
                }
            }
        }
        return ids;
    }
}

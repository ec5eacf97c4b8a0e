package io.moorage.cli.migration.cutover;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.migration.plan.ServiceSpec;
import java.util.List;

/**
 * The instances of a service in one cluster.
 *
 * @param present the number of instances in any state
 * @param healthy for each healthy instance, {@code HOST:PORT} by port index
 */
record Instances(int wanted, int present, boolean unreachable, List<List<String>> healthy) {
    /** Marathon 1.3 leaves out a task's state, and lists no results before the first check. */
    static Instances ofApp(JsonNode app) {
        var tasks = Json.elements(app.path("tasks"));
        var healthy = tasks.stream()
                .filter(task -> task.path("state").asText("TASK_RUNNING").equals("TASK_RUNNING"))
                .filter(task -> task.hasNonNull("startedAt"))
                .filter(task -> task.path("healthCheckResults").isEmpty()
                        ? app.path("healthChecks").isEmpty()
                        : task.path("healthCheckResults")
                                .valueStream()
                                .allMatch(one -> one.path("alive").asBoolean()))
                .map(task -> endpoints(task.path("host"), Json.elements(task.path("ports"))))
                .toList();
        return new Instances(new ServiceSpec(app).instances(), tasks.size(), anyUnreachable(tasks, "state"), healthy);
    }

    static Instances ofPod(JsonNode status) {
        var instances = Json.elements(status.path("instances"));
        var healthy = instances.stream()
                .filter(instance -> instance.path("status").asText().equals("STABLE"))
                .map(instance -> endpoints(instance.path("agentHostname"), instance.findValues("allocatedHostPort")))
                .toList();
        var containers = instances.stream()
                .flatMap(instance -> instance.path("containers").valueStream())
                .toList();
        return new Instances(
                new ServiceSpec(status.path("spec")).instances(),
                instances.size(),
                anyUnreachable(containers, "status"),
                healthy);
    }

    private static boolean anyUnreachable(List<JsonNode> tasks, String field) {
        return tasks.stream().anyMatch(task -> task.path(field).asText().matches("TASK_(UNREACHABLE|LOST|UNKNOWN)"));
    }

    private static List<String> endpoints(JsonNode host, List<JsonNode> ports) {
        return ports.stream().map(port -> host.asText() + ":" + port.asInt()).toList();
    }
}

package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Workloads that use the stored features of the second release. The requests are in {@code features.json}. Each task
 * appends a line to the file {@code starts} when it starts.
 */
record FeatureWorkloads(ProcessCluster cluster, Path home) {
    static final List<String> STARTS = List.of(
            "licensed hunter2 seat-1",
            "db 1",
            "pod a",
            "pod b",
            "canary 1",
            "canary 2",
            "build",
            "test built",
            "engine 1");

    private static final String ENGINE = "/moorage/v1/workloads/engine/files";
    private static final List<String> VIEWS = List.of(
            "/v2/apps",
            "/v2/pods",
            "/v2/groups",
            "/v2/deployments",
            "/v2/history/canary",
            "/scheduler/jobs",
            "/moorage/v1/batch/ci/results",
            "/moorage/v1/secrets",
            "/moorage/v1/priorities",
            ENGINE,
            ENGINE + "?view=definition");

    /** Installs the release's own zip of the plugin {@code licenses}, with one seat. */
    void installAgentPlugin(Path release) throws IOException {
        var plugins = Files.createDirectories(home.resolve("agent/agent-plugins"));
        Files.copy(release.resolve("plugins/agent/licenses.zip"), plugins.resolve("licenses.zip"));
        Files.writeString(plugins.resolve("licenses.properties"), "file=" + home.resolve("seats"));
        Files.writeString(home.resolve("seats"), "seat-1");
    }

    void start() throws IOException, InterruptedException {
        for (var step : Trees.resource("features.json")) {
            var body = step.required("body").toString().replace("$STARTS", home + "/starts");
            cluster.send(step.required("method").asText(), step.required("path").asText(), body);
            if (step.has("await")) {
                ProcessCluster.AWAIT.untilAsserted(
                        "no deployment is left",
                        () -> assertThat(cluster.get("/v2/deployments")).isEmpty());
            }
        }
        ProcessCluster.AWAIT.untilAsserted("all workloads have started", () -> {
            assertThat(starts()).containsExactlyInAnyOrderElementsOf(STARTS);
            assertThat(cluster.get("/v2/deployments?embed=moorage.progress").toString())
                    .contains("awaiting-promotion");
        });
    }

    /** Stores what release 0.3 added: a stored workflow, a node pool, rules and a kept volume. Leaves no task. */
    void storeFeaturesOfThirdRelease() throws IOException, InterruptedException {
        cluster.send("PUT", "/moorage/v1/batch/_stored/report", """
                {"id": "report", "parameters": [{"name": "DAY"}], "steps": [{"name": "load", "command": "true"}]}""");
        cluster.send("POST", "/moorage/v1/workloads/pool", """
                {"id": "burst", "provider": "local", "max": 0, "types": [{"name": "small", "pricePerHour": 0, "resources": {"cpus": 1, "mem": 512}}]}""");
        cluster.send("POST", "/moorage/v1/rules", """
                {"launchPolicy": "{\\"roles\\": {\\"guests\\": {\\"proxy_hosts\\": [\\"guests.test\\"]}}}"}""");
        cluster.send("POST", "/v2/apps", """
                {"id": "removed", "role": "shop", "cmd": "exec sleep 3600", "cpus": 0.05, "mem": 16,
                 "container": {"volumes": [{"containerPath": "data", "mode": "RW", "persistent": {"size": 8}}]}}""");
        ProcessCluster.AWAIT.untilAsserted(
                "the app runs",
                () -> assertThat(cluster.get("/v2/apps/removed")
                                .at("/app/tasksRunning")
                                .asInt())
                        .isOne());
        cluster.send("DELETE", "/v2/apps/removed?force=true", "");
        ProcessCluster.AWAIT.untilAsserted(
                "the app has stopped",
                () -> assertThat(cluster.get("/v2/deployments").toString()).doesNotContain("/removed"));
    }

    List<String> starts() throws IOException {
        return Files.readAllLines(home.resolve("starts"));
    }

    /** What the API shows of the workloads. */
    JsonNode views() throws IOException, InterruptedException {
        ObjectNode views = Trees.JSON.createObjectNode();
        for (var path : VIEWS) {
            views.set(path, cluster.get(path));
        }
        // The previous release reports it in the older syntax. The other view has it in the format.
        views.withObjectProperty(ENGINE).remove("definition");
        return views;
    }
}

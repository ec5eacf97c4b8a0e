package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Upgrades one service continuously, and checks that the instances of two others are replaced only with cause. */
final class SoakServices implements SoakActivity {
    /** The service port of the service that is being upgraded. */
    static final int PORT = 10081;

    private static final String CHECKED = """
            "instances": 2, "cpus": 0.1, "mem": 32,
            "healthChecks": [{"protocol": "MESOS_HTTP", "intervalSeconds": 5, "timeoutSeconds": 4, "delaySeconds": 0}]""";
    private static final String SERVER = "echo served >index.html; exec busybox httpd -f -p $MOORAGE_HOST_IP:$PORT0";

    private final ClusterApi api;
    private List<JsonNode> steadyTasks = List.of();
    private int replaced;
    private int submitted;
    private int acknowledged;
    private volatile int completed;

    SoakServices(ClusterApi api) {
        this.api = api;
    }

    @Override
    public void start() {
        api.create("/v2/apps", """
                {"id": "process", "cmd": "%s", %s}""".formatted(SERVER, CHECKED));
        api.create("/v2/apps", """
                {"id": "container", "networks": [{"mode": "container/bridge"}], %s,
                 "container": {"type": "DOCKER", "docker": {"image": "%s"}, "portMappings": [{"containerPort": 8080}]}}
                """.formatted(CHECKED, MultiHostCluster.IMAGE));
        api.create("/v2/apps", """
                {"id": "rolling", "cmd": "%s", "env": {"VERSION": "0"}, %s,
                 "portDefinitions": [{"port": %d}], "labels": {"HAPROXY_0_MODE": "http", "HAPROXY_0_ENABLED": "true"}}
                """.formatted(SERVER, CHECKED, PORT));
        api.awaitHealthy("rolling", 2);
        steadyTasks = steadyTasks();
    }

    @Override
    public void step() {
        var app = api.read("/v2/apps/rolling").path("app");
        assertThat(app.at("/env/VERSION").asInt()).as("the stored version").isGreaterThanOrEqualTo(acknowledged);
        if (!app.path("deployments").isEmpty()) {
            return;
        }
        completed = app.at("/env/VERSION").asInt();
        submitted++;
        if (api.write("PUT", "/v2/apps/rolling", "{\"env\": {\"VERSION\": \"%d\"}}".formatted(submitted))) {
            acknowledged = submitted;
        }
    }

    @Override
    public Duration pace() {
        return Duration.ofSeconds(5);
    }

    @Override
    public void verify(SoakFault.Damage damage) {
        int before = completed;
        FaultCluster.await("an upgrade completes", () -> completed > before);

        var current = steadyTasks();
        var ids = current.stream().map(task -> task.path("id")).toList();
        var gone = steadyTasks.stream()
                .filter(task -> !ids.contains(task.path("id")))
                .toList();
        var damaged = damage.hosts().stream().map(TestHost::name).toList();
        assertThat(gone)
                .as("tasks that were replaced without cause")
                .allMatch(task -> damaged.contains(task.path("host").asText()));
        replaced += gone.size();
        steadyTasks = current;
    }

    private List<JsonNode> steadyTasks() {
        var tasks = new ArrayList<>(api.awaitHealthy("process", 2));
        tasks.addAll(api.awaitHealthy("container", 2));
        return tasks;
    }

    @Override
    public String summary() {
        return "%d rolling upgrades, %d instances replaced with cause".formatted(completed, replaced);
    }
}

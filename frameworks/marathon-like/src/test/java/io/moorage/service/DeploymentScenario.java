package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.TaskId;
import io.moorage.testkit.SchedulerHost;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/** A simulated cluster with one agent, and shorthands for tests of deployments. */
abstract class DeploymentScenario {
    final SchedulerHost host = new SchedulerHost(new ServiceSchedulerFactory(), 1);

    @BeforeEach
    void addAgent() {
        host.addAgent("a1", 64, 100_000, Map.of());
    }

    JsonNode send(String method, String path, String body, int status) {
        var response = host.request(method, path, body);
        assertThat(response.status()).as(response.body().toUtf8()).isEqualTo(status);
        return SchedulerHost.json(response);
    }

    /** Returns the tasks that run a command and have not been killed. */
    List<TaskId> tasks(String command) {
        return host.live().stream()
                .filter(task ->
                        !task.killWanted() && task.info().command().value().equals(command))
                .map(task -> task.info().taskId())
                .toList();
    }

    JsonNode progress() {
        return host.get("/v2/deployments?embed=moorage.progress").at("/0/moorage.progress");
    }

    void control(String command, int status) {
        send("POST", "/v2/deployments/%s/%s".formatted(progress().get("id").asText(), command), "", status);
    }
}

package io.moorage.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.HealthCheck;
import io.moorage.testkit.cluster.RunningTask;
import io.moorage.testkit.cluster.SimulatedCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sidecars in the format {@code moorage: 1}, with the agent's real engine. */
class SidecarRestartTest {
    private static final String ROUTE = "/moorage/v1/workloads/service";
    private static final String POD = """
        {"moorage": 1, "kind": "service", "id": "p", "containers": {
          "web": {"command": "serve"}, "log": {"kind": "sidecar", "command": "%s"%s}}}""";

    private final SimulatedCluster cluster = SimulatedCluster.hosting(new ServiceSchedulerFactory(), 1);

    @BeforeEach
    void createPod() {
        cluster.addAgent("a");
        cluster.settle();
        var answer = cluster.put(ROUTE, POD.formatted("ship", ""));
        assertThat(answer.status()).as(answer.body()).isEqualTo(201);
        cluster.advance(Duration.ofMinutes(1));
    }

    @Test
    void shouldRestartASidecarWithoutItsPodOrAMaster() {
        var web = task("serve").orElseThrow();
        cluster.killMaster();
        cluster.exit(task("ship").orElseThrow(), 3);
        web.agent().kill();
        web.agent().start();
        cluster.advance(Duration.ofSeconds(20));
        assertThat(task("ship")).isPresent();

        cluster.startMaster();
        cluster.advance(Duration.ofMinutes(1));
        cluster.restartMaster();
        cluster.advance(Duration.ofMinutes(1));

        assertThat(task("serve")).contains(web);
        assertThat(cluster.get("/v2/pods/p::status").body())
                .contains("\"restartCount\":1")
                .doesNotContain("DEGRADED");
        assertThat(cluster.get("/moorage/v1/workloads/pod/p")
                        .json()
                        .at("/notes/0")
                        .asText())
                .endsWith("Sidecar 'log' has restarted (restarts: 1). Last exit: Command exited with status 3.");
    }

    @Test
    void shouldShowAPodAsDegradedAndRemoveItWhileItsSidecarBacksOff() {
        crash("ship", 70);
        assertThat(cluster.get("/v2/pods/p::status").json().path("status").asText())
                .isEqualTo("DEGRADED");

        cluster.delete("/v2/pods/p");
        cluster.advance(Duration.ofSeconds(30));

        assertThat(cluster.tasks()).isEmpty();
        assertThat(cluster.get("/v2/deployments").json()).isEmpty();
    }

    @Test
    void shouldKeepTheOldInstanceIfTheNewSidecarKeepsCrashing() {
        var old = task("ship").orElseThrow();

        assertThat(cluster.put(ROUTE, POD.formatted("broken", "")).status()).isEqualTo(200);
        crash("broken", 900);

        assertThat(cluster.tasks()).contains(old).hasSize(2);
        assertThat(cluster.get(ROUTE + "/p?view=definition").body()).doesNotContain("broken");
    }

    @Test
    void shouldLeaveTheFailuresOfASidecarsHealthCheckToItsAgent() {
        cluster.put(ROUTE, POD.formatted("checked", ", \"health\": {\"command\": \"true\", \"failures\": 2}"));
        cluster.advance(Duration.ofSeconds(20));

        assertThat(task("checked").orElseThrow().info().healthChecks())
                .extracting(HealthCheck::maxConsecutiveFailures)
                .containsExactly(2);
    }

    @Test
    void shouldRunASidecarThatStartsFirstBesideTheInitContainersAndKeepIt() {
        var answer = cluster.put(ROUTE, """
            {"moorage": 1, "kind": "service", "id": "q", "containers": {
              "app": {"command": "app"}, "migrate": {"kind": "init", "command": "migrate"},
              "proxy": {"kind": "sidecar", "start": "first", "command": "proxy"}}}""");
        assertThat(answer.status()).as(answer.body()).isEqualTo(201);
        cluster.advance(Duration.ofSeconds(20));
        var proxy = task("proxy").orElseThrow();
        assertThat(task("app")).isEmpty();

        cluster.restartMaster();
        cluster.exit(task("migrate").orElseThrow(), 0);
        cluster.advance(Duration.ofMinutes(1));

        assertThat(task("app")).isPresent();
        assertThat(task("proxy")).contains(proxy);
        assertThat(cluster.get("/v2/deployments").json()).isEmpty();
        assertThat(cluster.get(ROUTE + "/q?view=definition").body()).contains("\"start\":\"first\"");
    }

    private void crash(String command, int seconds) {
        for (int i = 0; i < seconds; i++) {
            task(command).ifPresent(task -> cluster.exit(task, 1));
            cluster.advance(Duration.ofSeconds(1));
        }
    }

    private Optional<RunningTask> task(String command) {
        return cluster.tasks().stream()
                .filter(task -> task.command().equals(command))
                .findFirst();
    }
}

package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.DIG;
import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Health checks, DNS and a failover on a {@link MultiHostCluster}, with a team's confined token. */
@Tag("gate")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MultiHostTest {
    private static MultiHostCluster cluster;
    private static TestHost team;
    private static ClusterApi api;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.start();
        team = cluster.team();
        api = new ClusterApi(cluster);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    void shouldPassEveryKindOfHealthCheckOnBothAgents() {
        var checks = """
                "instances": 2, "cpus": 0.1, "mem": 32, "constraints": [["hostname", "UNIQUE"]],
                "healthChecks": [{"protocol": "HTTP", "intervalSeconds": 2, "timeoutSeconds": 1, "delaySeconds": 0},
                  {"protocol": "TCP", "intervalSeconds": 2, "timeoutSeconds": 1, "delaySeconds": 0},
                  {"protocol": "MESOS_HTTP", "intervalSeconds": 2, "timeoutSeconds": 1, "delaySeconds": 0}]""";
        api.create("/v2/apps", """
                {"id": "shop/bridged", "visibleTo": ["*"], "networks": [{"mode": "container/bridge"}], %s,
                 "container": {"type": "DOCKER", "docker": {"image": "%s"}, "portMappings": [{"containerPort": 8080}]}}
                """.formatted(checks, MultiHostCluster.IMAGE));
        api.create("/v2/apps", """
                {"id": "shop/bound", "visibleTo": ["*"],
                 "cmd": "touch index.html; exec busybox httpd -f -p $MOORAGE_HOST_IP:$PORT0", %s}
                """.formatted(checks));

        for (var app : List.of("bridged", "bound")) {
            assertThat(api.awaitHealthy("shop/" + app, 2))
                    .map(task -> task.path("host").asText())
                    .containsExactlyInAnyOrder("node1", "node2");
            team.await(
                    DIG + app + "-shop.marathon.mesos",
                    cluster.agents().stream().map(TestHost::address).toArray(String[]::new));
            api.remove("/v2/apps/shop/" + app);
        }
    }

    /** Runs last, because it leaves two masters. */
    @Test
    @Order(Integer.MAX_VALUE)
    void shouldFollowTheMastersAfterTheFirstIsLost() throws Exception {
        // given: the saved token and the proxy were set up with the first master's address only
        cluster.server(cluster.masters().getFirst()).killHard();
        var leader = MultiHostCluster.endpoint(api.leader());

        // when
        Files.writeString(cluster.operator().home().resolve("late.json"), """
                {"id": "late", "cmd": "echo after failover >index.html; exec busybox httpd -f -p $PORT0",
                 "cpus": 0.1, "mem": 32, "portDefinitions": [{"port": 10099}]}""");
        cluster.operator().output("moor run late.json --timeout 200 --master https://" + leader);

        // then
        team.await("curl -sS %s:10099".formatted(GATEWAY), "after failover");
        assertThat(cluster.operator().output("moor ps")).contains("late");
        assertThat(api.send(api.leader(), "GET", "/v2/apps/late", "").status()).isEqualTo(404);
        cluster.assertCleanLogs();
    }
}

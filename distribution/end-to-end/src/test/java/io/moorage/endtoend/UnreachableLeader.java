package io.moorage.endtoend;

import static io.moorage.endtoend.FaultNetwork.AGENTS;
import static io.moorage.endtoend.FaultNetwork.MASTERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.Json;
import io.moorage.testing.Await;
import io.moorage.testing.Fault;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** A leader keeps its majority, but first the standbys and then the agents cannot connect to it. Then the proxy is killed. */
final class UnreachableLeader {
    private static final int SERVICE_PORT = 10099;

    private final HttpClient http = HttpClient.newHttpClient();
    private final FaultNetwork network;
    private final FaultCluster cluster;
    private final FaultClient client;

    /** The cluster needs two agents and the short agent timeout. */
    UnreachableLeader(FaultNetwork network, FaultCluster cluster, FaultClient client) {
        this.network = network;
        this.cluster = cluster;
        this.client = client;
    }

    void run() throws Exception {
        var proxy = cluster.startProxy();
        startService();
        blockStandbys();
        blockAgents();
        kill(proxy);
        proxy.stop();
    }

    private void startService() {
        var server = Path.of(System.getProperty("java.home"), "bin", "jwebserver");
        client.create(client.leader(MASTERS), "/v2/apps", Json.read("""
                    {"id": "web", "cmd": "exec '%s' -b $MOORAGE_HOST_IP -p $PORT0 -o none", "cpus": 1, "mem": 512,
                     "instances": 2, "constraints": [["hostname", "UNIQUE"]], "portDefinitions": [{"port": %d}],
                     "healthChecks": [{"protocol": "MESOS_HTTP", "intervalSeconds": 2, "delaySeconds": 0}]}
                    """.formatted(server, SERVICE_PORT)));
        awaitHealthyTasks(0);
        awaitProxy();
        client.awaitWholeGrid();
    }

    private void blockStandbys() throws Exception {
        int leader = client.leader(MASTERS);
        long term = client.term(leader);
        var standbys = FaultNetwork.others(leader);
        awaitReadiness(standbys, 200);

        network.dropConnections(standbys, leader);
        Fault.LEADER_UNREACHABLE_FOR_STANDBYS.record();

        awaitReadiness(standbys, 503);
        assertThat(client.send(leader, "PUT", "/moorage/v1/weights/web", "{\"weight\": 2}")
                        .ok())
                .as("the leader still has its majority")
                .isTrue();
        for (int standby : standbys) {
            assertThat(readiness(standby)).isEqualTo(503);
        }
        network.heal();
        awaitReadiness(standbys, 200);
        assertThat(client.term(leader)).as("the term").isEqualTo(term);
    }

    private void awaitReadiness(List<Integer> masters, int status) {
        for (int master : masters) {
            Await.until("master %d responds with %d".formatted(master, status), () -> readiness(master) == status);
        }
    }

    private int readiness(int master) {
        return client.send(master, "GET", "/moorage/v1/ready", "").status();
    }

    private void blockAgents() throws Exception {
        int leader = client.leader(MASTERS);
        var tasks = awaitHealthyTasks(leader);

        network.drop(AGENTS, List.of(leader));
        Fault.LEADER_UNREACHABLE_FOR_AGENTS.record();

        // A leader that stayed would have removed the agents by then.
        requestThroughProxyUntil(
                Instant.now().plus(FaultCluster.SHORT_AGENT_TIMEOUT).plusSeconds(15));
        int successor = client.leader(MASTERS);
        assertThat(successor).isNotEqualTo(leader);
        assertThat(cluster.master(leader).output()).contains("has lost 2 of 2 agents");
        assertThat(client.get(successor, "/moorage/v1/agents").orElseThrow().findValuesAsText("connected"))
                .containsExactly("true", "true");
        network.heal();
        requestThroughProxyUntil(Instant.now().plusSeconds(5));
        assertThat(awaitHealthyTasks(successor)).containsExactlyInAnyOrderElementsOf(tasks);
    }

    private void kill(MoorProcess proxy) throws IOException {
        var tasks = awaitHealthyTasks(0);

        proxy.killHard();
        Fault.PROXY_KILLED.record();
        proxy.startAgain();

        awaitProxy();
        assertThat(awaitHealthyTasks(0)).containsExactlyInAnyOrderElementsOf(tasks);
    }

    private void awaitProxy() {
        Outages.AWAIT_LONG.retryingOn(IOException.class).until("the proxy serves", () -> proxyStatus() == 200);
    }

    private void requestThroughProxyUntil(Instant end) {
        Await.atMost(Outages.LONG_TIMEOUT).until("the time has passed", () -> {
            assertThat(proxyStatus()).as("the proxy's status").isEqualTo(200);
            return Instant.now().isAfter(end);
        });
    }

    private int proxyStatus() throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://%s:%d/".formatted(CabledHosts.MASTER, SERVICE_PORT)))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Await.TIMEOUT);
        return http.send(request.build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private List<String> awaitHealthyTasks(int master) {
        var app = Outages.AWAIT_LONG.untilPresent(
                "both instances are healthy",
                () -> client.get(master, "/v2/apps/web")
                        .filter(json -> json.at("/app/tasksHealthy").asInt() == 2));
        return app.at("/app/tasks").findValuesAsText("id");
    }
}

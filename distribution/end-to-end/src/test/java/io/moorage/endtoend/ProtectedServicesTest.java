package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The launch policy's {@code protect_services} on a {@link MultiHostCluster}. The team's services run on node1, and each
 * test continues from the previous one.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("postgres")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProtectedServicesTest {
    /** The address of each ingress that listens on service ports. Every test tries all of them. */
    private static final Map<String, String> INGRESSES = Map.of("proxy", GATEWAY);

    private static final String PROTECTION =
            ", 'protect_services': {'ingress_roles': ['edge'], 'ingress_addresses': ['%s']}".formatted(GATEWAY);
    private static final String CHECK = "'intervalSeconds': 2, 'timeoutSeconds': 5, 'delaySeconds': 0";
    private static final List<String> CLIENTS =
            List.of("process-node1", "process-node2", "container-node1", "container-node2");

    /** A relay accepts every connection, so only a response counts. PostgreSQL's is the N to a request for TLS. */
    private static final String PROBE = """
            db() { { printf '\\0\\0\\0\\10\\4\\322\\26\\57'; busybox sleep 3; } | busybox timeout 3 busybox nc $1 $2 | busybox grep -q N; }
            web() { busybox timeout 3 busybox wget -q -O /dev/null http://$1:$2/; }
            """;

    /** The host and port of each way to a service, by a name such as {@code db-address}. */
    private static final Map<String, String> TARGETS = new TreeMap<>();

    private static MultiHostCluster cluster;
    private static ClusterApi api;
    private static TestHost blue;
    private static TestHost node1;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.configure("--resources 'cpus:4;mem:4096;disk:8192' --no-firewall", "");
        cluster.start();
        api = new ClusterApi(cluster);
        blue = cluster.tenant("blue");
        node1 = cluster.agents().getFirst();
        node1.output("moor plugin install firewall");
        create(cluster.team(), "db", "node1", """
                'mem': 256, 'cmd': 'PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -1):$PATH; initdb -N -U postgres data && echo host all all all trust >>data/pg_hba.conf && exec postgres -D data -h $MOORAGE_HOST_IP -p $PORT0 -c unix_socket_directories=',
                'portDefinitions': [{'port': 0}], 'healthChecks': [{'protocol': 'MESOS_TCP', %s}]""".formatted(CHECK));
        create(cluster.team(), "box", "node1", """
                'mem': 32, 'labels': {'HAPROXY_1_VHOST': 'box.localhost'}, %s, 'healthChecks': [{'protocol': 'MESOS_HTTP', %s}]
                """.formatted(
                        bridge("{'containerPort': 8080}, {'containerPort': 8080}"), CHECK));
        send(cluster.team(), "POST", "pods", """
                {'id': '/pod', 'scheduling': {'placement': {'constraints': [{'fieldName': 'hostname', 'operator': 'IS', 'value': 'node1'}]}},
                 'containers': [{'name': 'web', 'resources': {'cpus': 0.1, 'mem': 32}, 'endpoints': [{'name': 'http', 'hostPort': 0}],
                   'exec': {'command': {'shell': 'touch index.html; exec busybox httpd -f -p $ENDPOINT_HTTP'}},
                   'healthCheck': {'http': {'endpoint': 'http'}, %s}}]}""".formatted(CHECK));
        addTargets("db", "db", 0);
        addTargets("box", "box", 0);
        addTargets("published", "box", 1);
        addTargets("pod", "pod", 0);
        var container =
                node1.output("docker inspect -f '{{.NetworkSettings.Networks.bridge.IPAddress}}' $(docker ps -q)");
        TARGETS.put("private", container.strip() + " 8080");
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.stop();
    }

    @Test
    @Order(1)
    void shouldLeavePortsOpenWithoutTheSetting() {
        createClient(blue, "blue-process-node1");

        awaitReach(blue, "blue-process-node1", target -> !target.endsWith("-name"));
    }

    @Test
    @Order(2)
    void shouldPlaceNoTenantOnAnAgentThatCannotEnforceIt() {
        applyPolicy(PROTECTION);
        createClient(blue, "blue-process-node2");

        blue.await("moor explain blue-process-node2", "has no working firewall plugin");
        assertThat(cluster.operator().run("moor doctor").output())
                .contains("node2 cannot enforce")
                .doesNotContainPattern("node1.* cannot enforce");

        cluster.agents().getLast().output("moor plugin install firewall");
        awaitRunning(blue, "blue-process-node2");
        assertThat(cluster.operator().run("moor doctor").output()).doesNotContain("cannot enforce");
    }

    @Test
    @Order(3)
    void shouldAdmitTheOwnTenantButNoOther() {
        CLIENTS.forEach(client -> createClient(cluster.team(), "shop-" + client));
        CLIENTS.subList(2, 4).forEach(client -> createClient(blue, "blue-" + client));

        for (var client : CLIENTS) {
            awaitReach(cluster.team(), "shop-" + client, target -> isPublic(target) || isDirect(target));
            awaitReach(blue, "blue-" + client, ProtectedServicesTest::isPublic);
        }
    }

    @Test
    @Order(4)
    void shouldAdmitAnIngressOnlyToPublishedPorts() throws Exception {
        var admin = cluster.tenant("*");
        createClient(admin, "edge-process-node2");

        awaitReach(admin, "edge-process-node2", target -> isPublic(target) || target.equals("published-address"));
        assertThat(blue.with("BODY", "{\"id\": \"fake\", \"role\": \"edge\", \"cmd\": \"true\"}")
                        .run("echo \"$BODY\" > fake.json; moor run fake.json")
                        .output())
                .contains("cannot use role 'edge'");
    }

    @Test
    @Order(5)
    void shouldNotLendTheAgentsRightsToAnotherTenant() {
        var port = TARGETS.get("pod-address").split(" ", -1)[1];
        create(blue, "checker", "node1", """
                'mem': 32, 'cmd': 'sleep 600', 'healthChecks': [{'protocol': 'MESOS_HTTP', 'port': %s, 'gracePeriodSeconds': 0, %s}]
                """.formatted(port, CHECK));
        create(
                blue,
                "fetcher",
                "node1",
                "'mem': 32, 'cmd': 'sleep 600', 'uris': ['http://%s/index.html']"
                        .formatted(TARGETS.get("private").replace(' ', ':')));

        blue.await(curl("GET", "apps/checker"), "Connect timed out");
        blue.await(curl("GET", "apps/fetcher"), "private address");
        List.of("checker", "fetcher").forEach(app -> send(blue, "DELETE", "apps/" + app + "?force=true", ""));
    }

    @Test
    @Order(6)
    void shouldKeepChecksAndPortForwardingAcrossARestartOfTheAgent() throws Exception {
        cluster.restart(node1);

        awaitReach(cluster.team(), "shop-container-node1", target -> isPublic(target) || isDirect(target));
        awaitReach(blue, "blue-process-node1", ProtectedServicesTest::isPublic);
        var forward = cluster.team().start("forward", "moor port-forward db 15432:PORT0");
        try {
            cluster.team().await("psql -h 127.0.0.1 -p 15432 -U postgres -Atc 'select 6 * 7 || $$!$$'", "42!");
        } finally {
            forward.killHard();
        }
        List.of("db", "box").forEach(app -> api.awaitHealthy(app, 1));
    }

    @Test
    @Order(7)
    void shouldFollowVisibleToWithoutARestart() {
        var before = api.awaitHealthy("db", 1).getFirst().path("id");

        send(cluster.team(), "PUT", "apps/db", "{'visibleTo': ['blue']}");
        for (var client : CLIENTS) {
            awaitReach(blue, "blue-" + client, target -> isPublic(target) || target.matches("db-(name|address)"));
        }
        send(cluster.team(), "PUT", "apps/db", "{'visibleTo': '*'}");
        awaitReach(blue, "blue-container-node2", target -> isPublic(target) || target.startsWith("db-"));
        send(cluster.team(), "PUT", "apps/db", "{'visibleTo': []}");
        awaitReach(blue, "blue-container-node2", ProtectedServicesTest::isPublic);

        assertThat(api.awaitHealthy("db", 1).getFirst().path("id")).isEqualTo(before);
    }

    @Test
    @Order(8)
    void shouldOpenThePortsWhenTheSettingIsRemoved() {
        applyPolicy(", 'protect_services': false");

        awaitReach(blue, "blue-process-node1", target -> !target.endsWith("-name"));
        cluster.assertCleanLogs();
    }

    private static boolean isDirect(String target) {
        return target.matches(".*-(name|address)");
    }

    private static boolean isPublic(String target) {
        return target.startsWith("published-") && !isDirect(target);
    }

    private static void addTargets(String name, String app, int index) {
        JsonNode port = api.await(
                        "/v2/discovery/apps/" + app,
                        "a healthy instance",
                        found -> !found.at("/ports/0/backends").isEmpty())
                .at("/ports/" + index);
        var servicePort = port.path("servicePort").asText();
        TARGETS.put(name + "-name", app + ".moorage " + servicePort);
        TARGETS.put(name + "-address", node1.address() + " " + port.at("/backends/0/port"));
        INGRESSES.forEach((ingress, address) -> TARGETS.put(name + "-" + ingress, address + " " + servicePort));
    }

    /** Waits until exactly the expected targets respond to a task. */
    private static void awaitReach(TestHost owner, String client, Predicate<String> expected) {
        awaitRunning(owner, client);
        // On node2, the private address is that of another container.
        var script = TARGETS.entrySet().stream()
                .filter(target -> client.endsWith("node1") || !target.getKey().equals("private"))
                .map(target -> "%s %s 2>/dev/null && echo reached %s &"
                        .formatted(
                                target.getKey().startsWith("db-") ? "db" : "web", target.getValue(), target.getKey()))
                .collect(Collectors.joining("\n", PROBE, "\nwait; echo reached nothing else"));
        var wanted = TARGETS.keySet().stream().filter(expected).toList();
        var shell = owner.with("SCRIPT", script);
        Outages.AWAIT_LONG.until(
                "%s reaches only %s".formatted(client, wanted),
                () -> shell.run("moor exec %s -- /bin/busybox sh -c \"$SCRIPT\"".formatted(client))
                        .output(),
                output -> output.contains("nothing else")
                        && TARGETS.keySet().stream()
                                .filter(target -> output.contains("reached " + target))
                                .toList()
                                .equals(wanted));
    }

    private static void awaitRunning(TestHost owner, String app) {
        owner.await(curl("GET", "apps/" + app), "\"tasksRunning\":1");
    }

    /** The ID is ROLE-RUNTIME-HOST. */
    private static void createClient(TestHost owner, String id) {
        var parts = id.split("-", -1);
        var program = parts[1].equals("container")
                ? bridge("")
                : "'cmd': 'sleep 3600', 'env': {'MOORAGE_SERVICE_NAMES': 'true'}";
        create(owner, id, parts[2], "'role': '%s', 'mem': 64, %s".formatted(parts[0], program));
    }

    private static String bridge(String mappings) {
        return "'networks': [{'mode': 'container/bridge'}], 'container': {'type': 'DOCKER', 'docker': {'image': '%s'}, 'portMappings': [%s]}"
                .formatted(MultiHostCluster.IMAGE, mappings);
    }

    private static void create(TestHost owner, String id, String host, String fields) {
        send(
                owner,
                "POST",
                "apps",
                "{'id': '%s', 'cpus': 0.1, 'constraints': [['hostname', 'IS', '%s']], %s}".formatted(id, host, fields));
    }

    /** The body is JSON with single quotes. */
    private static void send(TestHost owner, String method, String path, String body) {
        owner.with("BODY", body.replace('\'', '"')).output(curl(method, path) + " --data \"$BODY\"");
    }

    private static String curl(String method, String path) {
        return "curl -sS --fail-with-body -X %s -H \"Authorization: Bearer $MOOR_TOKEN\" -H 'Content-Type: application/json' \"$MOOR_MASTER/v2/%s\""
                .formatted(method, path);
    }

    private static void applyPolicy(String more) {
        var policy = "{'roles': {'shop': {'proxy_hosts': ['*.localhost']}}, 'id_prefixes': {'shop': ['db']}%s}"
                .formatted(more);
        cluster.operator()
                .with("POLICY", policy.replace('\'', '"'))
                .output("echo \"$POLICY\" > policy.json; moor rules apply --launch-policy policy.json");
    }
}

package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Await;
import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Ten models share room for three on a {@link MultiHostCluster}, behind the proxy, Traefik and their names. */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("traefik")
class SleepingModelsTest {
    @SuppressWarnings("InlineFormatString") // A definition is easier to read on its own.
    private static final String MODEL = """
            moorage: 1
            kind: service
            id: shop/m%1$d
            command: exec python3 server.py
            workdir: ../code
            env: {VERSION: one}
            models: {weights: "hf://shop/m%1$d"}
            mem: 1800MiB
            port: 8080
            health: /healthz
            routes: [m%1$d.localhost]
            proxy: {certificate: models-tls}
            scale: {min: 0, max: 2, concurrency: 4, idle: 20s, downAfter: 3s}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<MoorProcess> processes = new ArrayList<>();
    private final List<MoorProcess> clients = new ArrayList<>();
    private MultiHostCluster cluster;
    private TestHost team;
    private String traefik;

    @AfterEach
    void stop() throws Exception {
        processes.forEach(MoorProcess::killHard);
        cluster.stop();
    }

    @Test
    void shouldServeEveryRequestThroughSleepsWakesARolloutAndAFailover() throws Exception {
        var hub = start();
        deploy();
        checkSleep();

        startClient("proxy", "https " + GATEWAY + ":8443");
        startClient("traefik", "https " + traefik + ":443");
        team.output("""
                echo '{moorage: 1, kind: job, id: shop-client, workdir: code, mem: 64MiB, cpus: 0.1,
                  constraints: [[hostname, IS, node1]], command: "python3 client.py names http \\"\\" %s"}' >client.yaml
                moor run --detach client.yaml""".formatted(stopFile()));
        awaitRequests(1_000);
        team.output("sed -i 's/VERSION: one/VERSION: two/' models/m[0-2].yaml; moor run --timeout 280 models");
        awaitRequests(requests() + 500);
        var api = new ClusterApi(cluster);
        cluster.server(api.leader()).killHard();
        awaitRequests(Math.max(5_000, requests() + 1_000));
        Files.createFile(stopFile());

        for (var client : clients) {
            Await.atMost(Duration.ofMinutes(4)).until("a client has stopped", () -> !client.alive());
            assertThat(client.exitCode()).as(client::output).isZero();
        }
        team = team.with("MOOR_MASTER", "https://" + MultiHostCluster.endpoint(api.leader()));
        assertThat(team.await("moor logs shop-client --all-streams", "stopped")).contains("ok 40");
        assertThat(clients.getFirst().output() + clients.getLast().output()).contains("two m");
        System.out.println(requests() + " requests through the proxies, none failed");
        checkReports();
        hub.stop();
        assertThat(hub.output().lines().filter(line -> line.startsWith("downloads ")))
                .hasSize(ModelHubProcess.MODELS)
                .allMatch(line -> line.matches("downloads \\[1(, 1)?]"));
    }

    /** Returns the hub. Traefik takes the room of a fourth model. */
    private MoorProcess start() throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.addPolicy(
                "protect_services",
                "{\"ingress_addresses\": [\"%s\"], \"ingress_roles\": [\"ingress\"]}".formatted(GATEWAY));
        cluster.start("--bundles " + Files.createDirectory(directory.resolve("store")), "--https " + GATEWAY + ":8443");
        cluster.agents().forEach(agent -> agent.output("moor plugin install firewall"));
        traefik = cluster.agents().getFirst().address();
        var operator = cluster.operator();
        Files.writeString(
                operator.home().resolve("ingress.yaml"),
                Files.readString(AuthorShell.ROOT.resolve("examples/ingress.yaml"))
                        .replace("[ingress, IS, \"true\"]", "[hostname, IS, node1]")
                        .replace(
                                "moor ingress",
                                "moor ingress --traefik " + AuthorShell.ROOT.resolve(".build/traefik/bin/traefik"))
                        .replace("-Xmx256m", "-Xmx256m -XX:TieredStopAtLevel=1")
                        .replaceAll(".*TRAEFIK_CERTIFICATESRESOLVERS.*\n", ""));
        operator.output("""
                echo '{"read_certificate_keys": [{"principals": {"type": "ANY"}, "roles": {"type": "ANY"}}]}' >acls
                echo '{"roles": {"shop": {"proxy_hosts": ["*.localhost"]}, "ingress": {"users": ["root"]}},
                  "protect_services": {"ingress_addresses": ["%s"], "ingress_roles": ["ingress"]}}' >policy.json
                moor rules apply --acls acls --launch-policy policy.json
                moor run --timeout 200 ingress.yaml""".formatted(GATEWAY));
        var hub = operator.start(
                "hub",
                "%s/bin/java -Xmx128m -cp %s %s %s"
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path"),
                                ModelHubProcess.class.getName(),
                                GATEWAY));
        processes.add(hub);
        var url = operator.await("grep '^serving ' hub.log", "serving http")
                .strip()
                .substring("serving ".length());
        team = cluster.team().with("HF_ENDPOINT", url);
        return hub;
    }

    private void deploy() throws IOException {
        var code = Files.createDirectory(team.home().resolve("code"));
        for (var name : List.of("server.py", "client.py")) {
            try (var in = getClass().getResourceAsStream("/sleeping/" + name)) {
                Files.copy(in, code.resolve(name));
            }
        }
        var models = Files.createDirectory(team.home().resolve("models"));
        for (int i = 0; i < ModelHubProcess.MODELS; i++) {
            Files.writeString(models.resolve("m" + i + ".yaml"), MODEL.formatted(i));
        }
        team.output("""
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem -subj /CN=m0.localhost \\
                  -addext subjectAltName=$(seq -s, -f DNS:m%g.localhost 0 9)
                cat cert.pem key.pem | moor secret set models-tls
                moor run --timeout 280 models""");
    }

    private void checkSleep() {
        var ports = "curl -sS --max-time 200 --cacert cert.pem --connect-to ::%s https://m3.localhost";
        var viaProxy = ports.formatted(GATEWAY + ":8443");
        var viaTraefik = ports.formatted(traefik + ":443");
        team.await("moor describe shop/m3", "/shop/m3: asleep");
        assertThat(team.await(viaProxy + "/healthz", "#") + team.await(viaTraefik + "/metrics", "#"))
                .doesNotContain("one");
        assertThat(team.output("moor describe shop/m3")).contains("/shop/m3: asleep");

        assertThat(team.output(viaTraefik + "/stream/25"))
                .startsWith("line 0\n")
                .endsWith("line 24\ncomplete\n");

        var relay = cluster.agents().getFirst().output("""
                for port in $(ss -ltnpH src 127.0.0.1 | grep '"java"' | grep -o '127.0.0.1]\\?:[0-9]*' | sed 's/.*://'); do
                  curl -s --max-time 3 127.0.0.1:$port/ || true; echo " $port"
                done""");
        assertThat(relay.lines()).hasSizeGreaterThanOrEqualTo(ModelHubProcess.MODELS);
        assertThat(relay).as("only Traefik may use its relay").doesNotContain("one m");
    }

    private void checkReports() {
        var description = team.output("moor describe shop/m3");
        System.out.println(description);
        assertThat(description).contains("of which 0 failed", "cold starts", "CPU-hours");
        team.await(
                "curl -sS -H \"Authorization: Bearer $MOOR_TOKEN\" $MOOR_MASTER/metrics | grep 'workload=\"/shop/m3\"'",
                "moorage_plugin_service_requests_total",
                "moorage_plugin_service_saved_hours_total");
    }

    private Path stopFile() {
        return cluster.shared().resolve("stop");
    }

    private void startClient(String name, String target) throws IOException {
        var client = team.start(name, "python3 code/client.py %s %s %s".formatted(name, target, stopFile()));
        processes.add(client);
        clients.add(client);
    }

    private int requests() {
        return clients.stream()
                .flatMap(client -> client.output().lines())
                .filter(line -> line.startsWith("ok 40"))
                .mapToInt(line -> 40)
                .sum();
    }

    private void awaitRequests(int count) {
        Await.atMost(Duration.ofMinutes(12))
                .until(
                        count + " requests",
                        () -> requests() >= count || !clients.stream().allMatch(MoorProcess::alive));
        clients.forEach(client -> assertThat(client.alive()).as(client::output).isTrue());
    }
}

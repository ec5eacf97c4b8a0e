package io.moorage.endtoend;

import static io.moorage.endtoend.MultiHostCluster.GATEWAY;
import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.MoorProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code examples/ingress.yaml} on a {@link MultiHostCluster} that protects services, with Pebble in place of Let's
 * Encrypt.
 */
@Tag("full")
@Tag("scenarios")
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("postgres")
@Tag("traefik")
class TraefikTest {
    private static final Path TOOLS = AuthorShell.ROOT.resolve(".build/traefik/bin");
    private static final String CURL = "curl -sS --max-time 30 --cacert roots.pem --connect-to ::$INGRESS: ";
    private static final String GRPC =
            "grpcurl -max-time 30 -cacert roots.pem -authority api.localhost -proto api.proto $INGRESS:443 Api/Get";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<MoorProcess> processes = new ArrayList<>();
    private final List<MoorProcess> load = new ArrayList<>();
    private MultiHostCluster cluster;
    private TestHost team;

    @BeforeEach
    void start() throws Exception {
        cluster = new MultiHostCluster(directory);
        cluster.start();
        team = cluster.team()
                .with("PATH", cluster.team().environment().get("PATH") + ":" + TOOLS)
                .with("INGRESS", cluster.agents().getFirst().address());
        startPebble();
        startIngress();
    }

    @AfterEach
    void stop() throws Exception {
        processes.forEach(MoorProcess::killHard);
        cluster.stop();
    }

    @Test
    void shouldServeHttpsAndGrpcThroughAnUpdateAndAFailoverWithoutAFailedRequest() throws Exception {
        deploy();
        checkLabels();
        checkTenants();

        startLoad("fast", CURL + "--fail https://shop.localhost/");
        startLoad("slow", CURL + "--fail https://shop.localhost/slow");
        startLoad("grpc", GRPC);
        awaitResponses("one");
        team.output("sed -i 's/VERSION: one/VERSION: two/' apps.yaml; moor run --timeout 200 apps.yaml");
        awaitResponses("two");

        var api = new ClusterApi(cluster);
        cluster.server(api.leader()).killHard();
        awaitResponses("two");
        api.leader();
        team.await("moor describe /shop/site", "https://shop.localhost", "The ACME order failed");
        team.output("sed -i 's/VERSION: two/VERSION: six/' apps.yaml; moor run --timeout 200 apps.yaml");
        awaitResponses("six");

        cluster.masters().forEach(master -> cluster.server(master).killHard());
        awaitResponses("six");
        load.forEach(client -> System.out.println(responses(client).size() + " requests, none failed"));
    }

    /** Pebble resolves every name to the ingress, except one. */
    private void startPebble() throws IOException {
        team.output("""
                for name in pebble closed; do
                  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=$name.localhost \\
                    -addext subjectAltName=$([ $name = closed ] || echo IP:%1$s,)DNS:$name.localhost -keyout $name.key -out $name.pem
                done
                echo '{"pebble": {"listenAddress": "%1$s:14000", "managementListenAddress": "%1$s:15000",
                  "certificate": "pebble.pem", "privateKey": "pebble.key", "httpPort": 80, "tlsPort": 443}}' >pebble.json
                """.formatted(GATEWAY));
        processes.add(team.start("dns", """
                pebble-challtestsrv -defaultIPv4 $INGRESS -defaultIPv6 '' -dns01 127.0.0.1:8054 \\
                  -management 127.0.0.1:8055 -http01 '' -https01 '' -tlsalpn01 ''"""));
        processes.add(team.with("PEBBLE_VA_NOSLEEP", "1")
                .with("PEBBLE_WFE_NONCEREJECT", "0")
                .start("pebble", "pebble -config pebble.json -dnsserver 127.0.0.1:8054"));
        team.await("curl -sS -i -d '{\"host\": \"unknown.localhost\"}' 127.0.0.1:8055/set-servfail", "200 OK");
        team.await("curl -sS --cacert pebble.pem https://%s:15000/roots/0 | tee roots.pem".formatted(GATEWAY), "BEGIN");
    }

    private void startIngress() throws IOException {
        var example = Files.readString(AuthorShell.ROOT.resolve("examples/ingress.yaml"))
                .replace("acme-v02.api.letsencrypt.org/directory", GATEWAY + ":14000/dir")
                .replace("[ingress, IS, \"true\"]", "[hostname, IS, node1]")
                .replace(
                        "moor ingress", "moor ingress --service-ports 7000,15432 --traefik " + TOOLS.resolve("traefik"))
                .replace("-Xmx256m", "-Xmx256m -XX:TieredStopAtLevel=1")
                .replace(
                        "\nenv:",
                        "\nenv:\n  LEGO_CA_CERTIFICATES: " + team.home().resolve("pebble.pem"));
        assertThat(example).contains(GATEWAY + ":14000").doesNotContain("letsencrypt.org");
        Files.writeString(cluster.operator().home().resolve("ingress.yaml"), example);
        cluster.agents().forEach(agent -> agent.output("moor plugin install firewall"));
        cluster.operator().output("""
                echo '{"roles": {"shop": {"proxy_hosts": ["*.localhost"]}, "ingress": {"users": ["root"]}},
                  "protect_services": {"ingress_roles": ["ingress"]}}' >policy.json
                moor rules apply --launch-policy policy.json
                moor run --timeout 200 ingress.yaml""");
    }

    private void deploy() throws IOException {
        try (var in = getClass().getResourceAsStream("/traefik/apps.yaml")) {
            var apps = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Files.writeString(team.home().resolve("apps.yaml"), apps.replace("TOOLS", TOOLS.toString()));
        }
        assertThat(team.output("""
                echo 'syntax = "proto3"; message M { string text = 1; } service Api { rpc Get(M) returns (M); }' >api.proto
                cat closed.pem >>roots.pem
                cat closed.pem closed.key | moor secret set closed-tls
                moor run --timeout 200 apps.yaml"""))
                .contains("Public URL: https://shop.localhost\n", "Public URL: https://api.localhost\n");
        team.await(CURL + "--http2 -i https://shop.localhost/", "HTTP/2 200", "one /");
        team.await(GRPC, "one");
    }

    private void checkLabels() {
        assertThat(get("http://shop.localhost/a")).contains("Location: https://shop.localhost/a");
        assertThat(get("https://shop.localhost/admin/a")).contains("HTTP/2 401", "realm=\"staff\"");
        assertThat(get("--path-as-is https://shop.localhost/a/%2e%2e/admin")).contains("HTTP/2 401");
        assertThat(get("-u ann:sesame https://shop.localhost/admin/a")).contains("one /a", "set-cookie");
        assertThat(get("https://shop.localhost/admins")).contains("one /admins");
        assertThat(get("https://shop.localhost/broken")).contains("HTTP/2 503");
        assertThat(get("http://other.localhost:7000/tcp")).contains("one /tcp");
        team.await(CURL + "-i https://closed.localhost", "HTTP/2 403");
        team.await(
                "moor describe /shop/site",
                "HAPROXY_3_AUTH must be",
                "no certificate for 'unknown.localhost'. The ACME order failed");

        var operator = cluster.operator();
        get("https://shop.localhost/logged");
        operator.await("moor logs /ingress", "\"RequestPath\":\"/logged\"");
        assertThat(operator.output("""
                moor exec /ingress -- sh -c 'grep -c shop.localhost certificates/acme.json && curl -sS $MOORAGE_HOST_IP:$PORT_METRICS/metrics'""")).contains("traefik_service_requests_total{", "shop_site:0@http");
    }

    /** Another tenant's task, beside Traefik, reaches the site. It reaches the database only once that is published. */
    private void checkTenants() throws IOException {
        var blue = cluster.tenant("blue");
        Files.writeString(blue.home().resolve("client.yaml"), """
                id: client
                cpus: 0.1
                mem: 64
                cmd: sleep 3600
                constraints: [[hostname, IS, node1]]
                """);
        Files.writeString(team.home().resolve("db.yaml"), """
                id: /shop/db
                cpus: 0.1
                mem: 256
                cmd: >
                  PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -1):$PATH; initdb -N -U postgres data &&
                  exec postgres -D data -h $MOORAGE_HOST_IP -p $PORT0 -c unix_socket_directories=
                ports: [15432]
                healthChecks: [{protocol: MESOS_TCP, portIndex: 0, delaySeconds: 1, intervalSeconds: 2}]
                """);
        blue.output("moor run --timeout 200 client.yaml");
        team.output("moor run --timeout 200 db.yaml");
        var own = team.await("moor exec /shop/db -- sh -c 'pg_isready -h $MOORAGE_HOST_IP -p $PORT0'", "accepting");
        var address = own.strip().split("[: ]", -1);
        var probe = """
                moor exec client -- sh -c 'curl -sS $MOORAGE_HOST_IP:7000/site; pg_isready -h %s -p %s
                  pg_isready -h $MOORAGE_HOST_IP -p 15432; true'""".formatted(address[0], address[1]);

        assertThat(blue.output(probe)).contains("one /site", address[1] + " - no response", ":15432 - no response");
        checkDownload(blue);
        team.output("echo 'labels: {HAPROXY_0_ENABLED: \"true\"}' >>db.yaml; moor run --timeout 200 db.yaml");
        blue.await(probe, ":15432 - accepting connections");
    }

    /** The agent downloads as root, as Traefik connects. It must not pass by the password of the port. */
    private void checkDownload(TestHost blue) throws IOException {
        var admin = new ClusterApi(cluster)
                .await(
                        "/v2/discovery/apps/shop/site",
                        "an instance",
                        app -> !app.at("/ports/1/backends").isEmpty())
                .at("/ports/1/backends/0");
        Files.writeString(blue.home().resolve("fetch.yaml"), """
                id: fetch
                cpus: 0.1
                mem: 32
                cmd: sleep 3600
                uris: ["http://%s:%s/page"]
                constraints: [[hostname, IS, node1]]
                """.formatted(
                        admin.path("host").asText(), admin.path("port").asText()));
        blue.output("moor run --detach fetch.yaml");
        blue.await("moor describe fetch", "Connect timed out");
        blue.output("moor rm fetch");
    }

    private String get(String arguments) {
        return team.output(CURL + "-i " + arguments);
    }

    /** Prints one line for each request, and repeats none. */
    private void startLoad(String name, String request) throws IOException {
        var client = team.start(name, """
                bash -c 'while :; do out=$(%s 2>&1) && echo ok $out || echo failed $out; sleep 0.1; done'""".formatted(request));
        processes.add(client);
        load.add(client);
    }

    private void awaitResponses(String version) {
        for (var client : load) {
            int before = responses(client).size();
            Outages.AWAIT_LONG.until(
                    "new responses of version " + version,
                    () -> responses(client),
                    lines -> lines.stream()
                                    .skip(before)
                                    .filter(line -> line.contains(version))
                                    .count()
                            >= 2);
        }
    }

    private static List<String> responses(MoorProcess client) {
        var lines = client.output().lines().toList();
        assertThat(lines).as("%d requests", lines.size()).noneMatch(line -> line.startsWith("failed"));
        return lines;
    }
}

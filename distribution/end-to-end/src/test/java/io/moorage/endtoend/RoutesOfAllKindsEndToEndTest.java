package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.LocalCluster;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Requests through a real proxy to a job, an engine and an installed plugin's kind. */
@Tag("python")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("gate")
class RoutesOfAllKindsEndToEndTest {
    private static final String SERVER =
            "mkdir -p www && cd www && echo %s >index.html && exec python3 -m http.server %s";

    private final LocalCluster cluster = new LocalCluster("marathon-like", "batch", "chronos-like", "engines");
    private final int port = Ports.free();
    private MoorProcess proxy;

    RoutesOfAllKindsEndToEndTest() throws IOException {}

    @BeforeAll
    void start() throws IOException {
        cluster.start("--resources=cpus:8;mem:4096");
        proxy = new MoorProcess(
                cluster.home(), "proxy", "proxy", "--master", cluster.address(), "--http", "127.0.0.1:" + port);
        cluster.await("the proxy listens", () -> get("none.localhost").startsWith("HTTP/1.1 404"));
    }

    @AfterAll
    void stop() throws IOException {
        try (cluster) {
            if (proxy != null) {
                proxy.stop();
            }
        }
    }

    @Test
    void shouldServeAJobThatWaitedForTheRouteOfAService() throws IOException {
        run("{moorage: 1, kind: service, id: web, command: '%s', port: 80, routes: nb.localhost}"
                .formatted(SERVER.formatted("service", "$PORT")));
        put("batch", """
                {"moorage": 1, "kind": "job", "id": "notebook", "command": "%s", "port": 8888, "health": "/",
                 "routes": ["nb.localhost", "own.localhost"]}""".formatted(SERVER.formatted("job", "$PORT")));
        awaitPage("own.localhost", "job");

        assertThat(get("nb.localhost")).endsWith("service\n");
        assertThat(moor("describe", "notebook"))
                .contains("http://own.localhost:" + port, "belongs to port 0 of '/web'");
        cluster.await("the job has figures", () -> moor("describe", "notebook").contains("P95 MS"));
        cluster.await("the service has figures", () -> moor("describe", "web").contains("Z (current) "));
        get("nb.localhost");
        get("own.localhost");
        cluster.await(
                "top shows both",
                () -> moor("top").matches("(?s)(?=.*REQ/S.*/web +service )(?=.*REQ/S.*notebook +batch ).*"));
        assertThat(moor("top", "workloads")).containsPattern("ALLOCATED +REQ/S +ERROR % +P95 MS");

        remove("service/web");
        awaitPage("nb.localhost", "job");
        remove("batch/notebook?force=true");
        cluster.await("the route is gone", () -> get("nb.localhost").startsWith("HTTP/1.1 404"));
    }

    @Test
    void shouldServeTheDashboardOfAnEngineOnlyToAllowedClients() throws IOException {
        var engine = """
                {"moorage": 1, "kind": "engine", "id": "toy", "routes": "toy.localhost", %%s
                 "template": {"name": "toy", "endpoints": {"dashboard": "http://{{HEAD_IP}}:{{HEAD_PORT_HTTP}}"},
                   "components": {"head": {"ports": {"http": 1}, "command": "%s"}}}}""".formatted(SERVER.formatted("engine", "$PORT_HTTP"));
        assertThat(send("PUT", "engine", engine.formatted(""))).contains("422", "Set 'proxy.allow'");
        assertThat(send("PUT", "engine", engine.formatted("\"port\": \"ui\","))).contains("422", "[dashboard]");

        put("engine", engine.formatted("\"proxy\": {\"allow\": \"127.0.0.1\"},"));
        awaitPage("toy.localhost", "engine");

        put("engine", engine.formatted("\"proxy\": {\"allow\": \"10.0.0.0/8\"},"));
        cluster.await("the client is refused", () -> get("toy.localhost").startsWith("HTTP/1.1 403"));
    }

    @Test
    void shouldWakeACrewWithARequest() throws IOException {
        try (var zips = Files.newDirectoryStream(Path.of("../../plugins/example-crew/target"), "*.zip")) {
            var zip = zips.iterator().next().toAbsolutePath().normalize();
            moor("plugin", "install", "--data", cluster.data().toString(), zip.toString());
        }
        cluster.await("the kind is served", () -> cluster.api().has("/moorage/v1/workloads/crew"));
        run(
                "{moorage: 1, kind: crew, id: demo, head: '%s', worker: sleep 1000, port: 80, routes: crew.localhost, idle: 5s}"
                        .formatted(SERVER.formatted("crew", "$PORT")));
        cluster.await("the crew sleeps", () -> {
            var report = cluster.api().require("/moorage/v1/workloads/crew/demo");
            return report.has("asleep") && report.path("tasks").isEmpty();
        });

        assertThat(get("crew.localhost")).startsWith("HTTP/1.1 200").endsWith("crew\n");
    }

    @Test
    void shouldFailNoRequestWhileAServiceIsRenamedAndBack() throws IOException {
        int published = Ports.free();
        startShop("old", "v1", published);
        awaitPage("shop.localhost", "v1");
        var load = new HttpLoad("shop.localhost", List.of(port, published));

        try (load) {
            cluster.await("requests succeed", () -> load.successes().containsKey("POST v1"));
            startShop("new", "v2", published);
            assertThat(load.successes()).doesNotContainKey("GET v2");
            remove("service/old?force=true");
            cluster.await("the new name serves", () -> load.successes().containsKey("POST v2"));

            startShop("old", "v3", published);
            assertThat(load.successes()).doesNotContainKey("GET v3");
            remove("service/new?force=true");
            cluster.await("the old name serves", () -> load.successes().containsKey("POST v3"));
        }

        remove("service/old?force=true");
        assertThat(load.failures()).isEmpty();
    }

    @Test
    void shouldAcceptTheNextWriterOfAVolumeRightAfterARemoval() throws IOException {
        var writer = """
                {"moorage": 1, "kind": "%s", "id": "%s", "command": "sleep 1000", %s
                 "volumes": {"data": {"name": "orders", "size": "16MiB"}}}""";
        var schedule = writer.formatted("job", "nightly", "\"schedule\": \"@yearly\",");
        put("service", writer.formatted("service", "db", ""));
        awaitReady("db");
        assertThat(send("PUT", "cron?dryRun=true", schedule)).startsWith("HTTP/1.1 409");
        put("cron?dryRun=true&replaces=service:db", schedule);

        remove("service/db?force=true");
        put("cron", schedule);
        put("service?force=true&dryRun=true&replaces=cron:nightly", writer.formatted("service", "db", ""));
        remove("cron/nightly?force=true");
        put("service?force=true", writer.formatted("service", "db", ""));

        remove("service/db?force=true");
    }

    /** The server starts late, and ends at once when it is stopped. */
    private void startShop(String id, String version, int published) throws IOException {
        var server = Files.writeString(cluster.home().resolve("shop.py"), """
                import http.server, sys
                class Echo(http.server.BaseHTTPRequestHandler):
                    def do_GET(self):
                        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                        self.send_response(200)
                        self.send_header("Content-Length", len(body) + 3)
                        self.end_headers()
                        self.wfile.write(body + sys.argv[2].encode() + b"\\n")
                    do_POST = do_GET
                http.server.ThreadingHTTPServer.request_queue_size = 64
                http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Echo).serve_forever()
                """);
        put("service?force=true", """
                {"moorage": 1, "kind": "service", "id": "%s", "source": "owner:application:shop", "health": "/",
                 "command": "sleep 1; exec python3 %s $PORT %s", "port": 80, "routes": "shop.localhost", "publish": %d}""".formatted(id, server, version, published));
        awaitReady(id);
    }

    private void awaitReady(String service) {
        cluster.await(
                "'%s' is ready".formatted(service),
                () -> cluster.api()
                        .require("/moorage/v1/workloads/service/" + service)
                        .path("state")
                        .asText()
                        .equals("READY"));
    }

    private void run(String yaml) throws IOException {
        moor(
                "run",
                Files.writeString(cluster.home().resolve("workload.yaml"), yaml).toString());
    }

    private String moor(String... arguments) throws IOException {
        return cluster.run(Stream.concat(Stream.of(arguments), Stream.of("--master", cluster.address()))
                .toArray(String[]::new));
    }

    private void put(String kind, String definition) throws IOException {
        assertThat(send("PUT", kind, definition)).startsWith("HTTP/1.1 20");
    }

    private void remove(String path) throws IOException {
        assertThat(send("DELETE", path, "")).startsWith("HTTP/1.1 20");
    }

    private String send(String method, String path, String body) throws IOException {
        return exchange(
                Integer.parseInt(cluster.address().split(":", -1)[1]),
                "%s /moorage/v1/workloads/%s HTTP/1.1\r\nHost: %s\r\nContent-Type: application/json\r\nContent-Length: %d"
                        .formatted(method, path, cluster.address(), body.length()),
                body);
    }

    private void awaitPage(String host, String text) {
        cluster.await(
                "'%s' is served at %s".formatted(text, host), () -> get(host).endsWith(text + "\n"));
    }

    private String get(String host) {
        try {
            return exchange(port, "GET / HTTP/1.1\r\nHost: " + host, "");
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static String exchange(int to, String head, String body) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), to)) {
            socket.setSoTimeout(120_000);
            socket.getOutputStream()
                    .write((head + "\r\nConnection: close\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.codec.DiskFiles;
import io.moorage.testing.Await;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Healthy versions that fail requests, with one instance and no settings for updates: three masters, an agent and a proxy. */
@Tag("full")
@Tag("scenarios")
@Tag("python")
@EnabledOnOs(OS.LINUX)
class FailingRequestsTest {
    private static final String FIGURES = "failed \\d+ of \\d+ requests \\([0-9.]+%\\) with a 5xx status";
    private static final String FILE = """
            moorage: 1
            kind: service
            id: web
            port: 8080
            health: /healthz
            routes: [web.test]
            command: |
              exec python3 -c '
              import itertools, os
              from wsgiref.simple_server import make_server
              count = itertools.count(1)
              def page(request, respond):
                  path = request["PATH_INFO"]
                  fails = path == "/broken" or ("bad" in "VERSION" and path == "/" and next(count) % 10 == 0)
                  respond("500 Error" if fails else "200 OK", [])
                  return [b"VERSION"]
              make_server("0.0.0.0", int(os.environ["PORT"]), page).serve_forever()'
            """;

    private final Map<String, MoorProcess> masters = new LinkedHashMap<>();
    private final List<MoorProcess> processes = new ArrayList<>();
    private final ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
    private final Set<String> served = ConcurrentHashMap.newKeySet();
    private volatile List<String> paths = List.of("/", "/broken");
    private Path home;
    private InProcessMoor moor;

    @Test
    void shouldRollBackOnlyTheVersionsThatFailMoreRequests() throws Exception {
        int port = startCluster();
        moor.output("run " + write("v1"));
        var unused = client.scheduleWithFixedDelay(
                () -> paths.forEach(path -> request(port, path)), 0, 40, TimeUnit.MILLISECONDS);

        // If the instances took strict turns, one of them would get every request for the broken page.
        for (var version : List.of("v2", "v3", "v4")) {
            assertThat(moor.outputAndWarnings("run " + write(version))).contains("Comparing the errors");
        }
        paths = List.of("/", "/");
        var good = tasks();

        try (var run = new BackgroundCommand(moor, "run " + write("bad5"))) {
            Outages.AWAIT_LONG.until("the new version serves", () -> served.contains("bad5"));
            masters.remove(leader()).killHard();
            assertFails(run);
        }
        Outages.AWAIT_LONG.until("only the old instance is left", () -> tasks().equals(good));
        assertThat(moor.output("describe web")).containsPattern(FIGURES);
        assertThat(moor.output("history web")).containsPattern(FIGURES);
    }

    private static void assertFails(BackgroundCommand run) {
        Await.atMost(Duration.ofMinutes(3)).reporting(run::toString).until("the command exits", () -> !run.running());
        System.out.println(run);
        assertThat(run.exitCode()).as(run::toString).isNotZero();
        assertThat(run.toString()).containsPattern(FIGURES);
    }

    private void request(int port, String path) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(5_000);
            socket.getOutputStream()
                    .write("GET %s HTTP/1.1\r\nHost: web.test\r\nConnection: close\r\n\r\n"
                            .formatted(path)
                            .getBytes(StandardCharsets.UTF_8));
            var response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            served.add(response.substring(response.lastIndexOf('\n') + 1));
        } catch (IOException failed) {
            served.add(failed.toString());
        }
    }

    private Path write(String version) throws IOException {
        return Files.writeString(
                Files.createDirectories(home.resolve("deploy")).resolve("web.yaml"), FILE.replace("VERSION", version));
    }

    private List<String> tasks() {
        return api().get("/v2/apps/web").json().at("/app/tasks").findValuesAsText("id");
    }

    private String leader() {
        return "127.0.0.1:"
                + api().get("/moorage/v1/discovery").json().at("/leader/port").asInt();
    }

    private MasterClient api() {
        return new MasterClient(MasterAddress.parse(masters.keySet().iterator().next(), "the test"), "the test");
    }

    /** Returns the proxy's port. */
    private int startCluster() throws IOException {
        var addresses = List.of(Ports.masterAddress(), Ports.masterAddress(), Ports.masterAddress());
        var all = String.join(",", addresses);
        for (var address : addresses) {
            var name = "m" + masters.size();
            masters.put(
                    address,
                    start(name, "master --http %s --masters %s --data %s".formatted(address, all, home.resolve(name))));
        }
        start(
                "agent",
                "agent --master %s --http 127.0.0.1:0 --ip 127.0.0.1 --runtime process --resources cpus:4;mem:2048;ports:[30410-30429] --data %s"
                        .formatted(all, home.resolve("agent")));
        moor = new InProcessMoor(home, Map.of("MOOR_MASTER", all));
        moor.outputOnceReady("ps");
        var http = Ports.masterAddress();
        var proxy = start("proxy", "proxy --master %s --http %s".formatted(all, http));
        Outages.AWAIT
                .reporting(proxy::output)
                .until("the proxy listens", () -> proxy.output().contains("Proxy listening"));
        return MasterAddress.parse(http, "the test").port();
    }

    private MoorProcess start(String name, String line) throws IOException {
        processes.add(new MoorProcess(home, name, line.split(" ", -1)));
        return processes.getLast();
    }

    @BeforeEach
    void createHome() throws IOException {
        home = Files.createTempDirectory("moor"); // JUnit's directories are too long for a socket's path.
    }

    @AfterEach
    void stop() throws IOException {
        client.shutdownNow();
        processes.forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
        DiskFiles.deleteTree(home);
    }
}

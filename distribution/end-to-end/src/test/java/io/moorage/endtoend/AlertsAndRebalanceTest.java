package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.moorage.testing.Await;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Poller;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three masters with TLS lose a zone, their leader and their quorum. The operator is told, and a team spreads its service again. */
@Tag("full")
@Tag("scenarios")
class AlertsAndRebalanceTest {
    private static final String KEY = "hook-key-4711";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<JsonNode> received = new CopyOnWriteArrayList<>();
    private final Map<String, MoorProcess> masters = new TreeMap<>();
    private final List<MoorProcess> servers = new ArrayList<>();
    private final Poller await = Await.atMost(Duration.ofMinutes(3)).reporting(received::toString);
    private volatile boolean receiverUp = true;
    private HttpServer receiver;
    private String addresses;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    @BeforeEach
    void start() throws Exception {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/" + KEY, exchange -> {
            var body = JSON.readTree(exchange.getRequestBody());
            exchange.sendResponseHeaders(receiverUp && received.add(body) ? 200 : 429, -1);
            exchange.close();
        });
        receiver.start();
        var all = Stream.generate(() -> "127.0.0.1:" + Ports.freeForMaster())
                .limit(3)
                .toList();
        addresses = all.stream().map("https://"::concat).collect(Collectors.joining(","));
        moor("", "cluster init");
        for (var address : all) {
            masters.put(
                    address,
                    server(
                            "m" + masters.size(),
                            ("master --http %s --masters %s --cluster-secret %s/.moor/cluster.secret --protect-services=false --domain eu/a --agent-ping-timeout 3 "
                                            + "--agent-reregister-timeout 30 --alert-after 4s --alert-webhook http://127.0.0.1:%d/%s")
                                    .formatted(
                                            address,
                                            String.join(",", all),
                                            home,
                                            receiver.getAddress().getPort(),
                                            KEY)));
        }
        await.until(
                "a leader is elected",
                () -> servers.stream()
                                .filter(server -> server.output().contains("is on standby"))
                                .count()
                        >= 2);
    }

    @AfterEach
    void stop() throws IOException {
        servers.forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
        receiver.stop(0);
    }

    @Test
    @Timeout(900)
    void shouldReportEachProblemOnceAndRebalanceAfterwards() throws Exception {
        var admin = moor("", "token create admin --admin");
        var team = moor("", "token create ann --role red");
        var join = moor(admin, "cluster token --uses 2 --master " + String.join(",", masters.keySet()));
        agent(join, "a");
        var lost = agent(join, "b");
        await.until(
                "both agents have registered",
                () -> JSON.readTree(moor(admin, "agents --output json"))
                        .findValuesAsText("hostname")
                        .containsAll(List.of("a", "b")));
        deploy(team, "id: db\nconstraints: [[hostname, IS, b]]");
        assertThat(moor(admin, "alerts test")).contains("accepted");
        assertThat(moor(team, "alerts")).contains("Only operators");
        assertThatThrownBy(() -> moor(team, "alerts test")).hasMessageContaining("Cannot send a test alert");

        // The alerts are queued under one leader and delivered by the next.
        receiverUp = false;
        lost.signal("STOP");

        await.until("the outage is queued", () -> moor(admin, "alerts").contains("'/db'"));
        assertThat(moor(admin, "alerts --output json")).contains("status 429").doesNotContain(KEY);
        deploy(team, "id: web\ninstances: 2");
        var leader = moor(admin, "masters")
                .lines()
                .filter(line -> line.contains("leader"))
                .findFirst()
                .orElseThrow()
                .split(" ", -1)[0];
        masters.get(leader).killHard();
        receiverUp = true;
        awaitEvents(leader + " is not responding", "started");
        awaitEvents("'/db'", "started");

        var second =
                masters.values().stream().filter(MoorProcess::alive).findFirst().orElseThrow();
        await.until("the deliveries are recorded", () -> moor(admin, "alerts").contains("Queued messages: 0"));
        received.removeIf(body -> body.toString().contains("finds no leader")); // from a slow start or election
        second.killHard();
        awaitEvents("finds no leader", "started");
        second.startAgain();
        masters.get(leader).startAgain();
        lost.signal("CONT");
        for (var title : List.of("finds no leader", "Agent 'b'", "'/db'", leader + " is not responding")) {
            awaitEvents(title, "started", "ended");
        }

        assertThat(moor(team, "rebalance --dry-run")).containsPattern("/web +a +b +'a' has 2 instances");
        assertThat(moor(team, "rebalance web")).contains("Moving an instance of '/web' from a to b.", "Rebalanced.");
        assertThat(moor(team, "rebalance")).isEqualTo("No instance needs to move.");
        assertThat(servers).noneMatch(server -> server.output().contains(KEY));
    }

    private void awaitEvents(String title, String... events) {
        await.until(
                title + ": " + List.of(events),
                () -> received.stream()
                        .flatMap(body -> body.path("alerts").valueStream())
                        .filter(alert -> alert.path("title").asText().contains(title))
                        .map(alert -> alert.path("event").asText())
                        .filter(event -> !event.equals("escalated"))
                        .toList()
                        .equals(List.of(events)));
    }

    private void deploy(String token, String fields) throws Exception {
        moor(
                token,
                "run "
                        + Files.writeString(
                                home.resolve("service.yaml"),
                                "moorage: 1\nkind: service\nrole: red\nmem: 32MiB\ncommand: exec sleep 900\n"
                                        + fields));
    }

    private MoorProcess agent(String token, String zone) throws IOException {
        return server(
                zone,
                "agent join %s --runtime process --ip 127.0.0.1 --http 127.0.0.1:%d --hostname %s --domain eu/%s"
                        .formatted(token, Ports.free(), zone, zone));
    }

    private MoorProcess server(String name, String line) throws IOException {
        servers.add(new MoorProcess(home, name, (line + " --data " + home.resolve(name)).split(" ", -1)));
        return servers.getLast();
    }

    private String moor(String token, String line) throws Exception {
        var errors = home.resolve("errors");
        var builder = new ProcessBuilder(MoorProcess.command(List.of(), List.of(line.split(" ", -1))))
                .redirectError(errors.toFile());
        builder.environment().putAll(Map.of("HOME", home.toString(), "MOOR_MASTER", addresses, "MOOR_TOKEN", token));
        builder.environment().remove("MOOR_TOKEN", "");
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        assertThat(code)
                .as("moor %s: %s%s", line, output, Files.readString(errors))
                .isZero();
        return output.strip();
    }
}

package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.Await;
import io.moorage.testing.JsonClient;
import io.moorage.testing.Keepers;
import io.moorage.testing.LiveFiles;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import io.moorage.zookeeper.LocalZooKeeper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Masters, an agent and commands as processes, with a real ZooKeeper server. */
@Tag("full")
@Tag("scenarios")
class ZooKeeperEndToEndTest {
    private static final String PASSWORD = "zk-pass,word";

    private final List<MoorProcess> processes = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void stop() throws IOException {
        processes.forEach(MoorProcess::killHard);
        Keepers.endBelow(home);
    }

    @Test
    void shouldTakeOverFromMesosAndKeepWorkingWithoutZooKeeper() throws Exception {
        try (var zooKeeper = new LocalZooKeeper(home)) {
            var mesos = zooKeeper.contend(LocalZooKeeper.MESOS_NODE);
            var zk = zooKeeper.address("ann:" + PASSWORD);
            int port = Ports.free();
            var address = "127.0.0.1:" + port;
            var api = new JsonClient("http://" + address);
            var master = start("master", "master", "--http=" + address, "--zk=" + zk, "--domain=eu/a", data("m"));
            var agent = agent(zk);

            await(
                    "both wait",
                    () -> Stream.of(master, agent).allMatch(one -> one.output().contains("a Mesos master")));
            await("a ready master", () -> api.has("/moorage/v1/ready"));
            assertThat(run(1, "doctor", "--master", address)).containsPattern("BAD +zk .*a Mesos master");
            assertThat(run(3, "agents", "--master", zk)).contains("a Mesos master");

            mesos.close();
            await("a registered agent", () -> api.get("/slaves").path("slaves").size() == 1);
            assertThat(run(0, "agents", "--master", zk)).contains("zk-agent");
            var node = leader(zooKeeper);
            assertThat(node.fieldNames())
                    .toIterable()
                    .containsExactlyInAnyOrder(
                            "id", "ip", "port", "pid", "hostname", "version", "address", "capabilities", "domain");
            assertThat(node.path("pid").asText()).isEqualTo("master@" + address);
            assertThat(node.path("ip").asLong()).isEqualTo(0x0100007F);
            assertThat(node.at("/address/port").intValue()).isEqualTo(port);
            assertThat(node.at("/domain/fault_domain/zone/name").asText()).isEqualTo("a");
            assertThat(api.get("/flags").at("/flags/zk").asText()).isEqualTo(zooKeeper.address());

            zooKeeper.stop();
            agent.killHard();
            master.killHard();
            master.startAgain();
            agent.startAgain();
            await(
                    "the agent is back",
                    () -> api.has("/slaves")
                            && api.get("/slaves").at("/slaves/0/active").asBoolean());
            await(
                    "a problem",
                    () -> api.get("/moorage/v1/lists/problems").toString().contains("no ZooKeeper server"));
            zooKeeper.start();
            await(
                    "a node of the new term alone",
                    () -> !leader(zooKeeper).isMissingNode()
                            && !leader(zooKeeper).equals(node));
            assertNoPassword();

            master.stop();
            assertThat(zooKeeper.names()).isEmpty();
        }
    }

    @Test
    void shouldReplaceTheNodeOfAPausedLeaderInATlsCluster() throws Exception {
        try (var zooKeeper = new LocalZooKeeper(home)) {
            var zk = zooKeeper.address("ann:" + PASSWORD);
            var file = "file://" + Files.writeString(home.resolve("zk.input"), zk + "\n");
            var secret = "--cluster-secret=" + home.resolve("secret");
            run(0, "cluster", "init", secret);
            var ports = Stream.generate(Ports::freeForMaster).limit(3).toList();
            var list = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
            var masters = new HashMap<Integer, MoorProcess>();
            for (int port : ports) {
                masters.put(
                        port,
                        start(
                                "master-" + port,
                                "master",
                                "--http=127.0.0.1:" + port,
                                "--masters=" + list,
                                "--zk=" + file,
                                "--zk_session_timeout=1mins",
                                secret,
                                data("m" + port)));
            }
            await("a leader", () -> leader(zooKeeper).has("port"));
            var token = Json.read(run(0, "cluster", "token", secret, "--master", zk, "-o", "json"))
                    .path("token")
                    .asText();
            var agent = agent(file, "join", token);
            await("a connected agent", () -> agent.output().contains("Connected to master"));
            run(
                    0,
                    "token",
                    "create",
                    "admin",
                    "--admin",
                    "--save",
                    "--secret=" + home.resolve("secret"),
                    "--master",
                    zk);

            int first = leader(zooKeeper).path("port").asInt();
            masters.get(first).signal("STOP");
            await(
                    "the successor's node alone",
                    () -> leader(zooKeeper).path("port").asInt(first) != first);
            masters.get(first).signal("CONT");
            await("the old leader withdraws", () -> masters.get(first).output().contains("no longer published"));

            assertThat(run(0, "agents", "--master", zk)).contains("zk-agent");
            assertThat(leader(zooKeeper).path("id").asText()).endsWith("-https");
            assertNoPassword();
        }
    }

    @Test
    void shouldLoadNoZooKeeperClassWithoutAnAddress() throws Exception {
        var address = "127.0.0.1:" + Ports.free();
        var api = new JsonClient("http://" + address);
        startVerbose("master", "--http=" + address, data("m"));
        startVerbose("agent", "--master=" + address, "--http=127.0.0.1:0", "--runtime=process", data("a"));
        await(
                "a registered agent",
                () -> api.has("/slaves") && api.get("/slaves").path("slaves").size() == 1);
        startVerbose("doctor", "--master=" + address).exitCode();

        assertThat(processes)
                .hasSize(3)
                .allSatisfy(process -> assertThat(process.output()
                                .lines()
                                .filter(line -> line.contains(" source: "))
                                .map(line -> line.replaceFirst(" source: .*", "")))
                        .anyMatch(line -> line.endsWith("io.moorage.cli.Moor"))
                        .noneMatch(line -> line.matches(".*org\\.apache\\.(curator|zookeeper|jute).*")));
    }

    /** Returns the only node, or a missing one. */
    private static JsonNode leader(LocalZooKeeper zooKeeper) {
        var nodes = zooKeeper.contents();
        return nodes.size() == 1 ? Json.read(nodes.getFirst()) : Json.object().path("none");
    }

    /** Searches all output and data, except the file that the test wrote. */
    private void assertNoPassword() throws IOException {
        try (var files = LiveFiles.walk(home)) {
            assertThat(files.filter(file -> Files.isRegularFile(file) && !file.endsWith("zk.input")))
                    .noneMatch(ZooKeeperEndToEndTest::hasPassword);
        }
    }

    private static boolean hasPassword(Path file) {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(1 << 20), StandardCharsets.ISO_8859_1).contains("zk-pass");
        } catch (IOException deletedMeanwhile) {
            return false;
        }
    }

    private MoorProcess agent(String masters, String... more) throws IOException {
        var arguments = Stream.of(
                Stream.of("agent"),
                Stream.of(more),
                Stream.of(
                        "--master=" + masters,
                        "--http=127.0.0.1:0",
                        "--hostname=zk-agent",
                        "--runtime=process",
                        data("a")));
        return start("agent", arguments.flatMap(part -> part).toArray(String[]::new));
    }

    private String data(String name) {
        return "--data=" + home.resolve(name);
    }

    private MoorProcess start(String name, String... arguments) throws IOException {
        processes.add(new MoorProcess(home, home.resolve("no-plugins"), name, arguments));
        return processes.getLast();
    }

    private MoorProcess startVerbose(String... arguments) throws IOException {
        var command = new ArrayList<>(MoorProcess.command(List.of(), List.of(arguments)));
        command.add(1, "-verbose:class");
        processes.add(new MoorProcess(home, home.resolve("no-plugins"), arguments[0], command));
        return processes.getLast();
    }

    private String run(int exitCode, String... arguments) throws IOException {
        var command = start("command-" + processes.size(), arguments);
        assertThat(command.exitCode()).as(command::output).isEqualTo(exitCode);
        return command.output();
    }

    private void await(String what, Callable<Boolean> condition) {
        Await.atMost(Duration.ofMinutes(3))
                .retryingOn(JsonClient.UnreachableException.class)
                .reporting(() -> processes.stream().map(MoorProcess::output).collect(Collectors.joining("\n")))
                .until(what, condition);
    }
}

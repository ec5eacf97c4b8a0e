package io.moorage.sparktests;

import static io.moorage.sparktests.Application.SUMS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.testing.Ports;
import io.moorage.zookeeper.LocalZooKeeper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Spark and the agent know only a {@code zk://} address, and the leader of three masters is killed during a job. */
@Tag("full")
@Tag("spark")
class ZooKeeperFailoverTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<Child> processes = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        processes.forEach(Child::close);
    }

    @ParameterizedTest
    @EnumSource
    void shouldFollowAFailover(Spark spark) throws Exception {
        try (var zooKeeper = new LocalZooKeeper(directory)) {
            var masters = startMasters(zooKeeper.address());
            var agent = moor(
                    "agent",
                    "agent",
                    "--master=" + zooKeeper.address(),
                    "--http=127.0.0.1:0",
                    "--ip=127.0.0.1",
                    "--hostname=127.0.0.1",
                    "--runtime=process",
                    "--resources=cpus:4;mem:8192");
            try (var app = new Application(spark, spark.scheme + zooKeeper.address(), directory)) {
                app.submit("gated_shuffle failover 2");
                app.process.await("a task at the gate", () -> Files.exists(directory.resolve("failover.reached")));
                int first = leader(zooKeeper);
                var framework = get(first, "/frameworks").at("/frameworks/0/id");

                masters.get(first).close();
                app.process.await("another leader", () -> !List.of(0, first).contains(leader(zooKeeper)));
                // Only the new leader can launch the executor's replacement, so Spark must have subscribed there.
                agent.killDescendant("CoarseGrainedExecutorBackend");
                Files.createFile(directory.resolve("failover.open"));

                assertThat(app.result()).isEqualTo(SUMS);
                app.stop();
                assertThat(get(leader(zooKeeper), "/frameworks")
                                .at("/completed_frameworks/0/id")
                                .asText())
                        .isNotEmpty()
                        .isEqualTo(framework.asText());
            }
        }
    }

    private Map<Integer, Child> startMasters(String zooKeeper) throws IOException {
        var ports = Stream.generate(Ports::freeForMaster).limit(3).toList();
        var list = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        var masters = new HashMap<Integer, Child>();
        for (int port : ports) {
            // With a long session, the successor deletes the node of a killed master before it expires.
            masters.put(
                    port,
                    moor(
                            "master",
                            "master-" + port,
                            "--http=127.0.0.1:" + port,
                            "--masters=" + list,
                            "--zk=" + zooKeeper,
                            "--zk_session_timeout=1mins"));
        }
        return masters;
    }

    /** Returns the port in the only node, or 0. */
    private static int leader(LocalZooKeeper zooKeeper) throws IOException {
        var nodes = zooKeeper.contents();
        return nodes.size() == 1 ? JSON.readTree(nodes.getFirst()).path("port").asInt() : 0;
    }

    private static JsonNode get(int port, String path) throws IOException {
        try (var in = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return JSON.readTree(in);
        }
    }

    private Child moor(String subcommand, String name, String... flags) throws IOException {
        var command = new ArrayList<>(Cluster.moorCommand(false));
        Collections.addAll(command, subcommand, "--data=" + directory.resolve(name));
        Collections.addAll(command, flags);
        processes.add(new Child(name, directory, Map.of("HOME", directory.toString()), command));
        return processes.getLast();
    }
}

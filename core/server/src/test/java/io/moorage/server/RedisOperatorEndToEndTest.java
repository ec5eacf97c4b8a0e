package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.testing.LocalCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;

/** The example operator with the real Redis, in its own process beside three masters and three agents. */
@Tag("gate")
@Tag("redis")
@Timeout(900)
@EnabledIf(value = "hasRedis", disabledReason = "needs redis-server")
class RedisOperatorEndToEndTest {
    private static final String PASSWORD = "open-sesame";

    private final Set<Integer> acknowledged = new ConcurrentSkipListSet<>();
    private LocalCluster up;
    private TokenHolder operator;
    private volatile boolean writing = true;

    /** The file in which an agent keeps the address that the operator publishes. */
    private volatile Path primaryFile;

    static boolean hasRedis() {
        return Files.isExecutable(Path.of("/usr/bin/redis-server"));
    }

    @Test
    void shouldLoseNoAcknowledgedWrite() throws Exception {
        try (var cluster = new LocalCluster("marathon-like")) {
            up = cluster;
            var plugin = ExamplePlugin.compile(
                    "RedisOperator", Files.createDirectory(up.home().resolve("classes")));
            start(plugin);
            var writer = CompletableFuture.runAsync(
                    this::write, task -> Thread.ofPlatform().daemon().start(task));
            try {
                disturb(plugin);
            } finally {
                writing = false;
            }
            writer.get();

            verify();
            moor("rm", "redis:cache");
            up.await("the operator's workload is gone", () -> !moor("ps").contains("cache"));
            assertThat(moor("volume", "list")).contains("cache-0", "cache-1");
        }
    }

    private void start(ExamplePlugin plugin) throws Exception {
        Files.setPosixFilePermissions(up.home(), PosixFilePermissions.fromString("rwxr-xr-x"));
        up.start("--authenticate", "--masters", "3", "--agents", "3");
        TokenHolder.create(up, "cleanup --admin --save");
        operator = TokenHolder.create(up, "operator --admin");
        install(plugin, "1.0");
        assertThat(operator.send("PUT /moorage/v1/secrets/redis {'value': '%s'}".formatted(PASSWORD)))
                .startsWith("20");
        moor(
                "run",
                file("cache.yaml", "{moorage: 1, kind: redis, id: cache, mem: 64MiB, size: 64MiB, password: redis}"));
        moor("run", file("client.yaml", """
                moorage: 1
                kind: service
                id: client
                command: sleep 3600
                mem: 16MiB
                everyAgent: true
                files: {primary: '{{range /cache}}{{.host}}:{{.port}}{{end}}'}
                """));
        assertThat(moor("describe", "redis:cache")).contains("service:/cache/node", "The primary is node 0.");
        assertThat(moor("logs", "redis:cache")).contains("Ready to accept connections");
        useFileOf(agentWith("slave"));
    }

    private void disturb(ExamplePlugin plugin) throws Exception {
        awaitWrites();
        assertThat(moor("redis", "switchover", "cache")).contains("The primary is node 1.");
        awaitWrites();

        var tasks = tasks();
        moor("restart", "redis:cache");
        awaitWrites();
        assertThat(tasks()).hasSize(2).doesNotContainAnyElementsOf(tasks);

        int primary = report().at("/status/primary").asInt();
        var agent = agentWith("master");
        useFileOf(agentWith("slave"));
        moor("drain", agent);
        awaitWrites();
        assertThat(report().at("/status/primary").asInt()).isNotEqualTo(primary);
        assertThat(report().path("tasks").findValuesAsText("agentId"))
                .hasSize(2)
                .doesNotContain(agent);

        tasks = tasks();
        new MasterTrio(operator).awaitLeader().destroyForcibly();
        new MasterTrio(operator).awaitLeader();
        awaitWrites();
        install(plugin, "1.1");
        awaitWrites();
        assertThat(moor("redis", "switchover", "cache")).contains("The primary is node %d.".formatted(primary));
        awaitWrites();
        assertThat(tasks()).containsExactlyInAnyOrderElementsOf(tasks);
    }

    /** Returns the agent of the node that Redis itself reports in this role. */
    private String agentWith(String role) {
        return report().path("tasks")
                .valueStream()
                .filter(task -> moor("exec", task.path("id").asText(), "--", "sh", "-c", "redis-cli -p $PORT role")
                        .startsWith(role))
                .findFirst()
                .orElseThrow()
                .path("agentId")
                .asText();
    }

    private void useFileOf(String agent) throws Exception {
        var task = operator.json("/moorage/v1/workloads/service/client")
                .path("tasks")
                .valueStream()
                .filter(one -> one.path("agentId").asText().equals(agent))
                .findFirst()
                .orElseThrow();
        primaryFile = up.sandbox(task.path("id").asText()).resolve("primary");
    }

    private void install(ExamplePlugin plugin, String version) throws IOException {
        var zip = plugin.zip(up.home().resolve("redis-%s.zip".formatted(version)), "redis", version);
        assertThat(moor("plugin", "install", zip.toString(), "--data", up.data().toString()))
                .contains(version);
    }

    /** Waits until the workload is ready and the client has written more, and checks the data. */
    private void awaitWrites() throws IOException {
        up.await("Redis is ready", () -> report().path("state").asText().equals("READY"));
        int before = acknowledged.size();
        up.await("the client writes", () -> acknowledged.size() > before + 100);
        verify();
    }

    /** Adds one number after another to a set, and reconnects after any error. */
    private void write() {
        for (int number = 0; writing; LockSupport.parkNanos(20_000_000)) {
            try (var redis = new Connection()) {
                while (writing && redis.send("SADD numbers " + ++number).equals(":1")) {
                    acknowledged.add(number);
                    LockSupport.parkNanos(2_000_000);
                }
            } catch (IOException unavailable) {
                // The write is not acknowledged, so it may be lost.
            }
        }
    }

    private void verify() throws IOException {
        var expected = new TreeSet<>(acknowledged);
        try (var redis = new Connection()) {
            for (int left = Integer.parseInt(redis.send("SMEMBERS numbers").substring(1)); left > 0; left--) {
                redis.line();
                expected.remove(Integer.valueOf(redis.line()));
            }
        }
        assertThat(expected).as("acknowledged writes that are lost").isEmpty();
    }

    /** A connection to the published primary. */
    private final class Connection implements AutoCloseable {
        private final Socket socket = new Socket();
        private final BufferedReader in;

        Connection() throws IOException {
            try {
                socket.connect(primary(), 5_000);
                socket.setSoTimeout(20_000);
                in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
                assertThat(send("AUTH " + PASSWORD)).isEqualTo("+OK");
            } catch (IOException e) {
                socket.close();
                throw e;
            }
        }

        String send(String command) throws IOException {
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
            return line();
        }

        String line() throws IOException {
            return Optional.ofNullable(in.readLine())
                    .orElseThrow(() -> new IOException("Redis closed the connection."));
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private InetSocketAddress primary() throws IOException {
        var parts = Files.readString(primaryFile).strip().split(":", -1);
        if (parts.length != 2) {
            throw new IOException("No primary is published.");
        }
        return new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
    }

    private JsonNode report() {
        var described = operator.moor("describe", "redis:cache", "-o", "json");
        return Json.read(described.exitCode() == 0 ? described.output() : "{}");
    }

    private List<String> tasks() {
        return report().path("tasks").findValuesAsText("id");
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(up.home().resolve(name), text).toString();
    }

    private String moor(String... arguments) {
        var result = operator.moor(arguments);
        assertThat(result.exitCode())
                .as(() -> "moor %s: %s%n%s"
                        .formatted(String.join(" ", arguments), result, operator.moor("logs", "redis:cache")))
                .isZero();
        return result.output();
    }
}

package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.trust.Authority;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Identity;
import io.moorage.trust.Peer;
import io.moorage.trust.PeerRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A master and two agents on hosts of their own, as an operator sets them up, and then those who should not get in. */
@Tag("root")
@Tag("full")
@Tag("scenarios")
class ClusterOfHostsTest {
    private static final String MASTER = CabledHosts.MASTER + ":5050";

    @TempDir
    Path dir;

    private final List<MoorProcess> started = new ArrayList<>();
    private CabledHosts hosts;
    private Path secret;

    @BeforeEach
    void cable() throws Exception {
        hosts = new CabledHosts("east", "west");
        secret = dir.resolve("cluster.secret");
    }

    @AfterEach
    void end() throws Exception {
        for (var process : started) {
            process.stop();
        }
        Keepers.endBelow(dir);
        hosts.close();
    }

    @Test
    void shouldRunTasksOnAgentsThatJoinedAndTurnTheOthersAway() throws Exception {
        // given
        moor("cluster", "init", "--cluster-secret", secret.toString());
        var token = moor("cluster", "token", "--cluster-secret", secret.toString(), "--master", MASTER, "--uses", "2")
                .strip();
        var master = start("master", "master", "master", "--http", MASTER, "--cluster-secret", secret.toString());
        var eastern = CabledHosts.address(0);
        var east = start(
                "east",
                "east",
                "agent",
                "join",
                token,
                "--hostname",
                "east",
                "--ip",
                eastern,
                "--http",
                eastern + ":5051");
        var west = start("west", "west", "agent", "join", token, "--hostname", "west", "--ip", CabledHosts.address(1));
        awaitOutput(east, "Agent listening");
        awaitOutput(west, "Agent listening");

        // when
        ask("token", "token", "create", "operator", "--admin", "--save", "--secret", secret.toString());
        var app = Files.writeString(dir.resolve("hello.json"), """
                {"id": "hello", "cmd": "echo said on $HOSTNAME_OF_AGENT; exec sleep 1000", "instances": 2, "cpus": 0.1, "mem": 16,
                 "constraints": [["hostname", "UNIQUE"]]}""");
        ask("run", "run", app.toString());

        // then
        assertThat(ask("agents", "agents")).contains("east", "west");
        assertThat(ask("logs", "logs", "hello")).contains("said on");
        assertThat(master.output()).doesNotContain(token);

        // and the agent's own port knows the master's tokens
        var authority = Files.writeString(
                dir.resolve("authority.pem"), moor("cluster", "authority", "--cluster-secret", secret.toString()));
        var bearer = ask("bearer", "token", "create", "curl", "--admin", "--secret", secret.toString())
                .strip();
        assertThat(curl(authority, "/health", "")).isEqualTo("200");
        assertThat(curl(authority, "/state", "")).isEqualTo("401");
        assertThat(curl(authority, "/state", bearer)).isEqualTo("200");

        // when
        var refused = new LinkedHashMap<String, MoorProcess>();
        refused.put("does not match certificate", thief());
        refused.put(
                "expired at", withIdentity("expired", Authority.of(ClusterSecret.read(secret)), Duration.ofDays(100)));
        refused.put(
                "from another cluster",
                withIdentity("foreign", Authority.of(ClusterSecret.create(dir.resolve("other"))), Duration.ZERO));
        refused.put("No certificate was presented", agent("none"));

        // then
        for (Map.Entry<String, MoorProcess> one : refused.entrySet()) {
            assertThat(one.getValue().exitCode()).as(one.getKey()).isEqualTo(1);
            assertThat(one.getValue().output()).contains(one.getKey());
        }
        assertThat(master.output())
                .contains("does not match certificate", "from another cluster", "No certificate was presented");
        assertThat(east.alive()).isTrue();
    }

    /** The status of what the eastern agent answers to a client on the master's host that knows nothing of Moorage but its authority. */
    private String curl(Path authority, String path, String token) throws Exception {
        var command = new ArrayList<>(hosts.on("master"));
        command.addAll(List.of(
                "curl",
                "-s",
                "--cacert",
                authority.toString(),
                "-o",
                "/dev/null",
                "-w",
                "%{http_code}",
                "-H",
                "Authorization: Bearer " + token,
                "https://%s:5051%s".formatted(CabledHosts.address(0), path)));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return answer;
    }

    /** Has a certificate of the cluster, that of the other agent, and the memory of this one. */
    private MoorProcess thief() throws IOException {
        var data = Files.createDirectories(dir.resolve("thief"));
        copy(dir.resolve("east-home/data/journal"), data.resolve("journal"));
        Files.copy(dir.resolve("west-home/data/identity.pem"), data.resolve("identity.pem"));
        return agent("thief");
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (var files = Files.newDirectoryStream(from)) {
            for (var file : files) {
                if (Files.isRegularFile(file)) {
                    Files.copy(file, to.resolve(file.getFileName()));
                }
            }
        }
    }

    /** Trusts the masters of the cluster, and shows them something that is not good there. */
    private MoorProcess withIdentity(String name, Authority issuer, Duration age) throws IOException {
        var key = Identity.newKey();
        var certificate = issuer.issue(
                key.getPublic(),
                new Peer(PeerRole.AGENT, name),
                List.of(),
                Instant.now().minus(age));
        var authority = Authority.of(ClusterSecret.read(secret)).certificate();
        new Identity(key.getPrivate(), certificate, authority)
                .write(dir.resolve(name).resolve("identity.pem"));
        return agent(name);
    }

    private MoorProcess agent(String name) throws IOException {
        return start(
                "west",
                name,
                "agent",
                "--master",
                MASTER,
                "--data",
                dir.resolve(name).toString(),
                "--http",
                "127.0.0.1:0");
    }

    private MoorProcess start(String host, String name, String... arguments) throws IOException {
        var home = Files.createDirectories(dir.resolve(name + "-home"));
        var all = new ArrayList<>(List.of(arguments));
        if (!all.contains("--data")) {
            all.addAll(List.of("--data", home.resolve("data").toString()));
        }
        var process = new MoorProcess(hosts.on(host), home, name, all.toArray(String[]::new));
        started.add(process);
        return process;
    }

    private void awaitOutput(MoorProcess process, String words) {
        Outages.AWAIT
                .reporting(() -> logs(process))
                .until("'%s' is said".formatted(words), () -> process.output().contains(words));
    }

    /** A verb that asks the master, on its host, and ends. */
    private String ask(String name, String... arguments) throws Exception {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--master", "https://" + MASTER));
        var process = new MoorProcess(hosts.on("master"), dir, name, all.toArray(String[]::new));
        int code = process.exitCode();
        assertThat(code).as(() -> logs(process)).isZero();
        return process.output();
    }

    private String logs(MoorProcess last) {
        var all = new StringBuilder();
        all.append(last.output());
        started.forEach(process -> all.append("\n----\n").append(process.output()));
        return all.toString();
    }

    /** A verb that needs no master, in this process. */
    private String moor(String... arguments) {
        return new InProcessMoor(dir, Map.of()).succeed(arguments);
    }
}

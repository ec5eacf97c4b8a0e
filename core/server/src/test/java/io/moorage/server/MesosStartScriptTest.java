package io.moorage.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A script that would start a cluster of Mesos starts one of Moorage. */
@Tag("system")
class MesosStartScriptTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private Path directory;

    @BeforeEach
    void runTheScript() throws IOException, InterruptedException {
        // A socket's path is short, and the names that JUnit gives are long.
        directory = Files.createTempDirectory("moor");
        var moor = "%s -cp %s io.moorage.cli.Moor "
                .formatted(
                        Path.of(System.getProperty("java.home"), "bin", "java"), System.getProperty("java.class.path"));
        var script = new ProcessBuilder("sh", "src/test/resources/start-mesos-cluster.sh").inheritIO();
        script.environment().put("MASTER", moor + "master");
        script.environment().put("AGENT", moor + "agent");
        script.environment().put("DIR", directory.toString());
        script.environment().put("HOME", directory.toString());
        assertThat(script.start().waitFor()).isZero();
    }

    @AfterEach
    void endWhatItStarted() throws IOException {
        for (var pid : Files.readAllLines(directory.resolve("pids"))) {
            ProcessHandle.of(Long.parseLong(pid)).ifPresent(process -> {
                process.destroy();
                process.onExit().join();
            });
        }
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void shouldStartAClusterThatToolsOfMesosFindAsItWas() throws IOException {
        // when
        var master = client(Files.readString(directory.resolve("zk")).strip());
        var agent = awaitAgent(master);

        // then
        assertThat(agent.path("hostname").asText()).isEqualTo("localhost");
        assertThat(agent.path("attributes").toString()).isEqualTo("{\"level\":3.0,\"rack\":\"r1\"}");
        assertThat(agent.at("/resources/cpus").asDouble()).isEqualTo(16);
        assertThat(master.get("/flags").json().path("flags").toString())
                .contains(
                        "\"agent_ping_timeout\":\"1secs\"",
                        "\"max_agent_ping_timeouts\":\"60\"",
                        "\"offer_timeout\":\"10mins\"",
                        "\"work_dir\":\"%s\"".formatted(directory.resolve("master")),
                        "\"log_dir\":\"%s\"".formatted(directory.resolve("log")));
        for (var page : List.of("/state", "/state-summary")) {
            assertThat(master.get(page).json().path("cluster").asText()).isEqualTo("traces");
            assertThat(master.get(page).json().path("hostname").asText()).isEqualTo("localhost");
        }
        assertThat(master.get("/weights").json().toString()).isEqualTo("[{\"role\":\"trace\",\"weight\":2.5}]");
        assertThat(master.get("/files/read?path=/master/log&offset=0")
                        .json()
                        .path("data")
                        .asText())
                .contains("Listening on http://127.0.0.1:");

        // when
        var itself = client(agent.path("pid").asText().replace("slave(1)@", ""));

        // then
        assertThat(itself.get("/state").json().path("id")).isEqualTo(agent.path("id"));
        assertThat(itself.get("/files/read?path=/slave/log&offset=0")
                        .json()
                        .path("data")
                        .asText())
                .contains("Agent '");
        assertThat(Files.readString(directory.resolve("agent.out")))
                .contains("moor: ignoring --hostname_lookup: hostnames are not looked up.");
    }

    private static MasterClient client(String address) {
        return new MasterClient(MasterAddress.parse(address, "test"), "test");
    }

    private static JsonNode awaitAgent(MasterClient master) {
        return Await.atMost(PATIENCE)
                .retryingOn(FailedException.class)
                .until(
                        "an active agent",
                        () -> master.get("/slaves").json().at("/slaves/0"),
                        agent -> agent.path("active").asBoolean());
    }
}

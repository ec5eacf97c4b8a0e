package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.Keepers;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Three masters and an agent in processes of their own; the master that leads is killed, and the next one stopped for a while. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the keeper of process tasks is Linux' own")
@Tag("system")
class LostLeaderTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String APP = "/v2/apps/sleeper";

    private final Map<String, MoorProcess> masters = new LinkedHashMap<>();
    private Path home;
    private MoorProcess agent;

    @BeforeEach
    void start() throws IOException {
        home = Files.createTempDirectory("moor"); // a socket's path is short, and the names that JUnit gives are long
        var all = String.join(",", List.of(freeAddress(), freeAddress(), freeAddress()));
        for (var address : all.split(",")) {
            var data = home.resolve("m" + (masters.size() + 1));
            masters.put(
                    address,
                    new MoorProcess(
                            home,
                            data.getFileName().toString(),
                            "master",
                            "--http",
                            address,
                            "--masters",
                            all,
                            "--quorum",
                            "2",
                            "--agent-ping-timeout",
                            "1",
                            "--max-agent-ping-timeouts",
                            "60",
                            "--data",
                            data.toString()));
        }
        agent = new MoorProcess(
                home,
                "agent",
                "agent",
                "--master",
                all,
                "--master-silence",
                "20",
                "--http",
                "127.0.0.1:0",
                "--data",
                home.resolve("a").toString());
    }

    /** With a free port two above it, where the registry will listen. */
    static String freeAddress() {
        return "127.0.0.1:" + Ports.freeForMaster();
    }

    @AfterEach
    void end() throws Exception {
        for (var master : masters.values()) {
            master.signal("CONT");
        }
        agent.stop();
        for (var master : masters.values()) {
            master.stop();
        }
        Keepers.endBelow(home);
        try (var paths = Files.walk(home)) {
            paths.sorted(Comparator.reverseOrder())
                    .forEach(path -> path.toFile().delete());
        }
    }

    @Test
    @Tag("full")
    @Tag("faults")
    void shouldGoOnWithoutTheMasterThatLed() throws Exception {
        // given: an app that a master took which does not lead
        var first = leader(List.copyOf(masters.keySet()));
        var standby = others(first).getFirst();
        awaitAgentAt(standby);
        var taken = client(standby)
                .post(
                        "/v2/apps",
                        Optional.of(JSON.readTree(
                                "{\"id\":\"sleeper\",\"cmd\":\"exec sleep 1000\",\"cpus\":0.1,\"mem\":16}")));
        assertThat(taken.ok()).as("%s", taken).isTrue();
        var task = running(standby, 1).path(0).path("id").asText();

        // when
        masters.get(first).killHard();

        // then
        var second = leader(others(first));
        assertThat(second).isNotEqualTo(first);
        assertThat(running(standby, 1).path(0).path("id").asText()).isEqualTo(task);
        assertThat(client(standby).put(APP, JSON.readTree("{\"instances\":2}")).ok())
                .isTrue();
        assertThat(running(standby, 2).findValuesAsText("id")).contains(task);

        // and when: the first one is back, and the second hears and says nothing for a while
        masters.get(first).startAgain();
        await(
                "it stands by",
                () -> json(first, "/moorage/v1/ready").path("leader").asText().equals(second));
        masters.get(second).signal("STOP");
        var third = leader(others(second));
        awaitAgentAt(third);
        assertThat(running(third, 2).findValuesAsText("id")).contains(task);
        masters.get(second).signal("CONT");

        // then: it knows that it was deposed
        await(
                "it stands by",
                () -> json(second, "/moorage/v1/ready").path("leader").asText().equals(third));
        assertThat(running(second, 2).findValuesAsText("id")).contains(task);
    }

    private void awaitAgentAt(String master) {
        await(
                "the agent is at " + master,
                () -> json(master, "/moorage/v1/state")
                        .path("agents")
                        .path(0)
                        .path("connected")
                        .asBoolean());
    }

    private List<String> others(String one) {
        return masters.keySet().stream().filter(address -> !address.equals(one)).toList();
    }

    /** The one that says of itself that it leads. */
    private String leader(List<String> among) {
        return Outages.AWAIT
                .reporting(this::logs)
                .untilPresent(
                        "one of %s leads".formatted(among),
                        () -> among.stream()
                                .filter(address -> {
                                    var ready = client(address).get("/moorage/v1/ready");
                                    return ready.ok() && !ready.json().has("leader");
                                })
                                .findFirst());
    }

    /** The app's tasks, once so many run. */
    private JsonNode running(String master, int instances) {
        return Outages.AWAIT.reporting(this::logs).untilPresent("%d run".formatted(instances), () -> {
            var tasks = json(master, APP + "/tasks").path("tasks");
            return Optional.of(tasks)
                    .filter(all -> all.size() == instances
                            && all.findValuesAsText("state").stream().allMatch("TASK_RUNNING"::equals));
        });
    }

    private void await(String what, Supplier<Boolean> look) {
        Outages.AWAIT.reporting(this::logs).until(what, look::get);
    }

    private static MasterClient client(String master) {
        return new MasterClient(MasterAddress.parse(master, "the test"), "the test");
    }

    private static JsonNode json(String master, String path) {
        var answer = client(master).get(path);
        assertThat(answer.ok()).as("GET %s of %s: %s", path, master, answer).isTrue();
        return answer.json();
    }

    private String logs() {
        var all = new StringBuilder();
        masters.forEach((address, process) -> all.append(address).append('\n').append(process.output()));
        return all.append("agent\n").append(agent.output()).toString();
    }
}

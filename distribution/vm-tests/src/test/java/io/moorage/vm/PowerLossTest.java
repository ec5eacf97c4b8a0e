package io.moorage.vm;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.testing.VirtualMachine;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts the power of a packaged master and agent while clients write and tasks run, and while they recover. */
@Tag("full")
@Tag("vm")
@Tag("root")
class PowerLossTest {
    private static final VirtualMachine GUEST = new VirtualMachine(Path.of("target/power-guest"));
    private static final int ROUNDS = 3;
    /** Of each kind and round. The guest waits for more, since the console can lack its last lines. */
    private static final int ACKNOWLEDGED_MIN = 15;

    private static final String NAME = "((?:weight|secret|app)\\d+-\\d+)";

    @AfterAll
    static void stopGuest() throws Exception {
        if (System.getenv("MOORAGE_VM_KEEP") == null) {
            GUEST.stop();
        }
    }

    @Test
    void shouldKeepWhatWasAcknowledgedAndStartByItself(@TempDir Path packages) throws Exception {
        startCluster(packages);
        var agents = agentIds();
        assertThat(agents).hasSize(1);

        for (int round = 1; round <= ROUNDS; round++) {
            // when
            GUEST.check("power", "start_writes " + round);
            int succeeded = succeededTasks();
            GUEST.cutPower();
            if (round == 2) {
                cutPowerDuringStartOf("master");
                cutPowerDuringStartOf("agent");
            }

            // then
            GUEST.check("power", "check_start");
            GUEST.check("package", "after_reboot");
            var acknowledged = find("response 2\\d\\d \\S+/" + NAME + "\\r?\\n", GUEST.console());
            // On the emulated CPU, the first request after a start can time out. It is then not acknowledged.
            for (var kind : List.of("weight", "secret", "app")) {
                var prefix = kind + round + "-";
                assertThat(acknowledged)
                        .filteredOn(name -> name.startsWith(prefix))
                        .hasSizeGreaterThanOrEqualTo(ACKNOWLEDGED_MIN);
            }
            assertThat(storedNames()).containsAll(acknowledged);
            assertThat(succeededTasks()).isGreaterThan(succeeded);
            assertThat(agentIds()).isEqualTo(agents);
            assertThat(GUEST.run("cat /dev/shm/starts").lines())
                    .as("the secret, as written to the volume by each start")
                    .containsSubsequence(Collections.nCopies(round + 1, "sesame"))
                    .containsOnly("sesame");
        }
    }

    private static void startCluster(Path packages) throws Exception {
        DebianPackages.buildOldAndNew(packages);
        GUEST.start();
        GUEST.copy(packages.toString(), "/opt", "old");
        GUEST.copy(".", "/opt", "guest");
        GUEST.check("package", "first_install", "configure");
        GUEST.check("power", "configure");
        GUEST.reboot();
        GUEST.check("package", "start_cluster");
        GUEST.check("power", "start_workloads");
    }

    private static void cutPowerDuringStartOf(String server) throws Exception {
        GUEST.check("power", "await_first_write " + server);
        GUEST.cutPower();
    }

    private static List<String> storedNames() throws Exception {
        return find(NAME + "\"", get("/moorage/v1/weights") + get("/moorage/v1/secrets") + get("/v2/apps"));
    }

    private static int succeededTasks() throws Exception {
        return Integer.parseInt(
                find("\"succeeded\":(\\d+)", get("/moorage/v1/batch/array")).getFirst());
    }

    private static List<String> agentIds() throws Exception {
        return find("\"id\":\"([^\"]+)\"", get("/slaves")).stream()
                .filter(id -> id.matches(".*-A\\d+"))
                .toList();
    }

    private static String get(String path) throws Exception {
        return GUEST.run("curl --silent --fail https://127.0.0.1:5050" + path);
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}

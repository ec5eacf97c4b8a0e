package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.Fault;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three masters with small disks of their own, an archive and an agent. Each test continues with the cluster that the previous one left. */
@Tag("root")
@Tag("gate")
@Tag("faults")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LeaderFaultsTest {
    private static final Path PLUGINS = Path.of("../launcher/target/plugins");
    private static final String BATCH = "/moorage/v1/batch";
    private static final String JOB = """
            {"id": "short", "command": "echo done", "array": 10, "cpus": 0.1, "mem": 16}""";

    private final List<String> addresses =
            IntStream.range(0, 3).mapToObj(i -> Ports.masterAddress()).toList();
    private final List<MoorProcess> processes = new ArrayList<>();
    private Path home;
    private int leader;
    private int standby;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        var all = String.join(",", addresses);
        for (int i = 0; i < addresses.size(); i++) {
            var disk = Files.createDirectory(disk(i)).toString();
            CabledHosts.run("mount", "-t", "tmpfs", "-o", "size=96m", "tmpfs", disk);
            launch(
                    "m" + i,
                    "master --http %s --masters %s --data %s --archive %s"
                            .formatted(addresses.get(i), all, disk, home.resolve("archive")));
        }
        launch(
                "agent",
                "agent --http 127.0.0.1:%d --master %s --data %s --runtime process --resources cpus:4;mem:4096;disk:4096"
                        .formatted(Ports.free(), all, home.resolve("agent")));
    }

    @BeforeEach
    void findLeader() {
        for (int i = 0; i < addresses.size(); i++) {
            var master = client(i);
            FaultCluster.await(
                    "the master serves jobs",
                    () -> master.answers() && master.get(BATCH).ok());
        }
        FaultCluster.await(
                "the agent is registered",
                () -> !client(0).get("/moorage/v1/state").json().path("agents").isEmpty());
        leader = addresses.indexOf(client(0)
                .get("/moorage/v1/masters")
                .json()
                .path("masters")
                .valueStream()
                .filter(master -> master.path("state").asText().equals("LEADS"))
                .findFirst()
                .orElseThrow()
                .path("address")
                .asText());
        standby = (leader + 1) % addresses.size();
    }

    /** A leader with a full disk may exit at any write, so one that is still alive may be about to exit. */
    @AfterEach
    void repairLeader() throws IOException {
        if (Files.deleteIfExists(disk(leader).resolve("other"))) {
            processes.get(leader).stop();
            processes.get(leader).startAgain();
        }
    }

    @AfterAll
    void stop() throws Exception {
        processes.reversed().forEach(MoorProcess::stop);
        for (int i = 0; i < addresses.size(); i++) {
            CabledHosts.run("umount", "--lazy", disk(i).toString());
        }
    }

    @Test
    @Order(1)
    void shouldKeepTheHistoryAndLogsOfALeaderWithAFullDisk() throws Exception {
        // given
        FullDiskTest.fill(disk(leader).resolve("other"));
        assertThat(moor().run("doctor").text()).contains("only 0 MiB free on the master " + addresses.get(leader));

        // when
        assertThat(client(leader).post(BATCH, Optional.of(Json.read(JOB))).ok()).isTrue();

        // then
        FaultCluster.await(
                "ten finished tasks are archived",
                () -> history()
                                .valueStream()
                                .filter(task -> task.at("/end/outcome").asText().equals("finished")
                                        && task.path("archive").asText().equals("stored"))
                                .count()
                        == 10);
        assertThat(history()).hasSize(10);
        assertThat(processes.get(leader).output()).contains("Cannot write the task history");
    }

    @Test
    @Order(2)
    void shouldExitWhenTheLeaderCannotWriteItsRegistry() throws Exception {
        // given
        FullDiskTest.fill(disk(leader).resolve("other"));

        // when
        int confirmed = 0;
        while (confirmed < FullDiskTest.APPS_MAX && FullDiskTest.post(client(leader), confirmed)) {
            confirmed++;
        }

        // then
        assertThat(processes.get(leader).exitCode()).isEqualTo(1);
        assertThat(processes.get(leader).output()).contains("Check disk space");
        FaultCluster.await(
                "another master leads", () -> client(standby).get("/v2/apps").ok());
        assertThat(client(standby).get("/v2/apps").json().path("apps").size()).isBetween(confirmed, confirmed + 1);
    }

    @Test
    @Order(3)
    void shouldNotCreateADeletedJobFromARequestThatWaitedInAPausedStandby() throws Exception {
        var job = JOB.replace("short", "deleted");
        try (var socket = new Socket(
                InetAddress.getLoopbackAddress(), client(standby).address().port())) {
            // given
            processes.get(standby).signal("STOP");
            Fault.STANDBY_PAUSED.record();
            socket.getOutputStream()
                    .write(
                            "POST %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(BATCH, job.length(), job)
                                    .getBytes(StandardCharsets.US_ASCII));
            assertThat(client(leader).post(BATCH, Optional.of(Json.read(job))).ok())
                    .isTrue();
            FaultCluster.await(
                    "the standby is missed",
                    () -> client(leader)
                            .get("/moorage/v1/masters")
                            .json()
                            .path("masters")
                            .valueStream()
                            .filter(master -> master.path("address").asText().equals(addresses.get(standby)))
                            .anyMatch(master -> master.path("state").asText().equals("SILENT")));
            FaultCluster.await(
                    "the job is deleted",
                    () -> client(leader).delete(BATCH + "/deleted").notFound());

            // when
            processes.get(standby).signal("CONT");

            // then
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("503", "was paused");
            assertThat(client(leader).get(BATCH + "/deleted").notFound()).isTrue();
        }
    }

    private JsonNode history() {
        try {
            return client(standby).get("/moorage/v1/history/tasks").json().path("tasks");
        } catch (FailedException failover) {
            return Json.object();
        }
    }

    private void launch(String name, String arguments) throws IOException {
        processes.add(new MoorProcess(home, PLUGINS, name, arguments.split(" ", -1)));
    }

    private Path disk(int master) {
        return home.resolve("disk" + master);
    }

    private MasterClient client(int master) {
        return new MasterClient(MasterAddress.parse(addresses.get(master), "the test"), "the test");
    }

    private InProcessMoor moor() {
        return new InProcessMoor(home, Map.of("MOOR_MASTER", addresses.get(standby)));
    }
}

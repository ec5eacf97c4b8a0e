package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterAddress;
import io.moorage.cli.client.MasterClient;
import io.moorage.testing.Fault;
import io.moorage.testing.MoorProcess;
import io.moorage.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk of a master is full: it can decide nothing, so its process ends, for whoever keeps it running to know. */
@Tag("root")
@Tag("full")
@Tag("faults")
class FullDiskTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    static final int APPS_MAX = 200;
    /** Of each app, which has eight. */
    private static final int LABEL_LENGTH = 30_000;

    @TempDir
    Path home;

    private Path disk;
    private MoorProcess master;

    @BeforeEach
    void mount() throws Exception {
        disk = Files.createDirectory(home.resolve("disk"));
        run("mount", "-t", "tmpfs", "-o", "size=64m", "tmpfs", disk.toString());
    }

    @AfterEach
    void unmount() throws Exception {
        master.stop();
        run("umount", "--lazy", disk.toString());
    }

    private static void run(String... command) throws Exception {
        var process = new ProcessBuilder(command).inheritIO().start();
        assertThat(process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0)
                .as(String.join(" ", command))
                .isTrue();
    }

    @Test
    void shouldEndAndComeBackWithAllThatItConfirmed() throws Exception {
        // given
        var address = "127.0.0.1:" + Ports.free();
        master = new MoorProcess(home, "master", "master", "--http", address, "--data", disk.toString());
        var client = new MasterClient(MasterAddress.parse(address, "the test"), "the test");
        awaitService(client);
        fill(disk.resolve("other"));

        // when
        int confirmed = 0;
        while (confirmed < APPS_MAX && post(client, confirmed)) {
            confirmed++;
        }

        // then
        assertThat(confirmed).isBetween(1, APPS_MAX - 1);
        assertThat(master.exitCode()).isEqualTo(1);
        assertThat(master.output()).contains("Check disk space");

        // and when
        Files.delete(disk.resolve("other"));
        master.startAgain();
        awaitService(client);

        // then
        assertThat(client.get("/v2/apps").json().path("apps").size()).isBetween(confirmed, confirmed + 1);
    }

    static boolean post(MasterClient client, int number) throws IOException {
        var app = JSON.createObjectNode()
                .put("id", "app-" + number)
                .put("cmd", "true")
                .put("instances", 0);
        var labels = app.putObject("labels");
        for (int label = 0; label < 8; label++) {
            labels.put("label-" + label, "x".repeat(LABEL_LENGTH));
        }
        try {
            return client.post("/v2/apps", Optional.of(app)).ok();
        } catch (FailedException ended) {
            return false;
        }
    }

    static void fill(Path file) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            var bytes = new byte[64 * 1024];
            while (true) {
                out.write(bytes);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
            Fault.MASTER_DISK_FULL.record();
        }
    }

    private void awaitService(MasterClient client) {
        Outages.AWAIT
                .reporting(master::output)
                .until(
                        "the service framework answers",
                        () -> client.get("/v2/apps").ok());
    }
}

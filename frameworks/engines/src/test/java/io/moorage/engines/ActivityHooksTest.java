package io.moorage.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hooks that decide whether a worker can be handed over, with a fake {@code curl}. */
class ActivityHooksTest {
    /** Describes workers whose work would fail if they left. */
    private static final String CURL = """
            #!/bin/sh
            for url; do :; done
            case $url in
              */"$FAILING") exit 28 ;;
              */jobs) echo '{"jobs":[{"id":"j","status":"RUNNING"}]}' ;;
              */jobs/j/config) echo '{"restart-strategy":"Cluster level default restart strategy"}' ;;
              */jobmanager/config) echo '[{"key":"restart-strategy.type","value":"none"}]' ;;
              */taskmanagers/*) echo '{"slotsNumber":1,"freeSlots":0}' ;;
              */node/apps) echo '{"app":[{"state":"RUNNING"}]}' ;;
              */node/containers) echo '{"container":[{"id":"container_1_0001_01_000001","state":"RUNNING"}]}' ;;
            esac
            """;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "flink,nothing,pinned",
        "flink,jobs,''",
        "flink,jobmanager/config,pinned",
        "hadoop,nothing,pinned",
        "hadoop,containers,''"
    })
    void shouldNotUnpinAWorkerWhenARequestFails(String engine, String failing, String report) throws Exception {
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("curl"), CURL), PosixFilePermissions.fromString("rwx------"));
        var hook = directory.resolve("hook");
        try (var source = getClass().getResourceAsStream("template/" + engine + "/bin/hook")) {
            Files.copy(Objects.requireNonNull(source), hook);
        }
        var command = new ProcessBuilder("sh", "-e", hook.toString(), "activity").redirectErrorStream(true);
        command.environment().put("PATH", directory + ":" + System.getenv("PATH"));
        command.environment().put("COMPONENT", "nodemanager");
        command.environment().put("FAILING", failing);

        var process = command.start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8).strip())
                .isEqualTo(report);
        assertThat(process.waitFor()).isEqualTo(report.isEmpty() ? 28 : 0);
    }
}

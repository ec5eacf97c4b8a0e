package io.moorage.agent.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.agent.daemon.disk.SandboxUsage;
import io.moorage.agent.daemon.disk.TaskLog;
import io.moorage.api.FrameworkId;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrimmedOutputTest {
    private static final String OUTPUT = "123456789\n".repeat(100_000);

    @TempDir
    private Path directory;

    @Test
    void shouldFreeOldOutputAndServeTheRestAtItsOffsets() throws Exception {
        try (var agent = new RunningAgent(directory)) {
            // given
            var task = agent.launch(new FrameworkId("f"), "t", Map.of());
            var stdout = Files.writeString(
                    Files.createDirectories(Path.of(task.sandbox())).resolve("stdout"), OUTPUT);

            // when
            new TaskLog(stdout).trimTo(200_000);

            // then
            var read = new JsonObject(
                    agent.get("/files/read?offset=5&length=10&path=" + stdout).body());
            assertThat(read.getLong("offset")).isEqualTo(786_440);
            assertThat(read.getString("data")).isEqualTo("123456789\n");
            assertThat(agent.get("/files/download?path=" + stdout).body())
                    .isEqualTo("[moorage: 786440 bytes of output were trimmed]\n" + OUTPUT.substring(786_440));
            var usages = SandboxUsage.measure(List.of(task));
            assertThat(usages.getFirst().usedBytes()).isBetween(200_000L, 300_000L);
            assertThat(SandboxUsage.toEvict(usages, 100_000, 0)).isPresent();
            assertThat(SandboxUsage.toEvict(usages, 500_000, 0))
                    .as("would not free enough")
                    .isEmpty();
            assertThat(SandboxUsage.toEvict(usages, 100_000, 500_000))
                    .as("barely over its request")
                    .isEmpty();
        }
    }

    @Test
    void shouldNotTrimThroughLinks() throws Exception {
        var data = Files.writeString(directory.resolve("data"), OUTPUT);

        var symbolic = new TaskLog(Files.createSymbolicLink(directory.resolve("stdout"), data));
        assertThatThrownBy(() -> symbolic.trimTo(1))
                .hasMessageMatching(".* (is not a regular file|has a second hard link)");
        var hard = new TaskLog(Files.createLink(directory.resolve("stderr"), data));
        assertThatThrownBy(hard::clear).hasMessageMatching(".* (is not a regular file|has a second hard link)");

        assertThat(Files.readString(data)).isEqualTo(OUTPUT);
    }
}

package io.moorage.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Shows that a {@link Soak} can fail: it must find leaks that a Java agent adds, and a write that is undone without its knowledge. */
@Tag("root")
@Tag("docker")
@Tag("hosts")
@Tag("buildah")
@Tag("pebble")
@Tag("restic")
@Tag("uv")
@Tag("full")
@Tag("soak")
class SeededSoakTest {
    private Soak soak;

    @AfterEach
    void stop() throws Exception {
        soak.stop();
    }

    @Test
    void shouldFindEachLeakAndALostWrite(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        // given
        soak = new Soak(directory);
        soak.start();
        var leaks = Map.of("leader", "HEAP_KIB", "standby", "THREADS", "proxy", "DESCRIPTORS", "agent", "INODES");
        var jar = agentJar(directory);

        // when
        for (var process : soak.cluster().watched()) {
            if (leaks.containsKey(process.name())) {
                var jvm = VirtualMachine.attach(Long.toString(process.pid()));
                jvm.loadAgent(jar.toString(), leaks.get(process.name()) + ":" + process.data());
                jvm.detach();
            }
        }

        // then
        assertThat(soak.findGrowth(List.of(SoakFault.KILL_AGENT, SoakFault.DRAIN_AGENT), Duration.ofMinutes(2)))
                .contains("leader HEAP_KIB", "standby THREADS", "proxy DESCRIPTORS", "agent INODES")
                .doesNotContain("leader THREADS", "standby DESCRIPTORS", "proxy INODES", "keeper HEAP_KIB");

        // when the oldest app of SoakWrites disappears
        soak.cluster().api().change("DELETE", "/v2/apps/writes/w000000?force=true", "");

        // then
        assertThatThrownBy(() -> soak.verify(SoakFault.Damage.NONE))
                .hasMessageContaining("acknowledged apps")
                .hasMessageContaining("/writes/w000000");
    }

    private static Path agentJar(Path directory) throws IOException {
        var file = directory.resolve("leak.jar");
        var compiled = LeakingAgent.class.getName().replace('.', '/') + ".class";
        try (var jar = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
            Files.writeString(
                    Files.createDirectories(jar.getPath("META-INF")).resolve("MANIFEST.MF"),
                    "Agent-Class: %s\n".formatted(LeakingAgent.class.getName()));
            Files.createDirectories(jar.getPath(compiled).getParent());
            Files.copy(Path.of("target/test-classes", compiled), jar.getPath(compiled));
        }
        return file;
    }
}

package io.moorage.agent.runtime.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.moorage.agent.runtime.HostUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineInstallationsTest {
    @TempDir
    Path directory;

    @Test
    void shouldRemoveTheOldestFirstAndSpareThoseOfRunningAndStartingTasks() throws IOException {
        var used = install("moorage-engines-7/ray-1", 90);
        var oldest = install("home/.cache/moorage/engines/ray-2", 60);
        var newer = install("moorage-engines-7/ray-3", 30);
        var starting = install("moorage-engines-7/ray-4", 0);
        Files.createSymbolicLink(used.resolveSibling("link"), install("elsewhere/ray-5", 99));
        Files.createSymbolicLink(
                Files.createDirectory(directory.resolve(".engine")).resolve("home"), used);
        var task = new ProcessBuilder("cat").directory(directory.toFile()).start();
        try {
            var engines = engines(HostUsers.agentAlone());
            assertThat(engines.measure()).isEqualTo(4_000);
            assertThat(engines.removeOne(Path.of("/proc")))
                    .as("for another disk")
                    .isFalse();

            assertThat(engines.removeOne(directory)).isTrue();
            assertThat(oldest).doesNotExist();
            assertThat(engines.removeOne(directory)).isTrue();
            assertThat(newer).doesNotExist();
            assertThat(engines.removeOne(directory)).isFalse();

            assertThat(starting.resolve(".installed")).exists();
            assertThat(engines.measure()).isEqualTo(2_000);
        } finally {
            task.destroy();
        }
    }

    @Test
    @Tag("root")
    void shouldRemoveOnlyWhatTheUserOfTheCacheCould() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "Only root can switch users.");
        var roots = install("moorage-engines-1900000001/ray-1", 90);
        var users = install("moorage-engines-1900000001/ray-2", 60);
        for (var path : List.of(directory, users.getParent(), users)) {
            Files.setAttribute(path, "unix:uid", 1_900_000_001);
        }
        var engines = engines(HostUsers.named());
        engines.measure();

        assertThat(engines.removeOne(directory)).isTrue();

        assertThat(users).doesNotExist();
        assertThat(roots.resolve("program")).exists();
    }

    private EngineInstallations engines(HostUsers users) throws IOException {
        var passwd = Files.writeString(
                directory.resolve("passwd"), "broken\nuser:x:7:7::%s/home:/bin/sh\n".formatted(directory));
        return new EngineInstallations(users, passwd, directory);
    }

    private Path install(String name, int minutesAgo) throws IOException {
        var home = Files.createDirectories(directory.resolve(name));
        Files.createFile(directory.resolve(name + ".lock"));
        Files.write(home.resolve("program"), new byte[1000]);
        Files.setLastModifiedTime(
                Files.createFile(home.resolve(".installed")),
                FileTime.from(Instant.now().minus(Duration.ofMinutes(minutesAgo))));
        return home;
    }
}

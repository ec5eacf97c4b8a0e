package io.moorage.agent.runtime.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentCacheTest {
    private static final ContainerId TASK = new ContainerId("task");

    @TempDir
    private Path host;

    private Path directory;
    private EnvironmentCache cache;

    @BeforeEach
    void start() throws IOException {
        directory = Files.createDirectory(host.resolve("python"));
        Files.createSymbolicLink(host.resolve("python3"), Files.createFile(host.resolve("python3.11")));
        cache = new EnvironmentCache(directory);
        cache.recover(Map.of());
    }

    @Test
    void shouldMakeAnEnvironmentReadOnlyWithoutFollowingItsLinks() throws IOException {
        var before = Files.getPosixFilePermissions(host.resolve("python3.11"));

        var environment = add("a1", installed());

        assertThat(cache.use(environment)).isTrue();
        assertThat(mode(environment.resolve("bin"))).isEqualTo("r-xr-x---");
        assertThat(mode(environment.resolve("module.py"))).isEqualTo("r--r-----");
        assertThat(Files.getPosixFilePermissions(host.resolve("python3.11"))).isEqualTo(before);
    }

    @Test
    void shouldEvictTheLeastRecentlyLaunchedEnvironmentThatNoTaskUses() throws IOException {
        var running = add("a1", installed());
        var launched = add("a2", installed());
        var idle = add("a3", installed());
        Files.setLastModifiedTime(directory.resolve("a1.installed"), FileTime.fromMillis(1000));
        Files.setLastModifiedTime(directory.resolve("a2.installed"), FileTime.fromMillis(2000));
        Files.setLastModifiedTime(directory.resolve("a3.installed"), FileTime.fromMillis(3000));
        cache.retain(TASK, running);
        cache.use(launched);
        long bytes = cache.usedBytes();

        assertThat(cache.removeOne(host)).isTrue();

        assertThat(idle).doesNotExist();
        assertThat(cache.usedBytes()).isPositive().isEqualTo(bytes / 3 * 2);
        assertThat(cache.removeOne(host)).isTrue();
        assertThat(cache.removeOne(host)).isFalse();
        assertThat(cache.use(running)).isTrue();
        cache.unpin(TASK);
        assertThat(cache.removeOne(host)).isTrue();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldKeepEnvironmentsAndDeleteUnfinishedOnesAfterARestart() throws IOException {
        var environment = add("a1", installed());
        var unfinished = Files.createDirectories(cache.temporary().resolve("environment"));
        cache.usedBytes();
        assertThat(unfinished).exists();

        var restarted = new EnvironmentCache(directory);

        assertThat(restarted.removeOne(host)).as("before the tasks are known").isFalse();
        restarted.recover(Map.of(TASK, environment));
        assertThat(restarted.usedBytes()).isPositive();
        assertThat(restarted.removeOne(host)).isFalse();
        assertThat(restarted.use(environment)).isTrue();
        assertThat(unfinished).doesNotExist();
    }

    @Test
    void shouldReplaceAnEnvironmentWhenTheHostsPythonChanges() throws IOException {
        var environment = add("a1", installed());

        Files.delete(host.resolve("python3"));
        assertThat(cache.use(environment)).isFalse();
        Files.createSymbolicLink(host.resolve("python3"), Files.createFile(host.resolve("python3.12")));
        assertThat(cache.use(environment)).isFalse();

        assertThat(cache.use(add("a1", installed()))).isTrue();
    }

    @Test
    void shouldRejectAnInstallationThatIsALinkOrTooDeep() throws IOException {
        var target = installed();
        var link = Files.createSymbolicLink(host.resolve("link"), target);
        var deep = installed();
        Files.createDirectories(deep.resolve("d/".repeat(ReadOnlyTree.DEPTH_MAX + 1)));

        assertThatThrownBy(() -> add("a1", link)).hasMessageContaining("no directory");
        assertThatThrownBy(() -> add("a1", deep)).hasMessageContaining("128 levels");

        assertThat(mode(target)).startsWith("rwx");
        assertThat(directory).isEmptyDirectory();
    }

    private Path installed() throws IOException {
        var installed = Files.createTempDirectory(host, "environment");
        Files.createSymbolicLink(
                Files.createDirectory(installed.resolve("bin")).resolve("python"), host.resolve("python3"));
        Files.createLink(installed.resolve("same.py"), Files.writeString(installed.resolve("module.py"), "x = 1"));
        return installed;
    }

    private Path add(String name, Path installed) throws IOException {
        cache.add(installed, Optional.empty(), directory.resolve(name));
        return directory.resolve(name);
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}

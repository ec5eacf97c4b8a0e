package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldTemporaryFilesTest {
    private final Instant now = Instant.now();

    @TempDir
    Path directory;

    private Path teamsFile(String name) throws IOException {
        var file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "x");
        return Files.getAttribute(file, "unix:uid").equals(0) ? Files.setAttribute(file, "unix:uid", 54_321) : file;
    }

    private boolean removeAfter(int days, Path disk) {
        return new OldTemporaryFiles(directory.resolve("var-tmp"), () -> now.plus(Duration.ofDays(days)))
                .removeFrom(disk);
    }

    @Test
    void shouldRemoveOnlyFilesOfThatDiskThatWereUnusedForAWeek() throws IOException {
        var unused = teamsFile("var-tmp/1/cache/unused");
        var extracted = Files.setLastModifiedTime(teamsFile("var-tmp/1/extracted"), FileTime.fromMillis(0));
        Files.setAttribute(extracted, "lastAccessTime", FileTime.fromMillis(0));
        var read = Files.setAttribute(
                teamsFile("var-tmp/2/read"), "lastAccessTime", FileTime.from(now.plus(Duration.ofDays(5))));
        var outside = teamsFile("outside/file");
        Files.createSymbolicLink(directory.resolve("var-tmp/1/link"), outside.getParent());

        assertThat(removeAfter(6, directory)).isFalse();
        assertThat(removeAfter(8, Path.of("/proc"))).isFalse();
        assertThat(extracted).exists();

        assertThat(removeAfter(8, directory)).isTrue();
        assertThat(removeAfter(8, directory)).isFalse();
        assertThat(unused).doesNotExist();
        assertThat(extracted).doesNotExist();
        assertThat(read).exists();
        assertThat(outside).exists();
    }
}

package io.moorage.agent.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldTemporaryFilesTest {
    private final Instant now = Instant.now();

    @TempDir
    Path directory;

    private Path file(String name) throws IOException {
        var file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "x");
    }

    private FileTime day(int day) {
        return FileTime.from(now.plus(Duration.ofDays(day)));
    }

    private boolean removeOnDay(int day, Path disk) {
        return new OldTemporaryFiles(directory.resolve("var-tmp"), day(day)::toInstant).removeOne(disk);
    }

    @Test
    void shouldRemoveADirectoryOfThatDiskAfterAWeekWithoutFollowingLinks() throws IOException {
        var extracted = Files.setLastModifiedTime(file("var-tmp/54321/cache/file"), day(-100));
        Files.setAttribute(extracted, "lastAccessTime", day(-100));
        var outside = file("outside/file");
        Files.createSymbolicLink(directory.resolve("var-tmp/54321/link"), outside.getParent());
        Files.setLastModifiedTime(directory.resolve("var-tmp/54321"), day(-100));

        assertThat(removeOnDay(6, directory)).isFalse();
        assertThat(removeOnDay(8, Path.of("/proc"))).isFalse();
        assertThat(removeOnDay(8, directory)).isTrue();

        assertThat(directory.resolve("var-tmp")).isEmptyDirectory();
        assertThat(outside).exists();
    }

    @Test
    void shouldKeepAllFilesOfATeamThatRunsOrRecentlyStartedATaskOrReadAFile() throws IOException {
        file("var-tmp/%s/running".formatted(Files.getAttribute(directory, "unix:uid")));
        Files.setLastModifiedTime(file("var-tmp/54321/started").getParent(), day(5));
        Files.setAttribute(file("var-tmp/54322/read"), "lastAccessTime", day(5));
        var unread = file("var-tmp/54322/unread");

        assertThat(removeOnDay(8, directory)).isFalse();
        assertThat(unread).exists();
    }

    @Test
    void shouldCountTheWeekFromWhenTheTeamLastHadAProcess() throws IOException {
        var running = file("var-tmp/%s/index".formatted(Files.getAttribute(directory, "unix:uid")));
        file("var-tmp/54321/idle");

        new OldTemporaryFiles(directory.resolve("var-tmp"), day(10)::toInstant).recordUse();
        // No process has this user.
        var stopped = Files.move(running.getParent(), directory.resolve("var-tmp/54322"));

        assertThat(removeOnDay(16, directory)).isTrue();
        assertThat(removeOnDay(16, directory)).isFalse();
        assertThat(stopped.resolve("index")).exists();
        assertThat(removeOnDay(18, directory)).isTrue();
    }

    @Test
    void shouldFinishAnInterruptedRemovalAndThenTakeTheLeastRecentlyUsed() throws IOException {
        var inOrder = List.of(
                Files.setLastModifiedTime(file("var-tmp/removed-1/file").getParent(), day(20)),
                Files.setLastModifiedTime(file("var-tmp/54323/file").getParent(), day(1)),
                Files.setLastModifiedTime(file("var-tmp/54321/file").getParent(), day(2)),
                Files.setLastModifiedTime(file("var-tmp/54322/file").getParent(), day(3)));

        for (var next : inOrder) {
            assertThat(next).exists();
            assertThat(removeOnDay(20, directory)).isTrue();
            assertThat(next).doesNotExist();
        }
    }

    @Test
    void shouldSearchADirectoryOnlyOnceBetweenMeasurements() throws IOException {
        var read = Files.setAttribute(file("var-tmp/54321/read"), "lastAccessTime", day(5));
        var files = new OldTemporaryFiles(directory.resolve("var-tmp"), day(8)::toInstant);
        assertThat(files.removeOne(directory)).isFalse();
        Files.setAttribute(read, "lastAccessTime", day(0));

        assertThat(files.removeOne(directory)).isFalse();
        files.recordUse();
        assertThat(files.removeOne(directory)).isTrue();
    }
}

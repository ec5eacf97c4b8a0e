package io.moorage.agent.daemon.volumes.copy;

import static io.moorage.agent.daemon.volumes.copy.RandomTree.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.testing.Await;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagingCopyTest {
    @TempDir
    private Path directory;

    @Test
    void shouldReplaceALeftoverCopyAndHoldTheStateOfTheFreeze() throws IOException {
        Files.createDirectories(directory.resolve("staging/leftover"));

        assertCaptures(Files.createDirectory(directory.resolve("data")), 1);
    }

    @Test
    void shouldFailAtTheDeadlineAndCleanUpEvenWhenInterrupted() throws IOException {
        var data = Files.createDirectory(directory.resolve("data"));
        Files.write(data.resolve("table"), RandomTree.bytes(32 << 20));

        try (var copy = new StagingCopy(data, directory.resolve("staging"))) {
            assertThatThrownBy(() -> copy.capture(Duration.ZERO)).isInstanceOf(StagingCopy.DeadlineException.class);
            Thread.currentThread().interrupt();
        }

        assertThat(Thread.interrupted()).isTrue();
        assertThat(RandomTree.paths(directory)).containsExactly(directory, data, data.resolve("table"));
    }

    static void assertCaptures(Path data, long seed) throws IOException {
        var staging = data.resolveSibling("staging");
        var tree = new RandomTree(data, seed);
        tree.change(40);
        try (var copy = new StagingCopy(data, staging);
                var channel = FileChannel.open(
                        data.resolve("mapped"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE)) {
            copy.prepare();
            tree.change(20);
            channel.map(FileChannel.MapMode.READ_WRITE, 0, 1 << 16).putLong(9_000, seed + 1);
            var frozen = describe(data);

            copy.capture(Await.TIMEOUT);
            tree.change(20);

            assertThat(describe(staging)).containsExactlyElementsOf(frozen);
        }
        assertThat(staging).doesNotExist();
    }
}

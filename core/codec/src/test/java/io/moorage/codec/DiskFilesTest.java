package io.moorage.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskFilesTest {
    @Test
    void shouldLetSeveralWritersReplaceOneFile(@TempDir Path directory) throws Exception {
        // given
        var file = directory.resolve("current");
        var texts = IntStream.range(0, 40).mapToObj(i -> "text " + i).toList();
        var writers = texts.stream()
                .<Callable<String>>map(text -> () -> {
                    DiskFiles.replace(file, text);
                    return Files.readString(file);
                })
                .toList();

        // when
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (var read : threads.invokeAll(writers)) {
                assertThat(read.get()).isIn(texts);
            }
        }

        // then
        assertThat(directory.toFile().list()).containsExactly("current");
    }
}

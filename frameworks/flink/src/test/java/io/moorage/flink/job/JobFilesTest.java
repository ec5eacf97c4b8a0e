package io.moorage.flink.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobFilesTest {
    @TempDir
    private Path directory;

    private String version(String engine, String... secrets) throws IOException {
        var root = new org.apache.flink.core.fs.Path(directory.resolve(engine).toUri());
        return new org.apache.flink.core.fs.Path(new JobFiles(root).version("digest", List.of(secrets))).getName();
    }

    @Test
    void shouldCompileAgainOnlyWhenASecretChanges() throws IOException {
        assertThat(version("one", "old")).isEqualTo(version("one", "old")).isNotEqualTo(version("one", "new"));
    }

    @Test
    void shouldGiveTheSameSecretAnotherNameInEachEngine() throws IOException {
        assertThat(version("one", "password")).isNotEqualTo(version("two", "password"));
    }
}

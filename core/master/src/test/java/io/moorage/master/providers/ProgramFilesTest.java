package io.moorage.master.providers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramFilesTest {
    @TempDir
    private Path home;

    @Test
    void shouldPackOnlyTheReleasesOwnFilesAndFollowNoLink() throws IOException {
        var files = new ProgramFiles(home);
        assertThat(files.isRelease()).isFalse();
        for (var name : List.of("moor", "moor.jar", "runtime/bin/java", "cluster.secret", "plugins/optional/gce.zip")) {
            Files.createDirectories(home.resolve(name).getParent());
            Files.writeString(home.resolve(name), "abc");
        }
        assertThat(home.resolve("moor").toFile().setExecutable(true)).isTrue();
        Files.createSymbolicLink(home.resolve("lib"), Path.of("cluster.secret"));
        var bytes = new ByteArrayOutputStream();

        files.writeTo(new BufferedOutputStream(bytes));

        var entries = new ArrayList<String>();
        try (var tar = new TarArchiveInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                entries.add("%s %o %d".formatted(entry.getName(), entry.getMode() & 0777, entry.getSize()));
            }
        }
        assertThat(files.isRelease()).isTrue();
        assertThat(entries).containsExactly("moor 755 3", "moor.jar 644 3", "lib 644 0", "runtime/bin/java 644 3");
    }
}

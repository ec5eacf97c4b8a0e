package io.moorage.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginFolderTest {
    @Test
    void shouldListTheZipOfThisBuildBeforeThoseThatOtherReleasesLeft(@TempDir Path directory) throws IOException {
        for (var version : List.of("0.1.0-SNAPSHOT", "0.3.0", "0.4.0")) {
            try (var zip =
                    new ZipOutputStream(Files.newOutputStream(directory.resolve("service-" + version + ".zip")))) {
                zip.putNextEntry(new ZipEntry("plugin.properties"));
                zip.write(("plugin.id=service\nplugin.version=" + version).getBytes(StandardCharsets.UTF_8));
            }
        }
        var folder = new PluginFolder(directory);

        folder.look(false);

        assertThat(folder.all("0.3.0"))
                .extracting(PluginZip::version)
                .containsExactly("0.3.0", "0.1.0-SNAPSHOT", "0.4.0");
    }
}

package io.moorage.server.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("root")
class PluginOwnerTest {
    @Test
    void shouldGiveAZipThatRootInstallsToTheMastersUser(@TempDir Path data) throws Exception {
        Files.setAttribute(data, "unix:uid", 999);
        var zips = new OperatorZips(data.resolve("plugins"));

        var copied = zips.copy(Files.writeString(data.resolve("a.zip"), "zip"));

        assertThat(Files.getAttribute(copied.file(), "unix:uid")).isEqualTo(999);
        assertThat(Files.getAttribute(zips.folder(), "unix:uid")).isEqualTo(999);
    }
}

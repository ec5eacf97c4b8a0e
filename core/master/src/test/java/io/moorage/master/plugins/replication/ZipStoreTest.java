package io.moorage.master.plugins.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.hosting.PluginZip;
import io.moorage.master.PluginZips;
import io.moorage.master.zipped.KeepingPlugin;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZipStoreTest {
    @TempDir
    Path directory;

    @Test
    void shouldRejectADownloadWithAnotherHash() throws Exception {
        var store = new ZipStore(directory);
        var download = PluginZips.of("a", KeepingPlugin.class).writeTo(store.newDownload());

        assertThatThrownBy(() -> store.add(download, "0".repeat(64))).hasMessageContaining("expected 0000");
        assertThat(directory).isDirectoryNotContaining("glob:**.zip");
    }

    @Test
    void shouldDeleteOnlyZipsThatWereOncePinned() throws Exception {
        var removed = PluginZips.of("a", KeepingPlugin.class).writeTo(directory.resolve("a.zip"));
        var dropped = PluginZips.of("b", KeepingPlugin.class).writeTo(directory.resolve("b.zip"));
        assertThat(new ZipStore(directory).retain(Set.of(PluginZip.read(removed).sha256(), "other")))
                .containsExactly("other");

        new ZipStore(directory).retain(Set.of());

        assertThat(directory.toFile().listFiles()).containsExactly(dropped.toFile());
    }
}

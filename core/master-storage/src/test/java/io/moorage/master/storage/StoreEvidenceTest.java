package io.moorage.master.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreEvidenceTest {
    @Test
    void shouldRefuseAnEmptyDirectoryOnlyIfAnEarlierReleaseUsedIt(@TempDir Path mount) throws IOException {
        var store = mount.resolve("moorage");
        assertThat(StoreEvidence.wasEmptied(store.toString(), false)).isFalse();
        assertThat(StoreEvidence.wasEmptied(store.toString(), true)).isTrue();

        Files.createDirectories(store.resolve("lost+found"));
        assertThat(StoreEvidence.wasEmptied(store.toString(), true)).isTrue();

        Files.createDirectory(store.resolve("backups"));
        assertThat(StoreEvidence.wasEmptied(store.toString(), true)).isFalse();
        assertThat(StoreEvidence.wasEmptied("s3://bucket/prefix", true)).isFalse();
    }
}

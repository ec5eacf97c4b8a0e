package io.moorage.agent.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.moorage.api.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoadedImagesTest {
    private static final Role SHOP = new Role("shop");
    private static final LocalImage UNTAGGED = new LocalImage("sha256:a", "", List.of(), List.of(), 0);

    @TempDir
    Path directory;

    @Test
    void shouldCountOnlyTheLowestLayersOfPresentImages() throws IOException {
        add(open(), "name");

        assertThat(open().knownLayers(List.of("1", "2", "3"), Set.of("sha256:a")))
                .isEqualTo(2);
        assertThat(open().knownLayers(List.of("1"), Set.of("sha256:a"))).isEqualTo(1);
        assertThat(open().knownLayers(List.of("0", "2"), Set.of("sha256:a"))).isZero();
        assertThat(open().knownLayers(List.of("1", "2"), Set.of())).isZero();
    }

    @Test
    void shouldKeepAnImageClosedWhileItIsUnpackedAndBeyondTheLimitOfNames() throws IOException {
        var loaded = open();
        for (int i = 0; i <= LoadedImages.NAMES_PER_IMAGE_MAX; i++) {
            add(loaded, "name" + i);
        }
        loaded.retain(Set.of(), Instant.EPOCH.plusSeconds(600));

        assertThat(loaded.allows("name0", SHOP)).isFalse();
        assertThat(loaded.allows("name1", SHOP)).isTrue();
        assertThat(loaded.hides(UNTAGGED)).isTrue();
        loaded.retain(Set.of(), Instant.EPOCH.plus(Duration.ofDays(1)));
        assertThat(loaded.isEmpty()).isTrue();
    }

    @Test
    void shouldCloseAllUntaggedImagesAfterTheRecordWasDamaged() throws IOException {
        Files.writeString(directory.resolve("record"), "{");
        add(open(), "name");

        assertThat(open().hides(new LocalImage("sha256:b", "", List.of(), List.of(), 0)))
                .isTrue();
        assertThat(open().hides(new LocalImage("sha256:b", "", List.of("b:1"), List.of(), 0)))
                .isFalse();
    }

    @Test
    void shouldDescribeALayerOfMoreThanEightGibibytes() throws IOException {
        assertThat(new TarArchiveEntry(LoadArchive.header("layer", 20L << 30)).getSize())
                .isEqualTo(20L << 30);
    }

    private LoadedImages open() {
        return new LoadedImages(directory.resolve("record"));
    }

    private static void add(LoadedImages loaded, String name) throws IOException {
        loaded.add(name, new LoadedImages.Entry(SHOP, UNTAGGED.id(), List.of("1", "2"), Instant.EPOCH));
    }
}

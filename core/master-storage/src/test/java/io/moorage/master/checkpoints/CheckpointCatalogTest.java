package io.moorage.master.checkpoints;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.Role;
import io.moorage.master.backup.FakeObjectStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CheckpointCatalogTest {
    private static final String ID = "0123456789abcdef";
    private static final CheckpointDirectory RED = new CheckpointDirectory(new Role("red"), ID);
    private static final CheckpointDirectory CHILD = new CheckpointDirectory(new Role("red/child"), ID);
    private static final CheckpointDirectory BLUE = new CheckpointDirectory(new Role("blue"), ID);
    private static final CheckpointDirectory DATABASE = new CheckpointDirectory(new Role("red"), "postgres.shop.db");

    private final FakeObjectStore store = new FakeObjectStore();

    private CheckpointCatalog leader(String clusterId) throws IOException {
        return new CheckpointCatalog(store, clusterId, () -> 4 * CheckpointCatalog.CHARGED_BYTES_MIN);
    }

    private static void write(CheckpointCatalog catalog, CheckpointDirectory directory, String file)
            throws IOException {
        catalog.write(directory, file, 5, new ByteArrayInputStream("state".getBytes(UTF_8)));
    }

    @Test
    void shouldKeepRolesApartThatNameTheSameDirectory() throws IOException {
        var catalog = leader("one");
        write(catalog, RED, "a");

        assertThat(catalog.read(RED, "a", 2)).hasContent("ate");
        assertThat(catalog.list(BLUE)).isEmpty();
        assertThatThrownBy(() -> catalog.read(BLUE, "a", 0)).isInstanceOf(NoSuchFileException.class);
        for (var name : List.of("../a", "b/a", ".a", "", "a".repeat(201))) {
            assertThatThrownBy(() -> write(catalog, BLUE, name)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void shouldShareAQuotaWithChildRolesAlsoAfterAFailover() throws IOException {
        write(leader("one"), RED, "a");
        write(leader("one"), CHILD, "b");
        var catalog = leader("one");

        assertThatThrownBy(() -> write(catalog, RED, "c")).hasMessageContaining("checkpoint-quota");
        assertThatThrownBy(() ->
                        catalog.write(BLUE, "big", CheckpointCatalog.FILE_BYTES_MAX + 1, InputStream.nullInputStream()))
                .hasMessageContaining("4 GiB");
        write(catalog, BLUE, "c");
        catalog.delete(CHILD, "b");
        write(catalog, RED, "c");
        assertThat(catalog.usage()).containsEntry(RED.role(), 10L).containsEntry(BLUE.role(), 5L);
    }

    @Test
    void shouldKeepANamedDirectoryAndNeverReplaceAFileThatIsCreated() throws IOException {
        var catalog = leader("one");
        write(catalog, DATABASE, "a");
        catalog.sweep(id -> false);

        assertThatThrownBy(() -> leader("one").create(DATABASE, "a", 0, InputStream.nullInputStream()))
                .hasMessageContaining("it exists");
        catalog.create(DATABASE, "b", 0, InputStream.nullInputStream());
        assertThat(catalog.list(DATABASE)).isEqualTo(Map.of("a", 5L, "b", 0L));
        catalog.deleteAll(DATABASE);
        assertThat(leader("one").sizes()).isEmpty();
    }

    @Test
    void shouldKeepASourceOverAFailoverUntilItExpiresOrTheFirstWrite() throws IOException {
        var copy = new CheckpointDirectory(new Role("red"), "postgres.copy");
        var source = new CheckpointCatalog.Source(DATABASE, Instant.EPOCH.plusSeconds(60));
        assertThatThrownBy(() -> leader("one").setSource(copy, source)).hasMessageContaining("has no files");
        write(leader("one"), DATABASE, "a");
        leader("one").setSource(copy, source);

        assertThat(leader("one").source(copy, Instant.EPOCH)).contains(DATABASE);
        assertThat(leader("one").source(copy, source.until())).isEmpty();
        write(leader("one"), copy, "a");
        assertThat(leader("one").source(copy, Instant.EPOCH)).isEmpty();
    }

    @Test
    void shouldDeleteOnlyUnusedDirectoriesOfItsOwnCluster() throws IOException {
        write(leader("lost"), RED, "a");
        var catalog = leader("new");
        write(catalog, BLUE, "a");

        catalog.sweep(ID::equals);
        assertThat(catalog.list(BLUE)).isNotEmpty();
        catalog.sweep(id -> false);
        assertThat(leader("new").usage()).containsOnlyKeys(RED.role());

        write(catalog, RED, "b");
        catalog.sweep(id -> false);
        assertThat(catalog.list(RED)).isEmpty();
    }
}

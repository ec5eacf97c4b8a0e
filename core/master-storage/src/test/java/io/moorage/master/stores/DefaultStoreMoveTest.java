package io.moorage.master.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.master.backup.FakeObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultStoreMoveTest {
    @Test
    void shouldStayUsableIfTheArchiveTakesNothing(@TempDir Path directory) throws IOException {
        var record = new StoreRecord("id", "cluster", directory.toString());
        for (var key : List.of(StoreRecord.marker("id"), "backups/1")) {
            var file = directory.resolve(key);
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, "");
        }
        var archive = new FakeObjectStore();
        archive.afterPut = key -> {
            throw new IOException("The bucket is read-only.");
        };

        try (var store = new DefaultStore(
                directory,
                location -> {
                    throw new IOException("A move needs no plugin.");
                },
                any -> List.of())) {
            assertThatThrownBy(() -> store.moveTo(archive, record, key -> true)).hasMessageContaining("read-only");

            assertThat(store.directoryOf(record)).contains(directory);
        }
        assertThat(directory.resolve("backups/1")).exists();
    }

    @Test
    void shouldMoveEverythingToAnotherTargetAfterAnInterruption(@TempDir Path directory) throws IOException {
        var record = new StoreRecord("id", "cluster", directory.toString());
        var keys = List.of(StoreRecord.marker("id"), "backups/1", "backups/2", "tasks/day/log");
        for (var key : keys) {
            Files.createDirectories(directory.resolve(key).resolveSibling(""));
            Files.writeString(directory.resolve(key), "");
        }
        var first = new FakeObjectStore();
        first.afterPut = key -> {
            if (key.startsWith("tasks/")) {
                throw new IOException("The bucket is full.");
            }
        };
        var second = new FakeObjectStore();

        try (var store = new DefaultStore(
                directory,
                location -> {
                    throw new IOException("A move needs no plugin.");
                },
                any -> List.of())) {
            assertThatThrownBy(() -> store.moveTo(first, record, key -> true)).hasMessageContaining("full");
            store.moveTo(second, record, key -> true);
        }

        assertThat(record.isIn(first)).isFalse();
        for (var key : keys) {
            assertThat(second.read(key, 0, 1)).isEmpty();
            assertThat(directory.resolve(key)).doesNotExist();
        }
    }
}

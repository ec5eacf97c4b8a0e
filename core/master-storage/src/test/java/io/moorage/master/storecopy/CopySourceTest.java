package io.moorage.master.storecopy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.codec.DiskFiles;
import io.moorage.endpoints.storecopy.StoreCopy;
import io.moorage.master.backup.FakeObjectStore;
import io.moorage.master.stores.LocalStore;
import io.moorage.master.stores.StoreDirectory;
import io.moorage.master.stores.StoreRecord;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory, its copy, and the store that a restore reads from that. */
class CopySourceTest implements StoreCopy.Source {
    private static final RecoveryKey KEY = RecoveryKey.of(ClusterSecret.random());

    private final CopySource source =
            new CopySource(new CopyFormat(KEY), () -> Instant.now().plus(CopySource.SETTLED_AFTER.multipliedBy(2)));
    private final byte[] large = new byte[2 * CopyFormat.SEGMENT_BYTES + 5];
    private StoreRecord record = new StoreRecord("first", "cluster", "");
    private int segmentsLeft = Integer.MAX_VALUE;
    private int writes;

    @TempDir
    private Path root;

    @TempDir
    private Path holder;

    @BeforeEach
    void fill() throws IOException {
        new Random(1).nextBytes(large);
        write(StoreRecord.MARKERS + "/first", new byte[0]);
        write("volumes/a/data/1", large);
        write("volumes/a/snapshots/1", new byte[0]);
        write("bundles/parts/1", "a tenant's code".getBytes(StandardCharsets.UTF_8));
        write("tasks/1/stdout", new byte[1]);
    }

    @Override
    public Optional<byte[]> get(String query) throws IOException {
        if (query.isEmpty()) {
            return Optional.of(source.list(record, root));
        }
        if (segmentsLeft-- <= 0) {
            throw new IOException("The master is down.");
        }
        var fields = query.split("[=&]", -1);
        return source.segment(record, root, fields[1], Long.parseLong(fields[3]));
    }

    @Override
    public void report(String query) {}

    @Test
    void shouldCopyAllButLogsAndRevealNothingWithoutTheKey() throws IOException {
        var directory = update();

        var copy = new CopiedStore(directory, KEY);
        assertThat(keys(directory)).containsExactly("volumes/a/data/1", "volumes/a/snapshots/1", "bundles/parts/1");
        assertThat(copy.read("volumes/a/data/1", 3, large.length))
                .isEqualTo(Arrays.copyOfRange(large, 3, large.length));
        assertThat(copy.warnings()).isEmpty();
        for (var file : StoreCopy.objects(directory)) {
            assertThat(file.getFileName() + Files.readString(file, StandardCharsets.ISO_8859_1))
                    .doesNotContain("tenant", "bundles", "volumes");
        }
        assertThatThrownBy(() -> new CopiedStore(directory, RecoveryKey.of(ClusterSecret.random())))
                .hasMessageContaining("another recovery key");
    }

    @Test
    void shouldFollowOnlyTheChangesThatAMasterMade() throws IOException {
        update();
        write("bundles/parts/1", new byte[] {9});
        Files.delete(root.resolve("volumes/a/data/1"));
        Files.delete(root.resolve("volumes/a/snapshots/1"));
        new LocalStore(new FakeObjectStore(), new StoreDirectory(root), root).delete("volumes/a/snapshots/1");

        var directory = update();

        assertThat(keys(directory)).containsExactly("volumes/a/data/1", "bundles/parts/1");
        assertThat(StoreCopy.objects(directory)).hasSize(2);
        assertThat(new CopiedStore(directory, KEY).read("bundles/parts/1", 0, 9))
                .containsExactly(9);
    }

    @Test
    void shouldKeepTheCopyOfAStoreThatWasEmptiedOrReplaced() throws IOException {
        var directory = update();
        for (var area : List.of("volumes", "bundles", "cluster")) {
            DiskFiles.deleteTree(root.resolve(area));
        }
        assertThatThrownBy(this::update).hasMessageContaining("missing");

        record = new StoreRecord("second", "cluster", "");
        write(StoreRecord.MARKERS + "/second", new byte[0]);

        assertThat(keys(update())).isEmpty();
        assertThat(keys(directory)).hasSize(3);
    }

    @Test
    void shouldNeverHaveASnapshotWithoutItsDataAfterAnInterruption() throws IOException {
        for (int segments = 0; segments < 4; segments++) {
            segmentsLeft = segments;
            assertThatThrownBy(this::update).hasMessageContaining("down");
            assertThat(keys(CopiedStore.find(holder, Optional.of(record), KEY).orElseThrow()))
                    .isEmpty();
        }
        segmentsLeft = Integer.MAX_VALUE;

        assertThat(keys(update())).hasSize(3);
    }

    private Path update() throws IOException {
        return new StoreCopy(holder, () -> "second").update(this);
    }

    private static List<String> keys(Path copy) throws IOException {
        return new CopiedStore(copy, KEY)
                .all().stream().map(StoreDirectory.Stored::key).toList();
    }

    private void write(String key, byte[] content) throws IOException {
        Files.createDirectories(root.resolve(key).resolveSibling(""));
        Files.setLastModifiedTime(Files.write(root.resolve(key), content), FileTime.fromMillis(++writes * 1_000L));
    }
}

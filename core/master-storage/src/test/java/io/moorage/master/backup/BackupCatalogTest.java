package io.moorage.master.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.moorage.api.ClusterId;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupCatalogTest {
    private static final BackupConfig CONFIG = new BackupConfig("/store", Map.of(), Map.of(), false);
    private static final BackupSchedule SCHEDULE = new BackupSchedule(Duration.ofHours(1), 2);
    private static final ClusterId CLUSTER = new ClusterId("00000000-1111-2222-3333-444444444444");

    @TempDir
    private Path dir;

    private final FakeObjectStore store = new FakeObjectStore();
    private BackupRepository repository;
    private BackupCatalog catalog;
    private Instant now = Instant.parse("2026-03-01T04:00:00Z");
    private byte[] history = {1, 2, 3};
    private long commit = 100;
    private boolean leads = true;

    @BeforeEach
    void start() throws IOException {
        repository = new BackupRepository(store, RecoveryKey.of(ClusterSecret.create(dir.resolve("secret"))));
        elect(CLUSTER);
    }

    @Test
    void shouldKeepOneScheduleAndOneRetentionAcrossLeaders() throws IOException {
        assertThat(catalog.isDue(now)).isTrue();
        for (int i = 0; i < 11; i++) {
            history[0]++;
            backUp();
            elect(CLUSTER);
        }

        assertThat(numbers()).containsExactly(11L, 10L);
        assertThat(store.objects).hasSize(2 * 3);
        assertThat(catalog.isDue(now.plusSeconds(3_599))).isFalse();
        assertThat(catalog.isDue(now.plusSeconds(3_600))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, -400})
    void shouldWriteOneBackupAndLoseNoneAfterAClockStep(int days) throws IOException {
        backUp();
        now = now.plus(Duration.ofDays(days));

        assertThat(catalog.isDue(now)).isTrue();
        backUp();

        assertThat(catalog.isDue(now)).isFalse();
        assertThat(numbers()).containsExactly(2L, 1L);
        assertThat(BackupChoice.of(repository, Optional.empty()).number()).isEqualTo(2);
    }

    @Test
    void shouldUploadOnlyTheChunksThatChanged() throws IOException {
        history = new byte[2 * BackupRepository.CHUNK_BYTES + 1];
        new Random(1).nextBytes(history);
        backUp();
        history[history.length - 1]++;
        store.puts = 0;

        elect(CLUSTER);
        backUp();

        assertThat(store.puts).as("a chunk, the state and the index").isEqualTo(3);
        assertThat(Arrays.mismatch(readAll().getFirst(), history)).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void shouldKeepGoodBackupsWhereverAnAttemptBreaksOffAndCleanUpLater(int changes) throws IOException {
        for (int i = 0; i < 2; i++) {
            backUp();
            history[0]++;
        }
        store.changesLeft = changes;

        assertThatThrownBy(this::backUp).hasMessage("The store is down.");

        assertThat(readAll()).hasSizeGreaterThanOrEqualTo(2 * 2);
        store.changesLeft = Integer.MAX_VALUE;
        history[0]++;
        elect(CLUSTER);
        backUp();
        assertThat(readAll()).hasSize(2 * 2);
        assertThat(store.objects).hasSize(2 * 3);
    }

    @Test
    void shouldFreeAFullStoreWhenFewerBackupsAreToBeKept() throws IOException {
        backUp();
        history[0]++;
        backUp();
        var fewer = new BackupSchedule(SCHEDULE.interval(), 1);
        catalog = new BackupCatalog(repository, CONFIG, () -> fewer, CLUSTER, commit, () -> true);

        assertThatThrownBy(() -> catalog.add(commit, now, writer -> {
                    throw new IOException("No space left on device");
                }))
                .hasMessageContaining("No space");

        assertThat(numbers()).containsExactly(2L);
        assertThat(store.objects).hasSize(3);
        assertThat(readAll()).hasSize(2);
    }

    @Test
    void shouldLeaveNothingOfABackupDuringWhichTheLeadershipEnds() {
        assertThatThrownBy(() -> catalog.add(commit, now, writer -> {
                    writer.add(BackupIndex.STATE, history);
                    leads = false;
                }))
                .hasMessageContaining("no longer the leader");

        assertThat(store.objects).isEmpty();
    }

    @Test
    void shouldNotLetAFormerLeaderPruneTheChunksOfABackupInProgress() throws IOException {
        backUp();
        var former = catalog;
        elect(CLUSTER);

        catalog.add(commit, now, writer -> {
            writer.add(BackupIndex.STATE, history);
            former.prune();
        });

        assertThat(readAll()).hasSize(3);
    }

    @Test
    void shouldNotDeleteUnknownObjectsOrTheBackupsOfAnotherKey() throws IOException {
        backUp();
        repository = new BackupRepository(store, RecoveryKey.of(ClusterSecret.create(dir.resolve("other"))));
        assertThatThrownBy(() -> BackupChoice.of(repository, Optional.empty())).hasMessageContaining("recovery key");
        store.objects.put(repository.directory() + "/notes", history);
        store.objects.put(repository.chunkKey(BackupName.Series.of(CLUSTER, 1), "notes"), history);
        var before = Map.copyOf(store.objects);

        elect(CLUSTER);
        backUp(4);

        assertThat(store.objects).containsAllEntriesOf(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotLetAnEmptyClusterWithTheOldSecretDisplaceTheOldBackups(boolean sameId) throws IOException {
        backUp(2);
        var id = sameId ? CLUSTER : new ClusterId("00000000-1111-2222-3333-555555555555");
        commit = 5;
        elect(id);
        backUp();
        commit = 500;
        elect(id);
        backUp(3);

        assertThat(numbers()).containsExactly(6L, 5L, 2L, 1L);
        assertThat(readAll()).hasSize(4 * 2);
        assertThatThrownBy(() -> BackupChoice.of(repository, Optional.empty()))
                .hasMessageContainingAll("'6-", "'2-", "--backup");
        assertThat(BackupChoice.of(repository, Optional.of("2")).number()).isEqualTo(2);
    }

    @Test
    void shouldPreferARestoredClusterUnlessTheOldOneContinued() throws IOException {
        backUp(2);
        var old = catalog;
        elect(ClusterLineage.successor(CLUSTER, now));
        backUp(3);
        assertThat(numbers()).containsExactly(5L, 4L, 2L, 1L);
        assertThat(BackupChoice.of(repository, Optional.empty()).number()).isEqualTo(5);

        old.add(commit, now, writer -> {});
        backUp();

        assertThatThrownBy(() -> BackupChoice.of(repository, Optional.empty()))
                .hasMessageContaining("several clusters");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldNotCountADamagedBackupAsOneToKeep(boolean inIndex) throws IOException {
        backUp(2);
        var name = repository.names().getFirst();
        if (inIndex) {
            store.objects.put(repository.indexKey(name), new byte[0]);
        } else {
            store.objects.remove(newestChunk(1));
        }

        backUp();
        assertThat(numbers()).containsExactly(3L, 2L, 1L);
        backUp();
        assertThat(numbers()).containsExactly(4L, 3L);
    }

    @Test
    void shouldContinueAfterAnIndexThatOnlyANewerVersionCanDecode() throws IOException {
        backUp(2);
        var chunk = newestChunk(1);
        repository.write(repository.indexKey(repository.names().getFirst()), new byte[] {'[', ']'});

        elect(CLUSTER);
        backUp();

        assertThat(numbers()).containsExactly(3L, 2L, 1L);
        assertThat(store.objects).containsKey(chunk);
    }

    @Test
    void shouldRepairASharedChunkThatIsMissingOrHasDecayed() throws IOException {
        backUp();
        store.objects.remove(newestChunk(0));
        backUp();
        assertThat(readAll()).hasSize(4);

        store.objects.get(newestChunk(0))[20] ^= 1;
        assertThatThrownBy(this::readAll).isInstanceOf(DamagedBackupException.class);
        backUp(BackupCatalog.VERIFY_EVERY);
        assertThat(readAll()).hasSize(4);
    }

    private String newestChunk(int entry) throws IOException {
        var name = repository.names().getFirst();
        return repository.chunkKey(
                name.series(),
                repository.index(name).entries().get(entry).chunks().getFirst());
    }

    private void elect(ClusterId cluster) throws IOException {
        catalog = new BackupCatalog(repository, CONFIG, () -> SCHEDULE, cluster, commit, () -> leads);
    }

    private void backUp(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            backUp();
        }
    }

    private void backUp() throws IOException {
        catalog.add(commit, now, writer -> {
            writer.add(BackupIndex.HISTORY + 1, history);
            writer.add(BackupIndex.STATE, new byte[] {9});
        });
        catalog.prune();
    }

    private List<Long> numbers() throws IOException {
        return repository.names().stream().map(BackupName::number).toList();
    }

    /** Returns the files of all backups. */
    private List<byte[]> readAll() throws IOException {
        var files = new ArrayList<byte[]>();
        for (var name : repository.names()) {
            for (var entry : repository.index(name).entries()) {
                var out = new ByteArrayOutputStream();
                repository.copy(name, entry, out);
                files.add(out.toByteArray());
            }
        }
        return files;
    }
}

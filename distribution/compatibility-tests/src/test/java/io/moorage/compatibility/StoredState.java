package io.moorage.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.agent.daemon.journal.Journal;
import io.moorage.agent.daemon.journal.Recovery;
import io.moorage.agent.engine.JournalRecord;
import io.moorage.agent.keeper.KeeperFormats;
import io.moorage.api.Blob;
import io.moorage.api.Epoch;
import io.moorage.api.PluginId;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.change.DurableChange;
import io.moorage.engine.registry.RegistryListener;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.engine.turn.SnapshotRecords;
import io.moorage.master.backup.BackupManifest;
import io.moorage.master.backup.EncryptedBackup;
import io.moorage.master.loop.CborChangeCodec;
import io.moorage.master.restore.DataRestore;
import io.moorage.master.restore.FileRestore;
import io.moorage.master.usage.history.BlockSection;
import io.moorage.master.usage.history.UsageFiles;
import io.moorage.registry.RaftRegistry;
import io.moorage.registry.RegistryConfig;
import io.moorage.testing.Ports;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What the production code recovers from the data directories of a {@link ProcessCluster}. */
record StoredState(Path home, DecidedImage registry, Recovery journal, List<String> keeperLog) {
    static final String FILE = "data-directory.zip";

    /** The entry of {@link #FILE} with the {@link #json} that the release itself recovered. */
    static final String EXPECTED = "expected.json";

    /** The entry with a backup, and the one with what the release itself {@linkplain #restore restored} from it. */
    static final String BACKUP = "backup";

    static final String RESTORED = "restored.json";

    record Records(
            List<DurableChange> registry,
            List<JournalRecord> journal,
            List<String> keeperLog,
            Map<String, List<BlockSection>> usage) {}

    record Restored(BackupManifest manifest, List<DurableChange> registry, List<String> pluginFiles) {}

    static StoredState open(Path home) throws Exception {
        try (var registry = new RaftRegistry(config(home));
                var journal = Journal.open(home.resolve("agent/journal"), new Random(1)::nextLong)) {
            return new StoredState(
                    home,
                    replay(registry),
                    journal.recovery(),
                    KeeperFormats.replay(home.resolve("agent/keeper/keeper.log")));
        }
    }

    /** A master takes its first snapshot only after 50,000 entries, so this lowers the threshold. */
    static void takeSnapshot(Path home) throws Exception {
        var config = config(home).snapshotAfter(1, RegistryConfig.SNAPSHOT_BYTES);
        try (var registry = new RaftRegistry(config)) {
            replay(registry);
            ProcessCluster.AWAIT.untilAsserted(
                    "a snapshot is written",
                    () -> assertThat(config.dir()).isDirectoryRecursivelyContaining("glob:**/snapshot.*.md5"));
        }
    }

    /** Restores a backup, which is beside the data of its master, below an empty directory, and returns what a master finds there. */
    static JsonNode restore(Path backup, Path home) throws Exception {
        var data = home.resolve("master");
        var restored = EncryptedBackup.keyId(backup).isEmpty()
                ? DataRestore.restore(backup, data, Instant.EPOCH)
                : FileRestore.restore(
                        backup,
                        RecoveryKey.of(ClusterSecret.read(backup.resolveSibling("master/secret"))),
                        data,
                        Instant.EPOCH);
        var manifest = restored.backup();
        var plugins = List.copyOf(Archives.read(home.resolve("master/plugins")).keySet());
        try (var registry = new RaftRegistry(config(home))) {
            return Trees.JSON.readTree(RecordCodec.json(Restored.class)
                    .encode(new Restored(manifest, SnapshotRecords.of(replay(registry)), plugins)));
        }
    }

    SortedMap<String, Blob> entriesOf(String plugin) {
        return new TreeMap<>(Objects.requireNonNull(registry.decided().plugins().get(new PluginId(plugin)), plugin)
                .entries());
    }

    /** The state as the records of a snapshot, whose names are stable. */
    JsonNode json() throws IOException {
        var changes = SnapshotRecords.of(registry);
        return Trees.JSON.readTree(RecordCodec.json(Records.class)
                .encode(new Records(
                        changes,
                        journal.image().toRecords(),
                        keeperLog,
                        UsageFiles.read(home.resolve("master/usage")))));
    }

    private static RegistryConfig config(Path home) throws IOException {
        return RegistryConfig.alone(home.resolve("master/registry"), "master", "127.0.0.1", Ports.free());
    }

    private static DecidedImage replay(RaftRegistry registry) throws Exception {
        var image = new DecidedImage(new CborChangeCodec());
        var replayed = new CompletableFuture<DecidedImage>();
        registry.start(image, new RegistryListener() {
            @Override
            public void leading(Epoch epoch) {
                replayed.complete(image);
            }

            @Override
            public void notLeading(Epoch epoch) {}

            @Override
            public void failed(String message, Throwable cause) {
                replayed.completeExceptionally(new IOException(message, cause));
            }
        });
        return replayed.get(2, TimeUnit.MINUTES);
    }
}

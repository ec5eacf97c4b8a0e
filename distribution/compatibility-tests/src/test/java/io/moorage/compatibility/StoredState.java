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
import io.moorage.master.loop.CborChangeCodec;
import io.moorage.registry.RaftRegistry;
import io.moorage.registry.RegistryConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What the production code recovers from the data directories of a {@link ProcessCluster}. */
record StoredState(DecidedImage registry, Recovery journal, List<String> keeperLog) {
    static final Path RELEASED = Release.FIXTURES.resolve("data-directory.zip");

    /** The entry of {@link #RELEASED} with the {@link #json} that the release itself recovered. */
    static final String EXPECTED = "expected.json";

    record Records(List<DurableChange> registry, List<JournalRecord> journal, List<String> keeperLog) {}

    static StoredState open(Path home) throws Exception {
        try (var registry = new RaftRegistry(config(home));
                var journal = Journal.open(home.resolve("agent/journal"), new Random(1)::nextLong)) {
            return new StoredState(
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
            Await.until(() -> assertThat(config.dir()).isDirectoryRecursivelyContaining("glob:**/snapshot.*.md5"));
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
                .encode(new Records(changes, journal.image().toRecords(), keeperLog)));
    }

    private static RegistryConfig config(Path home) throws IOException {
        return RegistryConfig.alone(home.resolve("master/registry"), "master", "127.0.0.1", ProcessCluster.freePort());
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

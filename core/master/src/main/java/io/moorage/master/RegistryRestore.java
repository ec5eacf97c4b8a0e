package io.moorage.master;

import io.moorage.api.ClusterId;
import io.moorage.api.cluster.ClusterLineage;
import io.moorage.codec.DiskFiles;
import io.moorage.engine.state.ClusterAppliers;
import io.moorage.engine.state.RestoreHold;
import io.moorage.engine.turn.BackupCommands;
import io.moorage.engine.turn.DecidedImage;
import io.moorage.master.loop.CborChangeCodec;
import io.moorage.master.peers.Peers;
import io.moorage.registry.LogEnd;
import io.moorage.registry.RegistryConfig;
import io.moorage.registry.RegistryImport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the registry of a single master from that of an earlier cluster. */
public final class RegistryRestore {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryRestore.class);

    private RegistryRestore() {}

    /**
     * Treats a single master's registry that has lost changes as a backup, and restores it. The cluster then gets a new ID
     * and is on hold. The old registry stays beside the new one. After a crash, the next call completes the work.
     */
    static void holdIfOutdated(Path registry, LastCommit lastCommit, Instant now) throws IOException {
        var restored = registry.resolveSibling("registry.restored");
        if (!Files.exists(restored)) {
            var log = lastCommit.isKnown() ? LogEnd.ofSoleMember(registry) : Optional.<LogEnd>empty();
            if (log.filter(lastCommit::isAheadOf).isEmpty()) {
                return;
            }
            if (lastCommit.isShared()) {
                // Agents would follow the restored cluster, and reject the other masters.
                throw new IOException(
                        "'%s' is older than the masters that were added to this cluster. Move the whole data directory aside, and add this master again or restore a backup."
                                .formatted(registry));
            }
            rebuild(registry, log.orElseThrow().clusterId(), restored, now);
        }
        var outdated = Files.move(registry, registry.resolveSibling("registry.outdated-" + now.toEpochMilli()));
        Files.move(restored, registry);
        DiskFiles.sync(registry.resolveSibling("."));
        LOG.warn(
                "The registry lacks changes that this master has acknowledged. It was restored like a backup, and the original is in '{}'. {}",
                outdated,
                RestoreHold.MESSAGE);
    }

    private static void rebuild(Path registry, ClusterId id, Path target, Instant now) throws IOException {
        var staging = registry.resolveSibling("registry.staging");
        DiskFiles.deleteTree(staging);
        // Opening a registry appends to its log, which could hide the loss from the next start.
        var copy = Files.createDirectory(staging).resolve("copy");
        try (var data = DataDirectory.open(staging)) {
            try (var files = Files.walk(registry)) {
                for (var file : files.toList()) {
                    Files.copy(file, copy.resolve(registry.relativize(file)));
                }
            }
            var codec = new CborChangeCodec();
            var image = new DecidedImage(codec);
            try (var source = open(copy, id, image)) {
                source.awaitReplay();
            }
            var commands = BackupCommands.of(ClusterAppliers.begin(image.decided()), RestoreHold.NO_BACKUP, codec);
            try (var rebuilt = open(data.registry(), ClusterLineage.successor(id, now), new DecidedImage(codec))) {
                for (var command : commands.toList()) {
                    rebuilt.append(command);
                }
            }
            Files.move(data.registry(), target);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The restore of '%s' was interrupted.".formatted(registry), e);
        } finally {
            DiskFiles.deleteTree(staging);
        }
    }

    /** A sole member opens no port, and gets its address at each start. */
    public static RegistryImport open(Path registry, ClusterId id, DecidedImage image) throws IOException {
        var self = new RegistryConfig.Member(
                Peers.SINGLE, "127.0.0.1", MasterConfig.in(registry).registryPort());
        return new RegistryImport(RegistryConfig.among(registry, self.name(), List.of(self), id), image);
    }
}

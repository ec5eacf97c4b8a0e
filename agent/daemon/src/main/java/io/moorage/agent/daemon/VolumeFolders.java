package io.moorage.agent.daemon;

import io.moorage.agent.engine.AgentOutput.KeepVolumes;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders of persistent volumes. One that is given up is renamed at once and wiped in the background; what a crash leaves of
 * that is wiped the next time. No symbolic link is followed. Used by the loop's thread alone.
 */
final class VolumeFolders {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeFolders.class);
    private static final String ROLES = "roles";
    private static final String WIPED = "wiped";
    private static final String ORPHANED = "orphaned";
    /** The file with the ID of the agent whose volumes are in a directory. */
    private static final String OWNER = "agent-id";

    private final Executor background;

    /** @param background where wiping may take its time */
    VolumeFolders(Executor background) {
        this.background = background;
    }

    /** After it each volume has its folder, and no other folder is a volume. */
    void keep(KeepVolumes order) {
        var wanted = order.volumes().stream().map(Path::of).collect(Collectors.toSet());
        for (var folder : order.folders()) {
            try {
                giveUp(Path.of(folder), wanted, order.agentId().value());
            } catch (IOException e) {
                LOG.error("Cannot delete destroyed volumes in '{}'.", folder, e);
            }
        }
        for (var volume : wanted) {
            try {
                Files.createDirectories(volume);
            } catch (IOException e) {
                LOG.error("Cannot create volume '{}'; tasks that use it will fail.", volume, e);
            }
        }
    }

    private void giveUp(Path folder, Set<Path> wanted, String agentId) throws IOException {
        var owner = folder.resolve(OWNER);
        boolean own = Files.exists(owner) && Files.readString(owner).equals(agentId);
        var orphaned = folder.resolve(ORPHANED).resolve(UUID.randomUUID().toString());
        var wiped = folder.resolve(WIPED);
        for (var role : list(folder.resolve(ROLES))) {
            for (var volume : list(role)) {
                if (!wanted.contains(volume) && !own) {
                    var target = Files.createDirectories(orphaned.resolve(role.getFileName()))
                            .resolve(volume.getFileName());
                    Files.move(volume, target);
                    LOG.warn(
                            "Volume '{}' may belong to an earlier agent, and was moved to '{}'. Copy or delete its data.",
                            volume,
                            target);
                } else if (!wanted.contains(volume)) {
                    LOG.info("Volume '{}' was destroyed; deleting its data.", volume);
                    Files.createDirectories(wiped);
                    Files.move(volume, wiped.resolve(UUID.randomUUID().toString()));
                }
            }
        }
        if (!own && wanted.stream().anyMatch(volume -> volume.startsWith(folder))) {
            DiskFiles.replace(Files.createDirectories(folder).resolve(OWNER), agentId);
        }
        if (Files.isDirectory(wiped)) {
            background.execute(() -> wipe(wiped));
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var entries = Files.list(folder)) {
            return entries.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void wipe(Path wiped) {
        try {
            for (var left : list(wiped)) {
                FolderRemoval.remove(left);
            }
        } catch (IOException e) {
            LOG.warn("Cannot delete all files in '{}'; will retry later.", wiped, e);
        }
    }
}

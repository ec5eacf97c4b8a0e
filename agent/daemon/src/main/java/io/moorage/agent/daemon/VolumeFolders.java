package io.moorage.agent.daemon;

import io.moorage.agent.engine.AgentOutput.KeepVolumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders of persistent volumes. One that is destroyed is renamed at once and wiped in the background; what a crash leaves of
 * that is wiped the next time. No symbolic link is followed. Used by the loop's thread alone.
 */
final class VolumeFolders {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeFolders.class);
    private static final String ROLES = "roles";
    private static final String WIPED = "wiped";
    private static final String ORPHANED = "orphaned";

    private final Executor background;

    /** Whether a directory is about to be renamed into a named volume. */
    private final Predicate<Path> adopting;

    /** @param background where wiping may take its time */
    VolumeFolders(Executor background, Predicate<Path> adopting) {
        this.adopting = adopting;
        this.background = background;
    }

    /** After it each volume has its folder, and no other folder is a volume. */
    void keep(KeepVolumes order) {
        var wanted = order.volumes().stream().map(Path::of).collect(Collectors.toSet());
        var destroyed = order.destroyed().stream().map(Path::of).collect(Collectors.toSet());
        for (var folder : order.folders()) {
            try {
                removeOthers(Path.of(folder), wanted, destroyed);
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

    private void removeOthers(Path folder, Set<Path> wanted, Set<Path> destroyed) throws IOException {
        var orphaned = folder.resolve(ORPHANED).resolve(UUID.randomUUID().toString());
        var wiped = folder.resolve(WIPED);
        for (var role : list(folder.resolve(ROLES))) {
            for (var volume : list(role)) {
                if (adopting.test(volume)) {
                    continue;
                }
                if (destroyed.contains(volume)) {
                    LOG.info("Volume '{}' was destroyed; deleting its data.", volume);
                    createLike(role, wiped);
                    Files.move(volume, wiped.resolve(UUID.randomUUID().toString()));
                } else if (!wanted.contains(volume)) {
                    var target = createLike(role, orphaned.resolve(role.getFileName()))
                            .resolve(volume.getFileName());
                    Files.move(volume, target);
                    LOG.warn(
                            "The master does not know volume '{}', so it was moved to '{}'. Copy or delete its data.",
                            volume,
                            target);
                }
            }
        }
        if (Files.isDirectory(wiped)) {
            background.execute(() -> wipe(wiped));
        }
    }

    /** A volume that was closed to the host's users stays so, because it may hold a container's setuid files. */
    private static Path createLike(Path role, Path directory) throws IOException {
        Files.createDirectories(directory);
        return Files.getPosixFilePermissions(role).contains(PosixFilePermission.OTHERS_EXECUTE)
                ? directory
                : Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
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

package io.moorage.agent.daemon;

import io.moorage.agent.engine.AgentOutput.KeepVolumes;
import io.moorage.api.Role;
import io.moorage.trust.files.TaskFile;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories of persistent volumes. The data of one that is destroyed becomes a kept copy, which the master lists for a day. No
 * symbolic link is followed. Used by the loop's thread alone.
 */
final class VolumeFolders {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeFolders.class);
    private static final String ROLES = "roles";
    private static final String WIPED = "wiped";
    private static final String ORPHANED = "orphaned";

    private final Executor background;

    /** Whether a directory is about to be renamed into a named volume. */
    private final Predicate<Path> adopting;

    private final Retention retention;

    /** Takes over the directory of a destroyed volume. */
    interface Retention {
        void retain(Path directory, Path disk, Role role, long sizeMib) throws IOException;
    }

    /** @param background where the deletions that an earlier release began are finished */
    VolumeFolders(Executor background, Predicate<Path> adopting, Retention retention) {
        this.adopting = adopting;
        this.background = background;
        this.retention = retention;
    }

    /** After it each volume has its folder, and no other folder is a volume. */
    void keep(KeepVolumes order) {
        var wanted = order.volumes().stream().map(Path::of).collect(Collectors.toSet());
        var destroyed = order.destroyed().entrySet().stream()
                .collect(Collectors.toMap(entry -> Path.of(entry.getKey()), Map.Entry::getValue));
        for (var folder : order.folders()) {
            try {
                removeOthers(Path.of(folder), wanted, destroyed);
            } catch (IOException e) {
                LOG.error("Cannot set aside the destroyed volumes in '{}'.", folder, e);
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

    private void removeOthers(Path folder, Set<Path> wanted, Map<Path, Long> destroyed) throws IOException {
        var orphaned = folder.resolve(ORPHANED).resolve(UUID.randomUUID().toString());
        var wiped = folder.resolve(WIPED);
        for (var role : list(folder.resolve(ROLES))) {
            for (var volume : list(role)) {
                if (adopting.test(volume)) {
                    continue;
                }
                var sizeMib = destroyed.get(volume);
                if (sizeMib != null && retain(volume, folder, sizeMib)) {
                    continue;
                }
                if (!wanted.contains(volume)) {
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

    /** Returns false if that failed, such as on a full disk. The volume is then set aside like an unknown one. */
    private boolean retain(Path volume, Path folder, long sizeMib) {
        try {
            if (!deleteIfEmpty(volume)) {
                var role =
                        String.valueOf(volume.resolveSibling("").getFileName()).replace(' ', '/');
                retention.retain(volume, folder.resolveSibling(""), new Role(role), sizeMib);
            }
            return true;
        } catch (IOException e) {
            LOG.error("Cannot keep the destroyed volume '{}' as a copy.", volume, e);
            return Files.notExists(volume);
        }
    }

    private static boolean deleteIfEmpty(Path volume) throws IOException {
        try {
            Files.delete(volume);
            return true;
        } catch (DirectoryNotEmptyException hasData) {
            return false;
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
        return Files.isDirectory(folder) ? TaskFile.list(folder) : List.of();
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

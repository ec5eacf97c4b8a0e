package io.moorage.agent.runtime.process;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The {@code /var/tmp} and {@code /dev/shm} that the process tasks of one role's user share. They outlive tasks and agents.
 *
 * @param data the directory in the agent's data with each user's {@code /var/tmp}
 * @param engine whether the task belongs to an engine
 */
record TeamDirectories(Path data, int uid, boolean engine) {
    static final Path VAR_TMP = Path.of("/var/tmp");
    static final Path SHM = Path.of("/dev/shm");

    /** Has each user's {@code /dev/shm}, for all agents of the host. */
    static final String SHM_TEAMS = "moorage-teams";

    private static final String SECRETS = "moorage-secrets-*";

    /** Tasks that start together would create the same mount points, and {@link OldTemporaryFiles} could remove their directory. */
    static final Object LOCK = new Object();

    /** Mounts both directories. The host's entries that have needed paths stay visible. */
    void mount(MountTree tree, List<Path> needed) throws IOException {
        synchronized (LOCK) {
            if (Files.isDirectory(VAR_TMP)) {
                var all = new ArrayList<>(needed);
                all.addAll(engineDirectories());
                cover(tree, VAR_TMP, Files.setLastModifiedTime(ownDirectory(data), FileTime.from(Instant.now())), all);
            }
            if (Files.isDirectory(SHM)) {
                var own = ownDirectory(SHM.resolve(SHM_TEAMS));
                removeUnusedMountPoints(own);
                cover(tree, SHM, own, needed);
            }
        }
    }

    /** Returns the directories with a container's secret files. */
    static List<Path> secretsOf(String containerId) throws IOException {
        return secrets(SHM).stream()
                .filter(path -> path.toString().endsWith("-" + containerId))
                .toList();
    }

    private static void cover(MountTree tree, Path shared, Path own, Collection<Path> needed) throws IOException {
        try (var source = MountTree.openExactly(own)) {
            if (!tree.keepIfNeeded(shared.toRealPath(), needed)) {
                tree.cover(shared.toRealPath(), source, needed, () -> {});
            }
        } catch (IOException e) {
            throw new IOException("cannot mount the team's '%s' (%s)".formatted(shared, e.getMessage()), e);
        }
    }

    /**
     * Installations and Slurm's files stay in the host's directory, where only this user can enter them. Tasks that started
     * earlier use them there, and the agent removes unused installations.
     */
    private List<Path> engineDirectories() throws IOException {
        var directories = List.of(VAR_TMP.resolve("moorage-engines-" + uid), VAR_TMP.resolve("moorage-slurm-" + uid));
        for (var directory : directories) {
            if (engine && Files.isWritable(VAR_TMP) && createPrivate(directory)) {
                Files.setAttribute(directory, "unix:gid", uid, LinkOption.NOFOLLOW_LINKS);
                Files.setAttribute(directory, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
            }
        }
        return directories.stream()
                .filter(directory -> Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS))
                .toList();
    }

    /** The parent keeps the host's users out. Root owns the directory, so that tasks cannot replace its mount points. */
    private Path ownDirectory(Path parent) throws IOException {
        while (!createPrivate(parent)
                && !Files.readAttributes(parent, "unix:isDirectory,uid", LinkOption.NOFOLLOW_LINKS)
                        .equals(Map.of("isDirectory", true, "uid", 0))) {
            // Another user has taken the name.
            Files.move(parent, parent.resolveSibling(parent.getFileName() + "-" + UUID.randomUUID()));
        }
        var own = Files.createDirectories(parent.toRealPath().resolve(Integer.toString(uid)));
        return Files.setAttribute(own, "unix:mode", 01777);
    }

    private static boolean createPrivate(Path directory) throws IOException {
        try {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        }
    }

    /** Each task with secret files leaves one. */
    private static void removeUnusedMountPoints(Path own) throws IOException {
        for (var point : secrets(own)) {
            try {
                if (!Files.exists(SHM.resolve(point.getFileName()))) {
                    Files.deleteIfExists(point);
                }
            } catch (DirectoryNotEmptyException teamsOwn) {
                // The team keeps files of its own under that name.
            }
        }
    }

    private static List<Path> secrets(Path directory) throws IOException {
        var found = new ArrayList<Path>();
        if (Files.isDirectory(directory)) {
            try (var entries = Files.newDirectoryStream(directory.resolve("."), SECRETS)) {
                entries.forEach(entry -> found.add(directory.resolve(entry.getFileName())));
            }
        }
        return found;
    }
}

package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.Descriptor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mounts that keep a team's process task apart from other teams: its own {@code /tmp}, its {@link TeamDirectories}, and a {@code /proc} that lists
 * only the processes of its user.
 *
 * <p>A PID namespace would add nothing between teams. It would put an init process between the keeper and the task, and
 * break programs that share GPU memory or {@code /dev/shm} by process ID.
 *
 * @param sandbox a path without links
 * @param needed the host's paths that the task needs even if they are in a directory that is replaced
 * @param data the agent's data directory
 * @param programs the files of the agent's installation that the task may run
 */
record PrivateView(Path sandbox, TeamDirectories team, List<Path> needed, Path data, List<Path> programs) {
    static final Path TMP = Path.of("/tmp");

    /** The content of {@code /tmp} is in the sandbox, so it is measured, limited and deleted with that. */
    static final String DIRECTORY = ".moorage-tmp";

    private static final Logger LOG = LoggerFactory.getLogger(PrivateView.class);
    private static final int STICKY_DIRECTORY = 041777;

    /** A line of {@code mountinfo} whose source is one of a view's directories. */
    private static final Pattern OWN_MOUNT = Pattern.compile("(?m)^(\\S+ ){3}\\S*/(%s|(%s|%s)/\\d+)(//deleted)? "
            .formatted(Pattern.quote(DIRECTORY), PrivateViews.VAR_TMP_DIRECTORY, TeamDirectories.SHM_TEAMS));

    /** Returns whether a process runs without a view. One with its own user namespace could hide its mounts, so it never does. */
    static boolean isAbsentFrom(long pid) throws IOException {
        var process = Path.of("/proc", Long.toString(pid));
        var users = Path.of("/proc/self/uid_map");
        var mounts = Files.readString(process.resolve("mountinfo"), StandardCharsets.ISO_8859_1);
        return !mounts.isEmpty()
                && !OWN_MOUNT.matcher(mounts).find()
                && (!Files.exists(users) || Files.mismatch(users, process.resolve("uid_map")) < 0);
    }

    /** Linux before 5.8 would apply the option to the host too, but rejects this spelling of it. */
    void mountProc(MountTree tree) {
        try (var proc = tree.open(Path.of("/proc"))) {
            MountCalls.proc(proc.path(), "hidepid=invisible");
        } catch (IOException e) {
            LOG.warn(
                    "Cannot hide other teams' processes from the task in '{}': {}. Use Linux 5.8 or newer.",
                    sandbox,
                    e.getMessage());
        }
    }

    /** Call this after the task's other mounts, so that the entries which stay visible include them. */
    void mountTmp(MountTree tree) throws IOException {
        team.mount(tree, needed);
        if (!Files.isDirectory(TMP)) {
            return;
        }
        if (tree.keepIfNeeded(TMP.toRealPath(), needed)) {
            return;
        }
        try (var own = openDirectory(tree)) {
            // Otherwise 'cp -r . /tmp/copy' would copy into itself, and a task that empties its sandbox would lose
            // /tmp.
            tree.cover(
                    TMP.toRealPath(),
                    own,
                    needed,
                    () -> MountCalls.tmpfs(own.path(), "size=4k,nr_inodes=2,mode=700,uid=" + team.uid()));
        } catch (IOException e) {
            throw new IOException(
                    "cannot mount the sandbox's '%s' at /tmp (%s)".formatted(DIRECTORY, e.getMessage()), e);
        }
    }

    /** The agent's data and programs may be in root's home, where they are by default if root starts the agent by hand. */
    void openWays(MountTree tree) throws IOException {
        // A team's root container can create setuid files in a volume. No rename or hard link leaves a mount.
        tree.keepIfNeeded(data.toRealPath(), List.of(data));
        var shown = new ArrayList<>(needed);
        shown.add(data.resolve("work"));
        shown.add(data.resolve("builds"));
        shown.add(data.resolve(ProcessAccount.HOME_DIRECTORY));
        tree.openWayTo(Stream.concat(Stream.of(data), programs.stream()).toList(), shown, team.uid());
    }

    /** Root owns the directory, so the user's other tasks cannot replace the mount points in it. */
    private Descriptor openDirectory(MountTree tree) throws IOException {
        boolean created;
        try (var parent = tree.open(sandbox)) {
            created = parent.path().resolve(DIRECTORY).toFile().mkdir();
        }
        var directory = tree.open(sandbox.resolve(DIRECTORY));
        try {
            if (created && MountTree.names(directory.path()).isEmpty()) {
                Files.setAttribute(directory.path(), "unix:mode", STICKY_DIRECTORY);
            }
            if (!Files.readAttributes(directory.path(), "unix:mode,uid")
                    .equals(Map.of("mode", STICKY_DIRECTORY, "uid", 0))) {
                throw new IOException("the task's own files use that name");
            }
            return directory;
        } catch (IOException e) {
            directory.close();
            throw e;
        }
    }
}

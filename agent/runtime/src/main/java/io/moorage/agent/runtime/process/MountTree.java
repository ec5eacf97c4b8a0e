package io.moorage.agent.runtime.process;

import io.moorage.agent.keeper.Descriptor;
import io.moorage.api.isolation.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The file tree of a process task: a copy of the host's mounts, with the task's on top. It is built in a staging
 * directory by a thread with its own mount namespace, so sources always resolve as on the host.
 *
 * <p>A mount needs a mount point. If the host has none, the nearest existing directory is replaced by a mirror: a
 * read-only tmpfs with the mount point, and with a bind mount of each of the directory's entries.
 *
 * <p>A tenant's other tasks may replace directories with links at any time. Each path is therefore opened, checked to
 * contain no link, and used only through its descriptor.
 */
final class MountTree {
    static final int MIRROR_ENTRIES_MAX = 4096;

    private static final int S_IFDIR = 0x4000;
    /** Paths whose directories no tenant can write. */
    private static final Pattern SYSTEM_FILE = Pattern.compile("/(etc|run(?!/(user|lock|shm)/))/.*");

    private static final Path HOST = Path.of("/");

    private final Path staging;
    private final Path root;

    /** @param staging an existing directory, without links */
    MountTree(Path staging) {
        this.staging = staging;
        this.root = staging.resolve("root");
    }

    /**
     * Builds the tree. No path may contain a link.
     *
     * @param files the content of read-only files, by path. Mounts may cover them
     */
    void build(Map<Path, byte[]> files, List<Mount> mounts, Optional<PrivateView> view) throws IOException {
        MountCalls.tmpfs(staging, "mode=700");
        var all = new ArrayList<Mount>();
        for (var file : files.entrySet()) {
            var source = Files.write(staging.resolve(Integer.toString(all.size())), file.getValue());
            Files.setPosixFilePermissions(source, PosixFilePermissions.fromString("rw-r--r--"));
            all.add(new Mount(source.toString(), file.getKey().toString(), true));
        }
        all.addAll(mounts);
        keepSpares(all);
        MountCalls.bind(HOST, Files.createDirectory(root), true);
        view.ifPresent(own -> own.mountProc(this));
        createMountPoints(all);
        for (var mount : all) {
            try {
                bind(mount);
            } catch (IOException e) {
                throw new IOException(
                        "cannot mount '%s' at '%s' (%s)"
                                .formatted(mount.hostPath(), mount.containerPath(), e.getMessage()),
                        e);
            }
        }
        if (view.isPresent()) {
            view.get().mountTmp(this);
            view.get().openWays(this);
        }
    }

    /**
     * Returns whether a shared directory is needed as a whole, and then makes it a mount. A team's root container can give the files
     * of a volume any owner, and programs trust the owner of an entry in a shared directory. No rename or hard link crosses a
     * mount, so the task can only copy files there, as its own.
     */
    boolean keepIfNeeded(Path shared, Collection<Path> needed) throws IOException {
        if (!forms(needed).contains(shared)) {
            return false;
        }
        try (var directory = open(shared)) {
            MountCalls.bind(directory.path(), directory.path(), true);
            return true;
        }
    }

    /** Covers a shared directory with one that is root's and sticky, takes a step, and then shows the entries with needed paths. */
    void cover(Path shared, Descriptor own, Collection<Path> needed, Step between) throws IOException {
        var kept = forms(needed).stream()
                .filter(path -> path.startsWith(shared))
                .map(path -> path.getName(shared.getNameCount()))
                .distinct()
                .toList();
        try (var ofHost = open(shared)) {
            MountCalls.bind(own.path(), ofHost.path(), false);
            between.take();
            for (var name : kept) {
                uncover(ofHost, shared, name);
            }
        }
    }

    /**
     * Lets a user reach paths below a directory that it cannot enter, such as {@code /root}. The directory is replaced by a
     * read-only one that has only the needed paths, so nothing else in it becomes visible.
     *
     * @param wanted the paths whose ancestors are checked
     */
    void openWayTo(Collection<Path> wanted, Collection<Path> needed, int uid) throws IOException {
        for (var path : forms(wanted)) {
            for (int depth = 1; depth <= path.getNameCount(); depth++) {
                var ancestor = HOST.resolve(path.subpath(0, depth));
                if (!isPlain(ancestor) || !Files.isDirectory(staged(ancestor))) {
                    break;
                }
                if (isClosedTo(ancestor, uid)) {
                    showOnly(ancestor, needed);
                }
            }
        }
    }

    private boolean isPlain(Path path) throws IOException {
        return Files.exists(staged(path)) && staged(path).toRealPath().equals(staged(path));
    }

    private boolean isClosedTo(Path directory, int uid) throws IOException {
        var unix = Files.readAttributes(staged(directory), "unix:mode,uid");
        return ((int) Objects.requireNonNull(unix.get("mode")) & 1) == 0 && !Objects.equals(unix.get("uid"), uid);
    }

    private void showOnly(Path directory, Collection<Path> needed) throws IOException {
        var sources = new TreeMap<Path, Descriptor>();
        try (var closed = open(directory)) {
            // Sorted, so a path comes before those below it.
            for (var path : forms(needed)) {
                if (path.startsWith(directory)
                        && !path.equals(directory)
                        && isPlain(path)
                        && sources.keySet().stream().noneMatch(path::startsWith)) {
                    sources.put(path, open(path));
                }
            }
            MountCalls.tmpfs(closed.path(), "mode=755");
            for (var source : sources.entrySet()) {
                var relative = directory.relativize(source.getKey());
                var point = staged(directory);
                for (int i = 0; i < relative.getNameCount(); i++) {
                    point = point.resolve(relative.getName(i));
                    if (!Files.exists(point)) {
                        create(
                                point,
                                i < relative.getNameCount() - 1
                                        || Files.isDirectory(source.getValue().path()));
                    }
                }
                MountCalls.bind(source.getValue().path(), point, true);
            }
            MountCalls.protectMount(staged(directory));
        } finally {
            sources.values().forEach(Descriptor::close);
        }
    }

    interface Step {
        void take() throws IOException;
    }

    private static Set<Path> forms(Collection<Path> paths) throws IOException {
        var forms = new TreeSet<>(paths);
        for (var path : paths) {
            if (Files.exists(path)) {
                forms.add(path.toRealPath());
            }
        }
        return forms;
    }

    private void uncover(Descriptor covered, Path directory, Path name) throws IOException {
        var entry = covered.path().resolve(name);
        var copy = staged(directory).resolve(name);
        if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
            copyEntry(entry, copy, staged(directory));
        } else if (!Files.isSymbolicLink(entry)) {
            try (var source = openExactly(entry, copy);
                    var target = openExactly(copy)) {
                MountCalls.bind(source.path(), target.path(), true);
            }
        }
    }

    /** Opens a path of the tree. */
    Descriptor open(Path path) throws IOException {
        return openExactly(staged(path));
    }

    /** Makes the tree the root of the namespace. The calling thread keeps its own root. */
    void activate() throws IOException {
        MountCalls.move(root, HOST);
    }

    /** Returns the path if it exists on the host, and otherwise its nearest ancestor that does. */
    static Path existingPart(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS)
                ? path
                : existingPart(Objects.requireNonNull(path.getParent()));
    }

    /** Prepares {@link MountRepair} for the last mount over each system file. */
    private void keepSpares(List<Mount> mounts) throws IOException {
        var targets = new HashSet<Path>();
        for (var mount : mounts.reversed()) {
            var target = target(mount);
            if (SYSTEM_FILE.matcher(mount.containerPath()).matches()
                    && Files.isRegularFile(target)
                    && targets.add(target)) {
                var spare = Files.createFile(MountRepair.spare(staging, targets.size() - 1));
                try (var source = openExactly(Path.of(mount.hostPath()))) {
                    MountCalls.bind(source.path(), spare, false);
                }
                if (mount.readOnly()) {
                    MountCalls.protectMount(spare);
                }
                Files.createSymbolicLink(MountRepair.targetLink(staging, targets.size() - 1), target);
            }
        }
    }

    private void createMountPoints(List<Mount> mounts) throws IOException {
        var missing = new ArrayList<Mount>();
        for (int i = 0; i < mounts.size(); i++) {
            var target = target(mounts.get(i));
            if (!Files.exists(target)
                    && mounts.stream().limit(i).map(MountTree::target).noneMatch(target::startsWith)) {
                missing.add(mounts.get(i));
            }
        }
        // A mirror copies the mounts below it, so the outer ones come first.
        var directories = missing.stream()
                .map(mount -> existingPart(target(mount)))
                .distinct()
                .sorted(Comparator.comparingInt(Path::getNameCount))
                .toList();
        for (var directory : directories) {
            var inside = missing.stream()
                    .filter(mount -> existingPart(target(mount)).equals(directory))
                    .toList();
            try {
                mirror(directory, inside);
            } catch (IOException e) {
                throw new IOException(
                        "cannot add the mount point '%s' to '%s' (%s). Create it on the host, or use another path"
                                .formatted(inside.getFirst().containerPath(), directory, e.getMessage()),
                        e);
            }
        }
    }

    private void mirror(Path directory, List<Mount> mounts) throws IOException {
        try (var original = open(directory)) {
            var unix = Files.readAttributes(original.path(), "unix:mode,uid,gid");
            // Only root may write to the mirror until it is read-only.
            MountCalls.tmpfs(original.path(), "mode=0");
            try (var mirror = open(directory)) {
                if (!isNewTmpfs(mirror.path())) {
                    throw new IOException("the directory was replaced");
                }
                for (var name : names(original.path())) {
                    copyEntry(original.path().resolve(name), mirror.path().resolve(name), staged(directory));
                }
                for (var mount : mounts) {
                    createMountPoint(mirror.path(), directory.relativize(target(mount)), mount);
                }
                for (var attribute : List.of("uid", "gid", "mode")) {
                    Files.setAttribute(mirror.path(), "unix:" + attribute, Objects.requireNonNull(unix.get(attribute)));
                }
                MountCalls.protectMount(mirror.path());
            }
        }
    }

    /** Only root can create a directory like this one. */
    private static boolean isNewTmpfs(Path directory) throws IOException {
        return Files.readAttributes(directory, "unix:mode,uid").equals(Map.of("mode", S_IFDIR, "uid", 0))
                && names(directory).isEmpty();
    }

    static List<Path> names(Path directory) throws IOException {
        try (var entries = Files.list(directory.resolve("."))) {
            var names =
                    entries.limit(MIRROR_ENTRIES_MAX + 1).map(Path::getFileName).toList();
            if (names.size() > MIRROR_ENTRIES_MAX) {
                throw new IOException("it has more than %d entries".formatted(MIRROR_ENTRIES_MAX));
            }
            return names;
        }
    }

    private static void copyEntry(Path entry, Path copy, Path stagedDirectory) throws IOException {
        try {
            if (Files.isSymbolicLink(entry)) {
                Files.createSymbolicLink(copy, Files.readSymbolicLink(entry));
                return;
            }
            try (var source = openExactly(entry, stagedDirectory.resolve(entry.getFileName()))) {
                create(copy, Files.isDirectory(source.path()));
                MountCalls.bind(source.path(), copy, true);
            }
        } catch (IOException e) {
            // The host may delete an entry meanwhile.
            if (Files.exists(entry, LinkOption.NOFOLLOW_LINKS)) {
                throw e;
            }
        }
    }

    private static void createMountPoint(Path mirror, Path relative, Mount mount) throws IOException {
        var path = mirror;
        for (int i = 0; i < relative.getNameCount(); i++) {
            path = path.resolve(relative.getName(i));
            // An entry that the host has created meanwhile is not ours to write to.
            if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                create(path, i < relative.getNameCount() - 1 || Files.isDirectory(Path.of(mount.hostPath())));
            } else if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                    || !Files.getAttribute(path, "unix:dev").equals(Files.getAttribute(mirror, "unix:dev"))) {
                return;
            }
        }
    }

    private static void create(Path path, boolean directory) throws IOException {
        Files.setPosixFilePermissions(
                directory ? Files.createDirectory(path) : Files.createFile(path),
                PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void bind(Mount mount) throws IOException {
        try (var source = openExactly(Path.of(mount.hostPath()))) {
            try (var target = open(target(mount))) {
                // The read-only flag would not apply to nested mounts, so a read-only mount omits them.
                MountCalls.bind(source.path(), target.path(), !mount.readOnly());
            }
            if (mount.readOnly()) {
                try (var mounted = open(target(mount))) {
                    if (!Files.isSameFile(source.path(), mounted.path())) {
                        throw new IOException("the mount point was replaced");
                    }
                    MountCalls.protectMount(mounted.path());
                }
            }
        }
    }

    static Descriptor openExactly(Path path) throws IOException {
        return openExactly(path, path);
    }

    private static Descriptor openExactly(Path path, Path expected) throws IOException {
        if (!Files.exists(path)) {
            throw new IOException("the path does not exist");
        }
        var descriptor = Descriptor.locate(path);
        if (!Files.readSymbolicLink(descriptor.path()).equals(expected)) {
            descriptor.close();
            throw new IOException("the path contains a link");
        }
        return descriptor;
    }

    private Path staged(Path path) {
        return root.resolve(HOST.relativize(path));
    }

    private static Path target(Mount mount) {
        return Path.of(mount.containerPath());
    }
}

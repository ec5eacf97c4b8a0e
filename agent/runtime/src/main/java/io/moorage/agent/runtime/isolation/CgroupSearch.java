package io.moorage.agent.runtime.isolation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds or creates the cgroups under which an agent puts its tasks: below the agent's own cgroup in version 1, and in a
 * {@link CgroupSubtree} in version 2. They are recorded, because the next run may start in another cgroup.
 */
final class CgroupSearch {
    /** What there is. */
    sealed interface Result {}

    record Found(Cgroups cgroups) implements Result {}

    /** Nothing to work with; the sentence says why, what that means and what to do. */
    record Absent(String sentence) implements Result {}

    private final Path stateDirectory;
    private final CgroupMounts mounts;
    private final Optional<Systemd> systemd;
    private final CgroupLocations locations;

    CgroupSearch(Path stateDirectory) {
        this(stateDirectory, CgroupMounts.ofThisProcess(), Systemd.ofThisHost());
    }

    CgroupSearch(Path stateDirectory, CgroupMounts mounts, Optional<Systemd> systemd) {
        this.stateDirectory = stateDirectory;
        this.mounts = mounts;
        this.systemd = systemd;
        locations = new CgroupLocations(stateDirectory.resolve("cgroups"));
    }

    Result find() {
        return find(Optional.empty());
    }

    /** Finds cgroups that the children of the agent, and of a keeper that is already running, can join. */
    Result find(Optional<ProcessHandle> keeper) {
        try {
            var recorded = locations.read();
            var bases = chooseV1(recorded);
            if (bases.isEmpty()) {
                bases = withEarlierBases(createV2Base(keeper), recorded);
            }
            if (!bases.equals(recorded)) {
                locations.write(bases);
            }
            return open(bases);
        } catch (IOException e) {
            return absent(e);
        }
    }

    /** Returns the cgroups that remain from previous runs, and creates none. */
    Result existing() {
        try {
            var bases = locations.read();
            bases.values().removeIf(base -> !Files.isDirectory(base));
            return bases.isEmpty() ? new Absent("No cgroups remain.") : open(bases);
        } catch (IOException e) {
            return absent(e);
        }
    }

    private SortedMap<String, Path> chooseV1(SortedMap<String, Path> recorded) throws IOException {
        if (!recorded.isEmpty() && !isV2(recorded) && recorded.values().stream().allMatch(Files::isDirectory)) {
            return recorded;
        }
        var bases = new TreeMap<String, Path>();
        for (var controller : CgroupsV1.CONTROLLERS) {
            var mount = mounts.v1(controller);
            if (mount.isPresent()) {
                bases.put(controller, Files.createDirectories(mount.get().own().resolve(name())));
            }
        }
        return bases;
    }

    private Path createV2Base(Optional<ProcessHandle> keeper) throws IOException {
        var mount = mounts.v2().orElseThrow(() -> new IOException("none are mounted"));
        var subtree = systemd.isPresent()
                ? new CgroupSubtree(new CgroupDelegation(systemd.get(), mount).acquire(name()))
                : CgroupSubtree.around(mount.own());
        if (!subtree.isReachableFrom(mount.own())) {
            throw new IOException("no permission to move processes into '%s'".formatted(subtree.root()));
        }
        if (keeper.isPresent()) {
            long pid = keeper.get().pid();
            var cgroup = CgroupMounts.ofProcess(pid).v2().orElse(mount).own();
            if (!subtree.isReachableFrom(cgroup)) {
                throw new IOException(
                        "the keeper still runs in '%s'; kill process %d and restart the agent".formatted(cgroup, pid));
            }
        }
        return subtree.createBase(name());
    }

    /** Running tasks stay where they are, because memory charges do not follow a process into another cgroup. */
    private static SortedMap<String, Path> withEarlierBases(Path base, Map<String, Path> recorded) {
        var bases = new TreeMap<>(Map.of(CgroupLocations.V2, base));
        for (var earlier : recorded.values()) {
            if (!earlier.equals(base) && !CgroupsV2.removeIfEmpty(earlier)) {
                bases.put(CgroupLocations.V2 + "-" + bases.size(), earlier);
            }
        }
        return bases;
    }

    private static boolean isV2(SortedMap<String, Path> bases) {
        return bases.firstKey().startsWith(CgroupLocations.V2);
    }

    private Found open(SortedMap<String, Path> bases) throws IOException {
        if (!isV2(bases)) {
            return new Found(new CgroupsV1(
                    bases, idle(Stream.ofNullable(bases.get("cpu")).toList())));
        }
        var paths = List.copyOf(bases.values());
        var controllers = CgroupSubtree.controllers(paths.getFirst());
        var idle = idle(controllers.contains("cpu") ? paths : List.of());
        return new Found(new CgroupsV2(paths, controllers, idle, () -> createV2Base(Optional.empty())));
    }

    private Optional<IdleParent> idle(List<Path> cpuBases) {
        return CgroupRoot.of(mounts)
                .filter(root -> !cpuBases.isEmpty())
                .map(root -> new IdleParent(root, systemd, cpuBases));
    }

    private static Absent absent(IOException cause) {
        return new Absent(("Tasks run without cgroups (%s): memory and CPU limits are not enforced. "
                        + "Run the agent as root with a writable cgroupfs, or delegate cgroups to it; see docs/operate/agents.md.")
                .formatted(cause instanceof FileSystemException ? cause : cause.getMessage()));
    }

    /** The same at every start of this agent, and another for every other agent of the host. */
    private String name() {
        return "moorage-" + digest(stateDirectory.toString());
    }

    static String digest(String text) {
        try {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, 6);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this Java runtime.", e);
        }
    }
}

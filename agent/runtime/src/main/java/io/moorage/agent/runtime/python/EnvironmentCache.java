package io.moorage.agent.runtime.python;

import io.moorage.agent.runtime.FileTree;
import io.moorage.agent.runtime.HostUser;
import io.moorage.api.ContainerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The installed environments of an agent. An environment {@code NAME} is complete if the file {@code NAME.installed} exists. That
 * file has its size and its Python, and its time is that of the last launch. Blocks; thread-safe.
 */
public final class EnvironmentCache {
    private static final Logger LOG = LoggerFactory.getLogger(EnvironmentCache.class);
    private static final String RECORD = ".installed";
    private static final String TEMPORARY = "tmp-";

    private final Path directory;
    private final Set<Path> temporary = ConcurrentHashMap.newKeySet();

    /** Guarded by this. */
    private final Map<ContainerId, Path> used = new HashMap<>();

    /** False until the tasks of the agent's previous run are known. */
    private volatile boolean recovered;

    EnvironmentCache(Path directory) {
        this.directory = directory;
    }

    void recover(Map<ContainerId, Path> running) {
        running.forEach(this::retain);
        recovered = true;
    }

    /** Keeps an environment from eviction until {@link #release}. Does not block. */
    synchronized void retain(ContainerId user, Path environment) {
        used.put(user, environment);
    }

    synchronized void release(ContainerId user) {
        used.remove(user);
    }

    /** Returns whether an environment is complete and its Python is still the host's, and records its use. */
    boolean use(Path environment) throws IOException {
        try {
            var lines = Files.readAllLines(record(environment));
            Files.setLastModifiedTime(record(environment), FileTime.from(Instant.now()));
            return lines.size() == 2 && lines.getLast().equals(python(environment));
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /** Returns a new path beside the environments, which the caller must pass to {@link #discard}. */
    Path temporary() {
        var path = directory.resolve(TEMPORARY + UUID.randomUUID());
        temporary.add(path);
        return path;
    }

    /** Makes a user's installation read-only, and moves it into place. */
    void add(Path installed, Optional<HostUser> user, Path environment) throws IOException {
        var taken = temporary();
        var replaced = temporary();
        try {
            Files.move(installed, taken, StandardCopyOption.ATOMIC_MOVE);
            var text = ReadOnlyTree.seal(taken, user) + "\n" + python(taken) + "\n";
            withdraw(environment, replaced);
            Files.move(taken, environment, StandardCopyOption.ATOMIC_MOVE);
            Files.move(Files.writeString(taken, text), record(environment), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            discard(taken);
            discard(replaced);
        }
    }

    /** If this fails, {@link #usedBytes} tries again. */
    void discard(Path path) {
        FileTree.delete(path);
        temporary.remove(path);
    }

    /** Returns the size of all environments, after deleting what interrupted installations have left. */
    public long usedBytes() {
        if (recovered) {
            list().stream()
                    .filter(path -> name(path).startsWith(TEMPORARY) && temporary.add(path))
                    .forEach(this::discard);
        }
        return environments().mapToLong(EnvironmentCache::bytes).sum();
    }

    /** Removes the least recently launched environment that no task uses, if it is on the disk of the path. */
    public boolean removeOne(Path disk) {
        var trash = temporary();
        try {
            if (!recovered
                    || !Files.exists(directory)
                    || !Files.getAttribute(directory, "unix:dev").equals(Files.getAttribute(disk, "unix:dev"))) {
                return false;
            }
            var lastUse = new HashMap<Path, Long>();
            environments()
                    .forEach(path -> lastUse.put(path, record(path).toFile().lastModified()));
            for (var environment : lastUse.keySet().stream()
                    .sorted(Comparator.comparing(path -> lastUse.getOrDefault(path, 0L)))
                    .toList()) {
                if (withdrawIfUnused(environment, trash)) {
                    LOG.info("Removing the unused Python environment '{}' to free disk space.", environment);
                    return true;
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot remove a Python environment: {}", e.toString());
        } finally {
            discard(trash);
        }
        return false;
    }

    private synchronized boolean withdrawIfUnused(Path environment, Path trash) throws IOException {
        return !used.containsValue(environment) && withdraw(environment, trash);
    }

    private static boolean withdraw(Path environment, Path trash) throws IOException {
        Files.deleteIfExists(record(environment));
        try {
            Files.move(environment, trash, StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    private Stream<Path> environments() {
        return list().stream().filter(path -> name(path).matches("[0-9a-f]+"));
    }

    private List<Path> list() {
        var names = directory.toFile().list();
        return names == null
                ? List.of()
                : Stream.of(names).map(directory::resolve).toList();
    }

    private static long bytes(Path environment) {
        try {
            return Long.parseLong(
                    Files.readString(record(environment)).lines().findFirst().orElse(""));
        } catch (IOException | NumberFormatException incomplete) {
            return 0;
        }
    }

    /** An upgrade of the host can point {@code python3} to another version, for which the packages were not built. */
    private static String python(Path environment) throws IOException {
        return environment.resolve("bin/python").toRealPath().toUri().toString();
    }

    private static Path record(Path environment) {
        return environment.resolveSibling(name(environment) + RECORD);
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}

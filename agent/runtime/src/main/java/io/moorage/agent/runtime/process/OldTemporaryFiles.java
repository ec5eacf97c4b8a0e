package io.moorage.agent.runtime.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the {@code /var/tmp} of a team that has no process, and has not used it for a week. It goes as a whole, because a program
 * may not notice that some of its files are missing. Thread-safe.
 */
public final class OldTemporaryFiles {
    private static final Logger LOG = LoggerFactory.getLogger(OldTemporaryFiles.class);
    private static final Duration UNUSED_MIN = Duration.ofDays(7);
    private static final String TIMEOUT_SECONDS = "30";
    private static final String REMOVED = "removed-";
    private static final Pattern UID = Pattern.compile("\nUid:\t([0-9]+)\t");

    private final Path data;
    private final InstantSource clock;

    /** Each is tried once between two calls of {@link #recordUse}, because an attempt delays other ways to free space. */
    private final Set<Path> tried = ConcurrentHashMap.newKeySet();

    /** Manages the directory that has each user's {@code /var/tmp}. */
    public OldTemporaryFiles(Path data, InstantSource clock) {
        this.data = data;
        this.clock = clock;
    }

    /** Marks the directories of teams with a process as used, so that a restart cannot lose them. Call this regularly. */
    public void recordUse() {
        try {
            var directories = directories();
            var users = directories.isEmpty() ? Set.<String>of() : usersWithProcesses();
            for (var directory : directories) {
                touchIfRunning(directory, users);
            }
        } catch (IOException e) {
            LOG.warn("Cannot record the use of '{}': {}", data, e.toString());
        }
        tried.clear();
    }

    /** Deletes from one directory on the disk of the path, and returns whether it did. Blocks. */
    public boolean removeOne(Path disk) {
        try {
            for (var directory : directories()) {
                if (Files.getAttribute(data, "unix:dev").equals(Files.getAttribute(disk, "unix:dev"))
                        && tried.add(directory)) {
                    var detached = detachIfUnused(directory);
                    if (detached.isPresent()) {
                        delete(detached.get());
                        return true;
                    }
                }
            }
        } catch (IOException e) {
            LOG.warn("Cannot remove unused files from '{}': {}", data, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private void delete(Path detached) throws IOException, InterruptedException {
        tried.add(detached);
        if (!isSilent("rm", "-rf", "--one-file-system", detached.toString())) {
            LOG.warn("Cannot finish deleting '{}'; the agent will try again if it needs the space.", detached);
        }
    }

    /** Unfinished removals come first, then the least recently used. */
    private List<Path> directories() throws IOException {
        if (!Files.isDirectory(data)) {
            return List.of();
        }
        try (var entries = Files.list(data)) {
            return entries.map(entry -> Map.entry(
                            entry, isDetached(entry) ? 0 : entry.toFile().lastModified()))
                    .sorted(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    private static boolean isDetached(Path directory) {
        return directory.getFileName().toString().startsWith(REMOVED);
    }

    private boolean touchIfRunning(Path directory, Set<String> users) throws IOException {
        boolean running = users.contains(directory.getFileName().toString());
        if (running) {
            Files.setLastModifiedTime(directory, FileTime.from(clock.instant()));
        }
        return running;
    }

    private Optional<Path> detachIfUnused(Path directory) throws IOException, InterruptedException {
        if (isDetached(directory)) {
            return Optional.of(directory);
        }
        var limit = clock.instant().minus(UNUSED_MIN);
        if (!directory.getFileName().toString().matches("[0-9]+")
                || changedAfter(directory, limit)
                || touchIfRunning(directory, usersWithProcesses())
                || !filesUnusedSince(directory, limit)) {
            return Optional.empty();
        }
        // A task that has started meanwhile has touched the directory.
        synchronized (TeamDirectories.LOCK) {
            if (changedAfter(directory, limit)) {
                return Optional.empty();
            }
            LOG.info("Removing the unused temporary directory '{}' to free disk space.", directory);
            return Optional.of(Files.move(directory, data.resolve(REMOVED + UUID.randomUUID())));
        }
    }

    private static boolean changedAfter(Path directory, Instant limit) throws IOException {
        return Files.getLastModifiedTime(directory).toInstant().isAfter(limit);
    }

    /** The change time protects extracted files, whose other times can be old. */
    private static boolean filesUnusedSince(Path directory, Instant limit) throws IOException, InterruptedException {
        var time = "@" + limit.getEpochSecond();
        return isSilent(
                "find",
                directory.toString(),
                "-xdev",
                "-type",
                "f",
                "(",
                "-newerat",
                time,
                "-o",
                "-newerct",
                time,
                ")",
                "-print",
                "-quit");
    }

    private static Set<String> usersWithProcesses() throws IOException {
        var users = new HashSet<String>();
        try (var processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (var process : processes) {
                try {
                    var uid = UID.matcher(Files.readString(process.resolve("status"), StandardCharsets.ISO_8859_1));
                    if (uid.find()) {
                        users.add(uid.group(1));
                    }
                } catch (IOException exited) {
                    LOG.trace("Process '{}' has exited.", process);
                }
            }
            return users;
        }
    }

    /** Returns whether the command succeeds in time and without output. */
    private static boolean isSilent(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(Stream.concat(Stream.of("timeout", TIMEOUT_SECONDS), Stream.of(command))
                        .toList())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var output = process.getInputStream()) {
            return output.readAllBytes().length == 0 && process.waitFor() == 0;
        }
    }
}

package io.moorage.agent.runtime.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the {@code /var/tmp} of a team that has no process, and has not used it for a week. It goes as a whole, because a program
 * may not notice that some of its files are missing.
 *
 * @param data the directory with each user's {@code /var/tmp}
 */
public record OldTemporaryFiles(Path data, InstantSource clock) {
    private static final Logger LOG = LoggerFactory.getLogger(OldTemporaryFiles.class);
    private static final Duration UNUSED_MIN = Duration.ofDays(7);
    private static final String TIMEOUT_SECONDS = "30";
    private static final String REMOVED = "removed-";

    /** Removes one directory from the disk of the path, and returns whether it did. Blocks. */
    public boolean removeOne(Path disk) {
        try {
            if (Files.isDirectory(data)
                    && Files.getAttribute(data, "unix:dev").equals(Files.getAttribute(disk, "unix:dev"))) {
                for (var directory : directories()) {
                    var detached = detachIfUnused(directory);
                    if (detached.isPresent()
                            && isSilent(
                                    "rm",
                                    "-rf",
                                    "--one-file-system",
                                    detached.get().toString())) {
                        LOG.info("Removed the unused temporary directory '{}' to free disk space.", directory);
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

    private List<Path> directories() throws IOException {
        try (var entries = Files.list(data)) {
            return entries.toList();
        }
    }

    private Optional<Path> detachIfUnused(Path directory) throws IOException, InterruptedException {
        var name = directory.getFileName().toString();
        if (name.startsWith(REMOVED)) {
            return Optional.of(directory);
        }
        var limit = clock.instant().minus(UNUSED_MIN);
        if (!name.matches("[0-9]+")
                || changedAfter(directory, limit)
                || hasProcess(name)
                || !filesUnusedSince(directory, limit)) {
            return Optional.empty();
        }
        // A task that has started meanwhile has touched the directory.
        synchronized (TeamDirectories.LOCK) {
            return changedAfter(directory, limit)
                    ? Optional.empty()
                    : Optional.of(Files.move(directory, data.resolve(REMOVED + UUID.randomUUID())));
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

    private static boolean hasProcess(String uid) throws IOException {
        try (var processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (var process : processes) {
                try {
                    if (Files.readString(process.resolve("status"), StandardCharsets.ISO_8859_1)
                            .contains("\nUid:\t" + uid + "\t")) {
                        return true;
                    }
                } catch (IOException exited) {
                    LOG.trace("Process '{}' has exited.", process);
                }
            }
            return false;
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

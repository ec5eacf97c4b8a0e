package io.moorage.server.up;

import io.moorage.agent.daemon.DataLock;
import io.moorage.cli.client.FailedException;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Deletes what a cluster wrote to its data directory. The directory may be a user's project, or a mistyped path. */
record DataPurge(UpFiles files) {
    private static final String SERVER_DIRECTORIES = "(agent|master)(-\\d+)?|gone-agent-.*";
    private static final String OWN_NAMES =
            "up\\.log|(up\\.(pid|masters|ownership)|(up|masters)\\.properties)(\\.\\w+\\.new)?";
    private static final int PROCESS_RECORD_BYTES_MAX = 64;

    /** A server that was told to stop just before may still hold its lock. */
    private static final Duration EXIT_MAX = Duration.ofSeconds(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Rejects the purge if a server that 'moor up' did not start uses one of the directories. */
    void refuseIfInUse() throws InterruptedException {
        long deadline = System.nanoTime() + EXIT_MAX.toNanos();
        try {
            for (var directory : Stream.concat(
                            Stream.of(files.data()).filter(Files::isDirectory), serverDirectories().stream())
                    .toList()) {
                while (DataLock.isTaken(directory) || MasterProcesses.isRunning(directory)) {
                    if (System.nanoTime() - deadline > 0) {
                        throw FailedException.refused(
                                "Refusing to delete '%s'.".formatted(files.data()),
                                "A running master or agent uses '%s'.".formatted(directory),
                                "Stop that process and retry.");
                    }
                    Thread.sleep(POLL_INTERVAL);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Also deletes the directory, if nothing else is in it. */
    void run() {
        var data = files.data();
        if (!Files.exists(data)) {
            return;
        }
        if (!hasServerData()) {
            throw FailedException.refused(
                    "Refusing to delete '%s'.".formatted(data),
                    "The directory contains no master or agent data, so it was not created by 'moor up'.",
                    "Pass the same --data as you passed to 'moor up'.");
        }
        try {
            var ownership = new DataOwnership(files);
            boolean isMachine = hasProcessRecord();
            for (var directory : serverDirectories()) {
                if (isMachine || ownership.belongsToCluster(directory) || !hasFiles(directory)) {
                    deleteExcept(directory, ownership.userFiles(directory));
                }
            }
            deleteMatching(data.resolve("log"), name -> name.matches("moorage\\.log(\\.\\d+)?"));
            deleteMatching(data, name -> name.matches(OWN_NAMES) || (isMachine && name.equals("process")));
        } catch (IOException broken) {
            throw FailedException.refused(
                    "'%s' was only partly deleted.".formatted(data),
                    broken.toString(),
                    "Delete the remaining files manually.");
        }
    }

    private static void deleteExcept(Path directory, Set<String> kept) throws IOException {
        try (var paths = Files.walk(directory)) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                boolean stays = !kept.isEmpty()
                        && (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                                ? !list(path).isEmpty()
                                : kept.contains(directory.relativize(path).toString()));
                if (!stays) {
                    Files.deleteIfExists(path);
                }
            }
        }
    }

    private List<Path> serverDirectories() throws IOException {
        return !Files.isDirectory(files.data())
                ? List.of()
                : list(files.data()).stream()
                        .filter(entry -> name(entry).matches(SERVER_DIRECTORIES) && Files.isDirectory(entry))
                        .toList();
    }

    private static boolean hasFiles(Path directory) throws IOException {
        try (var all = Files.walk(directory)) {
            return !all.allMatch(Files::isDirectory);
        }
    }

    /** Many projects have a directory named "agent" or "master", so the name alone proves nothing. */
    boolean hasServerData() {
        var agents = files.agentDirectories();
        return Files.isRegularFile(files.ownership())
                || DataOwnership.wasUsed(files.masterData())
                || agents.stream().anyMatch(DataOwnership::wasUsed)
                || ((!agents.isEmpty() || Files.isDirectory(files.masterData())) && isUnused());
    }

    /** A machine of the provider 'local' has at most the record of its process until its agent starts. */
    private boolean isUnused() {
        try {
            return hasProcessRecord() || !hasFiles(files.data());
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    /** The record is empty if the master died while writing it. */
    private boolean hasProcessRecord() throws IOException {
        var record = files.data().resolve("process");
        return name(files.data()).matches(LocalMachines.DATA_NAME)
                && Files.isRegularFile(record)
                && Files.size(record) <= PROCESS_RECORD_BYTES_MAX
                && Files.readString(record, StandardCharsets.ISO_8859_1).matches("(\\d+ \\d+\\s*)?");
    }

    private static void deleteMatching(Path directory, Predicate<String> names) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        for (var entry : list(directory)) {
            if (names.test(name(entry))) {
                DiskFiles.deleteTree(entry);
            }
        }
        if (list(directory).isEmpty()) {
            Files.delete(directory);
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private static List<Path> list(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}

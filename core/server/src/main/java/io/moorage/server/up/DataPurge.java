package io.moorage.server.up;

import io.moorage.cli.client.FailedException;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** Deletes what a cluster wrote to its data directory. The directory may be a user's project, or a mistyped path. */
record DataPurge(UpFiles files) {
    private static final String SERVER_DIRECTORIES = "(agent|master)(-\\d+)?|gone-agent-.*";
    private static final List<String> SERVER_FILES = List.of("agent.lock", "master.pid", "registry/lock");

    /** What 'moor plugin install' or a failed start leaves in a directory that no server has used yet. */
    private static final String PREPARED_NAMES =
            "(agent-)?plugins|node-providers|(secret-)?stores|secret(-keys)?|machines|log|master\\.log";

    private static final String SHARED_MARKER = ".moor-no-purge";
    private static final String OWN_NAMES = "up\\.log|(up\\.(pid|masters)|(up|masters)\\.properties)(\\.\\w+\\.new)?";
    private static final int PROCESS_RECORD_BYTES_MAX = 64;

    /** Marks the user's directories that have a server's name. Call it before a server writes to them. */
    void markUserDirectories() {
        try {
            for (var directory : serverDirectories()) {
                if (belongsToUser(directory)) {
                    Files.writeString(directory.resolve(SHARED_MARKER), "");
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
            serverDirectories().forEach(DataPurge::refuseIfShared);
            boolean isMachine = hasProcessRecord();
            for (var directory : serverDirectories()) {
                if (isMachine || !belongsToUser(directory)) {
                    DiskFiles.deleteTree(directory);
                }
            }
            deleteMatching(data.resolve("log"), name -> name.startsWith("moorage."));
            deleteMatching(data, name -> name.matches(OWN_NAMES) || (isMachine && name.equals("process")));
        } catch (IOException broken) {
            throw FailedException.refused(
                    "'%s' was only partly deleted.".formatted(data),
                    broken.toString(),
                    "Delete the remaining files manually.");
        }
    }

    private static void refuseIfShared(Path directory) {
        if (wasUsed(directory) && Files.exists(directory.resolve(SHARED_MARKER))) {
            throw FailedException.refused(
                    "Refusing to delete '%s'.".formatted(directory),
                    "It contained other files before the cluster first used it.",
                    "Move your files out of it, delete '%s' in it, and retry.".formatted(SHARED_MARKER));
        }
    }

    private static boolean belongsToUser(Path directory) throws IOException {
        return !wasUsed(directory)
                && hasFiles(directory)
                && !list(directory).stream().allMatch(entry -> name(entry).matches(PREPARED_NAMES));
    }

    private List<Path> serverDirectories() throws IOException {
        return !Files.isDirectory(files.data())
                ? List.of()
                : list(files.data()).stream()
                        .filter(entry -> name(entry).matches(SERVER_DIRECTORIES) && Files.isDirectory(entry))
                        .toList();
    }

    private static boolean wasUsed(Path directory) {
        return SERVER_FILES.stream().map(directory::resolve).anyMatch(Files::isRegularFile);
    }

    private static boolean hasFiles(Path directory) throws IOException {
        try (var all = Files.walk(directory)) {
            return !all.allMatch(Files::isDirectory);
        }
    }

    /** Many projects have a directory named "agent" or "master", so the name alone proves nothing. */
    boolean hasServerData() {
        var agents = files.agentDirectories();
        if (agents.isEmpty() && !Files.isDirectory(files.masterData())) {
            return false;
        }
        return Files.isRegularFile(files.log())
                || wasUsed(files.masterData())
                || agents.stream().anyMatch(DataPurge::wasUsed)
                || isUnused();
    }

    /** A machine of the provider 'local' has at most the record of its process until its agent starts. */
    private boolean isUnused() {
        try {
            return hasProcessRecord() || !hasFiles(files.data());
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    /** A machine's directory starts with an underscore. The record is empty if the master died while writing it. */
    private boolean hasProcessRecord() throws IOException {
        var record = files.data().resolve("process");
        return name(files.data()).startsWith("_")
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

package io.moorage.server.up;

import io.moorage.cli.client.FailedException;
import io.moorage.codec.DiskFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Deletes what a cluster wrote to its data directory. The directory may be a user's project, or a mistyped path. */
record DataPurge(UpFiles files) {
    private static final String OWN_NAMES =
            "(agent|master)(-\\d+)?|gone-agent-.*|up\\.log|(up\\.(pid|masters)|(up|masters)\\.properties)(\\.\\w+\\.new)?";
    private static final int PROCESS_RECORD_BYTES_MAX = 64;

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
            deleteMatching(data.resolve("log"), "moorage\\..*");
            deleteMatching(data, OWN_NAMES + (hasProcessRecord() ? "|process" : ""));
        } catch (IOException broken) {
            throw FailedException.refused(
                    "'%s' was only partly deleted.".formatted(data),
                    broken.toString(),
                    "Delete the remaining files manually.");
        }
    }

    /** Many projects have a directory named "agent" or "master", so the name alone proves nothing. */
    boolean hasServerData() {
        var agents = files.agentDirectories();
        if (agents.isEmpty() && !Files.isDirectory(files.masterData())) {
            return false;
        }
        return Files.isRegularFile(files.log())
                || Files.isRegularFile(files.masterData().resolve("registry/lock"))
                || agents.stream().anyMatch(agent -> Files.isRegularFile(agent.resolve("agent.lock")))
                || isUnused();
    }

    /** A machine of the provider 'local' has at most the record of its process until its agent starts. */
    private boolean isUnused() {
        try (var all = Files.walk(files.data())) {
            return hasProcessRecord() || all.allMatch(Files::isDirectory);
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    /** The record is empty if the master died while writing it. */
    private boolean hasProcessRecord() throws IOException {
        var record = files.data().resolve("process");
        return Files.isRegularFile(record)
                && Files.size(record) <= PROCESS_RECORD_BYTES_MAX
                && Files.readString(record, StandardCharsets.ISO_8859_1).matches("(\\d+ \\d+\\s*)?");
    }

    private static void deleteMatching(Path directory, String names) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        for (var entry : list(directory)) {
            if (entry.getFileName().toString().matches(names)) {
                DiskFiles.deleteTree(entry);
            }
        }
        if (list(directory).isEmpty()) {
            Files.delete(directory);
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}

package io.moorage.cli.tasks;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.Verb;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.ControlCharacters;
import io.moorage.protocol.api.TaskApi;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Copies a file or directory from a sandbox. The task chooses the names, so each is checked, and is created only inside a
 * directory that this copy created. Nothing is overwritten, and no link is followed or created.
 */
final class SandboxCopy {
    static final int ENTRIES_MAX = 100_000;

    private final Sandbox sandbox;
    private final Verb verb;
    private final Consumer<String> warnings;
    private int entries;
    private int files;
    private int failures;
    private long bytes;

    SandboxCopy(Sandbox sandbox, Verb verb, Consumer<String> warnings) {
        this.verb = verb;
        this.sandbox = sandbox;
        this.warnings = warnings;
    }

    /** Copies to the target, or into it if it is a directory. Returns the path that it created. */
    Path run(String path, boolean directory, Path target) {
        try {
            var name = path.isEmpty() ? "sandbox" : path.substring(path.lastIndexOf('/') + 1);
            var local = Files.isDirectory(target) ? target.resolve(name) : target;
            copy(path, directory, local);
            return local;
        } catch (IOException | InvalidPathException e) {
            throw FailedException.refused(
                    "Cannot copy to '%s'.".formatted(target),
                    ControlCharacters.escapeLine(
                            e instanceof FileAlreadyExistsException
                                    ? "'%s' already exists.".formatted(e.getMessage())
                                    : e.toString()),
                    "Choose a new path in a writable directory with enough space.");
        }
    }

    int files() {
        return files;
    }

    long bytes() {
        return bytes;
    }

    /** Returns how many entries could not be copied, not counting links and special files. */
    int failures() {
        return failures;
    }

    private void copy(String path, boolean directory, Path local) throws IOException {
        if (!directory) {
            copyFile(path, local);
            return;
        }
        var listing = sandbox.throughOutage(warnings, () -> sandbox.list(path)).files();
        entries += listing.size();
        if (entries > ENTRIES_MAX) {
            throw new IOException("the directory has more than %d entries".formatted(ENTRIES_MAX));
        }
        Files.createDirectory(local);
        for (var entry : listing) {
            copyEntry(path.isEmpty() ? "" : path + "/", entry, local);
        }
    }

    /** An entry that cannot be read does not stop the copy: a running task may have deleted it. */
    private void copyEntry(String prefix, TaskApi.FileEntry entry, Path parent) throws IOException {
        var name = entry.path().startsWith(prefix) ? entry.path().substring(prefix.length()) : "";
        // On Windows, a backslash or a drive letter also leaves the directory, and final dots and spaces are dropped.
        if (Set.of("", ".", "..").contains(name)
                || name.contains("/")
                || (File.separatorChar != '/' && name.matches("(?s).*([\\\\:].*|[. ])"))) {
            failed(entry, "The name is not inside its directory.");
            return;
        }
        try {
            copy(entry.path(), entry.directory(), parent.resolve(name));
        } catch (InvalidPathException e) {
            failed(entry, "The name is not valid on this host.");
        } catch (FailedException e) {
            if (e.exitCode() != ExitCode.REFUSED) {
                throw e;
            } else if (e.why().endsWith(": not a regular file.")) {
                warnings.accept("Skipped '%s': it is a link or special file.".formatted(entry.path()));
            } else {
                failed(entry, e.why());
            }
        }
    }

    private void failed(TaskApi.FileEntry entry, String cause) {
        failures++;
        warnings.accept("Cannot copy '%s'. %s".formatted(entry.path(), cause));
    }

    private void copyFile(String path, Path local) throws IOException {
        var out = Files.newOutputStream(local, StandardOpenOption.CREATE_NEW);
        try (out;
                var in = sandbox.download(path, verb)) {
            bytes += in.transferTo(out);
        } catch (IOException | FailedException e) {
            Files.deleteIfExists(local); // A partial file would look complete.
            throw e;
        }
        files++;
    }
}

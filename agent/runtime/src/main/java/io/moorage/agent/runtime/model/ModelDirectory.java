package io.moorage.agent.runtime.model;

import io.moorage.api.bundle.BundleManifest;
import io.moorage.content.model.ModelFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * One model on disk. {@code files} has only verified files, {@code parts} the unfinished ones, and {@code complete} exists once all
 * are there. That record lists each file's size and time, and its own time is that of the last launch. Blocks.
 */
record ModelDirectory(Path path) {
    Path files() {
        return path.resolve("files");
    }

    private Path parts() {
        return path.resolve("parts");
    }

    private Path record() {
        return path.resolve("complete");
    }

    Path file(ModelFile file) {
        return files().resolve(file.path());
    }

    Path part(ModelFile file) {
        return parts().resolve(BundleManifest.digest(file.path().getBytes(StandardCharsets.UTF_8)));
    }

    boolean isComplete() {
        return Files.exists(record());
    }

    long lastUseMillis() {
        return (isComplete() ? record() : path).toFile().lastModified();
    }

    /**
     * Returns whether the model is complete and unchanged, and records its use. A task with the agent's own rights can change the
     * files; such a file is deleted here.
     */
    boolean use() throws IOException {
        if (!isComplete()) {
            return false;
        }
        var changed = new ArrayList<Path>();
        for (var line : Files.readAllLines(record())) {
            var fields = line.split(" ", 2);
            var file = files().resolve(fields[1]);
            if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS) || !stamp(file).equals(fields[0])) {
                changed.add(file);
            }
        }
        if (changed.isEmpty()) {
            Files.setLastModifiedTime(record(), FileTime.from(Instant.now()));
            return true;
        }
        open();
        for (var file : changed) {
            Files.deleteIfExists(file);
        }
        Files.delete(record());
        return false;
    }

    /** Prepares for a download. */
    void open() throws IOException {
        Files.createDirectories(files());
        Files.createDirectories(parts());
        setModeOfDirectories("rwxr-xr-x");
    }

    /** Returns the bytes of a file that need no download. */
    long present(ModelFile file) {
        return Math.max(file(file).toFile().length(), part(file).toFile().length());
    }

    /** Moves a verified part into place. */
    void accept(ModelFile file) throws IOException {
        Files.createDirectories(file(file).resolveSibling(""));
        Files.setPosixFilePermissions(part(file), PosixFilePermissions.fromString("r--r--r--"));
        Files.move(part(file), file(file), StandardCopyOption.ATOMIC_MOVE);
    }

    void complete(List<ModelFile> all) throws IOException {
        setModeOfDirectories("r-xr-xr-x");
        var text = new StringBuilder();
        for (var file : all) {
            text.append(stamp(file(file))).append(' ').append(file.path()).append('\n');
        }
        var draft = parts().resolve("complete");
        Files.deleteIfExists(draft);
        Files.writeString(draft, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        Files.move(draft, record(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the size, or 0 if a download renames a file meanwhile. */
    long bytes() {
        try (var all = Files.walk(path)) {
            return all.mapToLong(one -> Files.isRegularFile(one, LinkOption.NOFOLLOW_LINKS)
                            ? one.toFile().length()
                            : 0)
                    .sum();
        } catch (IOException | UncheckedIOException changing) {
            return 0;
        }
    }

    private void setModeOfDirectories(String mode) throws IOException {
        for (var one : contents(files())) {
            if (Files.isDirectory(one, LinkOption.NOFOLLOW_LINKS)) {
                Files.setPosixFilePermissions(one, PosixFilePermissions.fromString(mode));
            }
        }
    }

    private static List<Path> contents(Path top) throws IOException {
        try (var all = Files.walk(top)) {
            return all.toList();
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static String stamp(Path file) throws IOException {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return attributes.size() + "@" + attributes.lastModifiedTime().toMillis();
    }
}

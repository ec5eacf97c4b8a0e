package io.moorage.master.stores;

import io.moorage.api.store.ObjectKeys;
import io.moorage.api.store.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The files of a store that is a directory. Unlike an {@link ObjectStore}, it can list them all. Blocks. */
public record StoreDirectory(Path root) {
    /** The logs of tasks are many, and no restore or recovery needs them. */
    private static final String ARCHIVE = "tasks";

    /** The keys that masters have deleted, in one file for each day. No key starts with a dot. */
    private static final String DELETIONS = ".deleted";

    static final Duration DELETIONS_KEPT = Duration.ofDays(30);

    /** An object, and the time of its content. */
    public record Stored(String key, long size, Instant modified) {}

    /** Returns all objects but the archive of logs and the markers, oldest first. */
    public List<Stored> list() throws IOException {
        return list(false);
    }

    /** Returns all objects but the markers, oldest first. */
    public List<Stored> listWithLogs() throws IOException {
        return list(true);
    }

    private List<Stored> list(boolean logs) throws IOException {
        var found = new ArrayList<Stored>();
        var start = root.toRealPath();
        Files.walkFileTree(start, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                var key = start.relativize(directory).toString();
                return key.isEmpty()
                                || (ObjectKeys.isValid(key)
                                        && (logs || !key.equals(ARCHIVE))
                                        && !key.equals(StoreRecord.MARKERS))
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                var key = start.relativize(file).toString();
                if (attributes.isRegularFile() && ObjectKeys.isValid(key)) {
                    found.add(new Stored(
                            key,
                            attributes.size(),
                            attributes.lastModifiedTime().toInstant()));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException error) throws IOException {
                if (error instanceof NoSuchFileException
                        || !ObjectKeys.isValid(start.relativize(file).toString())) {
                    return FileVisitResult.CONTINUE; // It was just deleted, or is no object, such as lost+found.
                }
                throw error;
            }
        });
        found.sort(Comparator.comparing(Stored::modified));
        return found;
    }

    /** Returns whether an object belongs to a task's logs or outputs. */
    static boolean isArchived(String key) {
        return key.startsWith(ARCHIVE + "/");
    }

    /** Deletes an object of the archive, and its task's directory if that is then empty. */
    public void delete(String key) throws IOException {
        var file = root.resolve(key);
        Files.deleteIfExists(file);
        var unused = file.resolveSibling("").toFile().delete();
    }

    /** Notes that a master deletes an object on purpose. A copy of the store deletes nothing else. */
    void noteDeletion(String key, Instant now) throws IOException {
        if (isArchived(key)) {
            return;
        }
        var day = now.truncatedTo(ChronoUnit.DAYS);
        var file = root.resolve(DELETIONS).resolve(Long.toString(day.toEpochMilli()));
        if (!Files.exists(file)) {
            try {
                Files.createDirectory(root.resolve(DELETIONS));
            } catch (FileAlreadyExistsException exists) {
                for (var old : deletionFiles()) {
                    if (Long.parseLong(String.valueOf(old.getFileName()))
                            < day.minus(DELETIONS_KEPT).toEpochMilli()) {
                        Files.deleteIfExists(old);
                    }
                }
            }
        }
        Files.writeString(
                file,
                "\n" + now.toEpochMilli() + " " + key + " .",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Returns the keys that masters deleted before a time, within the last {@link #DELETIONS_KEPT}. */
    public Set<String> deletedBefore(Instant time) throws IOException {
        var keys = new HashSet<String>();
        for (var file : deletionFiles()) {
            for (var line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
                var fields = line.split(" ", -1);
                // A crash or a full disk can cut a line short.
                if (line.matches("[0-9]{1,18} \\S+ \\.") && Long.parseLong(fields[0]) < time.toEpochMilli()) {
                    keys.add(fields[1]);
                }
            }
        }
        return keys;
    }

    private List<Path> deletionFiles() throws IOException {
        try (var files = Files.list(root.resolve(DELETIONS))) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("[0-9]{1,18}"))
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }
}

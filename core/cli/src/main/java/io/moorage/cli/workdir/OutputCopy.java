package io.moorage.cli.workdir;

import io.moorage.api.bundle.BundleEntry;
import io.moorage.api.bundle.OutputChecksum;
import io.moorage.cli.client.FailedException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Copies the outputs of a task, or of a gang's tasks, into a local directory. A task chooses the archive's names, so it is extracted into a new
 * directory first, and no link is followed on either side.
 *
 * @param outputs the declared paths; the archive may contain nothing else
 * @param overwrite whether local files may be replaced
 */
public record OutputCopy(Path directory, List<String> outputs, boolean overwrite, Consumer<String> warnings) {
    /** The start of the name of that new directory, which stays if a result would replace a local file or another task's. */
    static final String DIRECTORY_PREFIX = "moor-outputs-";

    private static final int ENTRIES_MAX = 1_000_000;
    private static final int BUFFER_BYTES = 128 << 10;

    /** Hard links and sparse files take almost no room in an archive, but are written in full. */
    private static final long EXPANDED_BYTES_MAX = 64L << 30;

    /** Fails if the outputs would collide with local files, so that the user learns it before the job runs. */
    public void checkFree() {
        for (var output : outputs) {
            var local = directory.resolve(output);
            if (!hasPlainParents(directory, output) || Files.isSymbolicLink(local)) {
                throw FailedException.refused(
                        "Cannot save the output '%s'.".formatted(output),
                        "Its local path is a link, or passes through a link or file.",
                        "Choose another path.");
            }
            var inside = local.toFile().list();
            if (!overwrite && Files.exists(local) && (inside == null || inside.length > 0)) {
                throw FailedException.refused(
                        "Cannot save the output '%s'.".formatted(output),
                        "'%s' already exists.".formatted(local.normalize()),
                        "Move it away, or pass --overwrite.");
            }
        }
    }

    /**
     * Merges the tasks' archives and moves their files into place. Where they differ, the lowest task number gets the place,
     * and the other versions stay in a new directory. Returns the outputs that the archives contained.
     */
    public List<String> copy(SortedMap<Integer, Supplier<InputStream>> archives) throws IOException {
        return copy(archives, EXPANDED_BYTES_MAX);
    }

    List<String> copy(SortedMap<Integer, Supplier<InputStream>> archives, long expandedMax) throws IOException {
        var staging = newDirectory();
        var versions = newDirectory();
        var paths = new LinkedHashSet<String>();
        var conflicts = new ArrayList<String>();
        try {
            for (var archive : archives.entrySet()) {
                var own =
                        Files.createDirectory(versions.resolve(archive.getKey().toString()));
                List<String> extracted;
                try (var content = OutputChecksum.verifying(archive.getValue().get())) {
                    extracted = extract(content, own, expandedMax);
                    content.transferTo(OutputStream.nullOutputStream()); // The checksum follows the padding.
                }
                var different = merge(own, extracted, staging);
                extracted.stream().filter(path -> !different.contains(path)).forEach(paths::add);
                if (different.isEmpty()) {
                    delete(own);
                } else {
                    conflicts.add("Task %d has its own version of '%s'%s. See '%s'."
                            .formatted(
                                    archive.getKey(),
                                    different.getFirst(),
                                    different.size() == 1 ? "" : " and %d more".formatted(different.size() - 1),
                                    own.normalize()));
                }
            }
        } catch (IOException | RuntimeException e) {
            delete(staging);
            delete(versions);
            throw e;
        }
        if (conflicts.isEmpty()) {
            delete(versions);
        }
        conflicts.forEach(warnings);
        for (var path : paths) {
            if (!fits(staging, directory, path, overwrite)) {
                throw new IOException("'%s' is in the way, so the outputs were saved in '%s'"
                        .formatted(directory.resolve(path).normalize(), staging.normalize()));
            }
        }
        for (var path : paths) {
            move(staging, directory, path);
        }
        delete(staging);
        return outputs.stream()
                .filter(output -> paths.stream().anyMatch(path -> isWithin(path, output)))
                .toList();
    }

    private Path newDirectory() throws IOException {
        return Files.createDirectory(directory.resolve(
                DIRECTORY_PREFIX + UUID.randomUUID().toString().substring(0, 8)));
    }

    /** Moves the entries that replace nothing different, and returns the others. */
    private static SequencedSet<String> merge(Path from, List<String> paths, Path to) throws IOException {
        var different = new LinkedHashSet<String>();
        for (var path : paths) {
            if (fits(from, to, path, false)) {
                move(from, to, path);
            } else {
                different.add(path);
            }
        }
        return different;
    }

    private static void move(Path from, Path to, String path) throws IOException {
        var target = to.resolve(path);
        boolean isDirectory = Files.isDirectory(from.resolve(path), LinkOption.NOFOLLOW_LINKS);
        Files.createDirectories(isDirectory ? target : target.resolveSibling(""));
        if (!isDirectory) {
            Files.move(from.resolve(path), target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private List<String> extract(InputStream archive, Path staging, long expandedMax) throws IOException {
        var paths = new LinkedHashSet<String>();
        var tar = new TarArchiveInputStream(new BufferedInputStream(archive), StandardCharsets.UTF_8.name()) {
            // The library takes a missing header for the end, which would drop the remaining outputs silently.
            @Override
            protected byte[] readRecord() throws IOException {
                return Optional.ofNullable(super.readRecord())
                        .orElseThrow(() -> new EOFException("the archive is truncated"));
            }
        };
        long room = expandedMax;
        for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            var path = entry.getName().replaceAll("^(\\./)+|/+$", "");
            if (paths.size() == ENTRIES_MAX) {
                throw new IOException("they have more than %d files".formatted(ENTRIES_MAX));
            }
            if (!isDeclared(path) || !hasPlainParents(staging, path)) {
                throw new IOException(
                        "the archive contains '%s', which is not inside a declared output".formatted(path));
            }
            long expanded = entry.isLink() && !paths.contains(path)
                    ? Files.size(original(entry, staging, path))
                    : entry.isSparse() ? Math.max(0, entry.getRealSize()) : 0;
            room -= expanded;
            if (room < 0) {
                throw new IOException("their hard links and sparse files expand to more than the limit of %d GiB"
                        .formatted(expandedMax >> 30));
            }
            // One output can be inside another.
            if (!paths.contains(path) && write(entry, tar, staging, path)) {
                paths.add(path);
            }
        }
        return List.copyOf(paths);
    }

    private boolean write(TarArchiveEntry entry, InputStream content, Path staging, String path) throws IOException {
        var file = staging.resolve(path);
        Files.createDirectories(file.resolveSibling(""));
        if (entry.isDirectory()) {
            Files.createDirectories(file);
        } else if (entry.isSymbolicLink()
                && BundleEntry.staysInside(path, entry.getLinkName().replaceAll("^\\./|/$", ""))
                && !entry.getLinkName().startsWith("/")) {
            return link(file, path, entry.getLinkName());
        } else if (entry.isLink()) {
            Files.copy(original(entry, staging, path), file);
        } else if (entry.isSymbolicLink() || entry.isFIFO() || entry.isBlockDevice() || entry.isCharacterDevice()) {
            warnings.accept(
                    "Skipped '%s': it is a special file, or a link that leads out of the directory.".formatted(path));
            return false;
        } else {
            try (var out = new BufferedOutputStream(
                    Files.newOutputStream(file, StandardOpenOption.CREATE_NEW),
                    Math.clamp(entry.getSize(), 1, BUFFER_BYTES))) {
                content.transferTo(out);
            }
            var unused = (entry.getMode() & 0100) != 0 && file.toFile().setExecutable(true, false);
        }
        return true;
    }

    /** Returns the file that a hard link names. */
    private Path original(TarArchiveEntry link, Path staging, String path) throws IOException {
        var original = link.getLinkName().replaceFirst("^(\\./)+", "");
        if (!isDeclared(original)
                || !hasPlainParents(staging, original)
                || !Files.isRegularFile(staging.resolve(original), LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException("'%s' is a hard link to a file that is not an output".formatted(path));
        }
        return staging.resolve(original);
    }

    private boolean link(Path file, String path, String target) {
        try {
            if (target.contains("\\") || Path.of(target).getRoot() != null) {
                throw new IOException("its target could leave the directory on Windows");
            }
            Files.createSymbolicLink(file, Path.of(target));
            return true;
        } catch (IOException | InvalidPathException | UnsupportedOperationException e) {
            warnings.accept("Skipped the link '%s': %s.".formatted(path, e.getMessage()));
            return false;
        }
    }

    /** On Windows, a backslash or a drive letter in a name could also leave the directory. */
    private boolean isDeclared(String path) {
        return BundleEntry.isInside(path)
                && (File.separatorChar == '/' || !path.matches("(?s).*[\\\\:].*"))
                && outputs.stream().anyMatch(output -> isWithin(path, output));
    }

    private static boolean isWithin(String path, String output) {
        return path.equals(output) || path.startsWith(output + "/");
    }

    /** Returns whether every parent is a real directory, or does not exist yet. */
    private static boolean hasPlainParents(Path root, String path) {
        for (int end = path.indexOf('/'); end > 0; end = path.indexOf('/', end + 1)) {
            var parent = root.resolve(path.substring(0, end));
            if (Files.exists(parent, LinkOption.NOFOLLOW_LINKS)
                    && !Files.isDirectory(parent, LinkOption.NOFOLLOW_LINKS)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether an extracted entry can take its place without the loss of anything that the user wants to keep. */
    private static boolean fits(Path staging, Path directory, String path, boolean overwrite) throws IOException {
        var local = directory.resolve(path);
        var result = staging.resolve(path);
        if (!hasPlainParents(directory, path) || !Files.exists(local, LinkOption.NOFOLLOW_LINKS)) {
            return hasPlainParents(directory, path);
        }
        boolean localDirectory = Files.isDirectory(local, LinkOption.NOFOLLOW_LINKS);
        if (localDirectory || Files.isDirectory(result, LinkOption.NOFOLLOW_LINKS)) {
            return localDirectory && Files.isDirectory(result, LinkOption.NOFOLLOW_LINKS);
        }
        if (Files.isSymbolicLink(local) || Files.isSymbolicLink(result)) {
            return overwrite
                    || (Files.isSymbolicLink(local)
                            && Files.isSymbolicLink(result)
                            && Files.readSymbolicLink(local).equals(Files.readSymbolicLink(result)));
        }
        return overwrite || Files.mismatch(local, result) < 0;
    }

    private static void delete(Path tree) throws IOException {
        try (var all = Files.walk(tree)) {
            for (var path : all.toList().reversed()) {
                Files.delete(path);
            }
        }
    }
}

package io.moorage.master.bundles;

import io.moorage.api.bundle.BundleEntry;
import io.moorage.master.server.HttpException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Converts a tar archive to a bundle. It writes no file, and does not interpret the content of any. */
final class TarImport {
    private static final int OWNER_EXECUTES = 0100;

    private final BundleWriter bundle;
    private final long bytesMax;

    /** The keys are digests of the paths, which could take 200 MB themselves. */
    private final Map<UUID, Written> written = new HashMap<>();

    private long bytes;
    private int entries;
    private int links;

    private record Written(BundleEntry.Type type, long position, long size) {}

    TarImport(BundleWriter bundle, long bytesMax) {
        this.bundle = bundle;
        this.bytesMax = bytesMax;
    }

    /** Returns the bundle's ID. A fault of the archive is an {@link HttpException}, and one of the store an {@link IOException}. */
    String read(InputStream archive) throws IOException {
        try {
            convert(archive);
            return bundle.finish();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    private void convert(InputStream archive) {
        try (var tar = new TarStream(archive)) {
            for (var entry = tar.next(); entry.isPresent(); entry = tar.next()) {
                add(entry.get(), tar);
            }
        } catch (EOFException e) {
            throw invalid("it is incomplete, or not a tar archive", "Create it again with 'tar -czf'");
        } catch (IOException e) {
            throw invalid(
                    "it is damaged, or not a tar archive (%.200s)".formatted(e.getMessage()),
                    "Create it with 'tar -czf'; only gzip can compress it");
        } catch (IllegalArgumentException e) {
            throw invalid(String.valueOf(e.getMessage()), "Leave that entry out");
        }
        if (written.isEmpty()) {
            throw invalid("it has no files", "Check the command that creates it");
        }
    }

    private void add(TarArchiveEntry entry, TarStream tar) throws IOException {
        var path = pathOf(entry.getName());
        long size = entry.getRealSize();
        if (entry.isDirectory()) {
            if (path.isEmpty() || written.containsKey(key(path))) {
                count(0);
            }
            addDirectory(path);
        } else if (entry.isSymbolicLink()) {
            addLink(path, entry.getLinkName());
        } else if (entry.isLink()) {
            addCopy(path, pathOf(entry.getLinkName()));
        } else if (!isRegular(entry)) {
            throw invalid("'%.200s' is a device, pipe or other special file".formatted(path), "Leave it out");
        } else if (path.startsWith("._", path.lastIndexOf('/') + 1)) {
            // The tar of macOS stores the attributes of each file in such an entry.
            count(size);
            copy(tar, size, skipped -> {});
        } else {
            begin(
                    (entry.getMode() & OWNER_EXECUTES) == 0 ? BundleEntry.Type.FILE : BundleEntry.Type.EXECUTABLE,
                    path,
                    size);
            copy(tar, size, bundle::write);
        }
    }

    private static boolean isRegular(TarArchiveEntry entry) {
        return switch (entry.getLinkFlag()) {
            case TarConstants.LF_NORMAL, TarConstants.LF_OLDNORM, TarConstants.LF_GNUTYPE_SPARSE -> true;
            default -> false;
        };
    }

    private static void copy(TarStream tar, long size, Consumer<byte[]> target) throws IOException {
        for (long left = size; left > 0; ) {
            var block = tar.read(left);
            target.accept(block);
            left -= block.length;
        }
    }

    /** An archive may lack its directories, or list one after its content. */
    private void addDirectory(String path) {
        var known = written.get(key(path));
        if (known == null && !path.isEmpty()) {
            begin(BundleEntry.Type.DIRECTORY, path, 0);
        } else if (known != null && known.type() != BundleEntry.Type.DIRECTORY) {
            throw invalid("'%.200s' is a link or file, and also a directory".formatted(path), "Add only one of them");
        }
    }

    private void addLink(String path, String given) {
        var names = normalized(given);
        var target = names.isEmpty() ? "." : names;
        if (given.startsWith("/") || !BundleEntry.staysInside(path, target)) {
            throw invalid(
                    "the link '%.200s' leads out of it, to '%.200s'".formatted(path, given),
                    "Leave the link out, or add its target with 'tar -h'");
        }
        if (++links > BundleEntry.LINKS_MAX) {
            throw tooLarge("has more than %d links".formatted(BundleEntry.LINKS_MAX));
        }
        var content = target.getBytes(StandardCharsets.UTF_8);
        begin(BundleEntry.Type.LINK, path, content.length);
        bundle.write(content);
    }

    /** A hard link becomes a copy. For a file that is named twice, tar writes a hard link to itself. */
    private void addCopy(String path, String original) {
        var source = written.get(key(original));
        if (source != null && path.equals(original)) {
            count(0);
        } else if (source == null
                || source.type() == BundleEntry.Type.DIRECTORY
                || source.type() == BundleEntry.Type.LINK) {
            throw invalid("the hard link '%.200s' leads to no earlier file in it".formatted(path), "Leave it out");
        } else {
            begin(source.type(), path, source.size());
            bundle.repeat(source.position(), source.size());
        }
    }

    private void begin(BundleEntry.Type type, String path, long size) {
        var entry = new BundleEntry(type, path, size);
        if (written.containsKey(key(path))) {
            throw invalid("it has '%.200s' twice".formatted(path), "Create it again instead of appending to it");
        }
        addDirectory(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
        count(size);
        bytes += entry.encode().length;
        written.put(key(path), new Written(type, bundle.begin(entry), size));
    }

    /** Counts an entry before its content is read. */
    private void count(long size) {
        if (size < 0 || size > bytesMax - bytes) {
            throw tooLarge("unpacks to more than %s, the setting 'bundle-max'".formatted(BundleCatalog.size(bytesMax)));
        }
        bytes += size;
        if (++entries > BundleEntry.ENTRIES_MAX) {
            throw tooLarge("has more than %d files and directories".formatted(BundleEntry.ENTRIES_MAX));
        }
    }

    /** Returns the path in the bundle, which is empty for its top. */
    private static String pathOf(String name) {
        var path = normalized(name);
        if (name.startsWith("/") || !(path.isEmpty() || BundleEntry.isInside(path))) {
            throw invalid(
                    "the path '%.200s' is absolute or has '..'".formatted(name),
                    "Create it with 'tar -czf FILE -C DIRECTORY .'");
        }
        return path;
    }

    private static String normalized(String path) {
        return Stream.of(path.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/"));
    }

    private static UUID key(String path) {
        return UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8));
    }

    private static HttpException invalid(String cause, String advice) {
        return new HttpException(400, "Cannot accept the archive: %s. %s.".formatted(cause, advice));
    }

    private static HttpException tooLarge(String cause) {
        return new HttpException(413, "Cannot accept the archive: it %s. Leave files out.".formatted(cause));
    }
}

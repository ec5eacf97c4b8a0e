package io.moorage.agent.runtime.fetch;

import io.moorage.api.bundle.BundleEntry;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Converts a bundle to a tar archive, so that tar can write it with the rights of the task's user. Any client can build a bundle,
 * so this class checks that no path or link leaves the destination. One instance converts all bundles of a task, because a link
 * of one could redirect the files of the next.
 */
final class BundleArchive {
    private static final int EXECUTABLE_MODE = 0755;
    private static final int FILE_MODE = 0644;

    private final List<String> inputDirectories;
    /** Relative to the sandbox. */
    private final Set<String> links = new HashSet<>();

    private final byte[] buffer = new byte[64 * 1024];

    /** Takes the directories into which the task's inputs are extracted later, which no link may redirect either. */
    BundleArchive(List<String> inputDirectories) {
        this.inputDirectories = inputDirectories;
    }

    /** Throws an {@link IllegalArgumentException} unless a bundle may be extracted into this directory of the sandbox. */
    void checkDestination(String directory) {
        if (!BundleEntry.isInside(directory)) {
            throw new IllegalArgumentException("its destination must be a directory inside the sandbox");
        }
        checkPath(directory);
    }

    /** Throws an {@link IllegalArgumentException} for an invalid entry, and an {@link EOFException} for a truncated one. */
    void convert(InputStream bundle, Optional<String> destination, OutputStream out) throws IOException {
        var prefix = destination.map(directory -> directory + "/").orElse("");
        var in = new DataInputStream(bundle);
        var tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
        int entries = 0;
        for (var entry = BundleEntry.read(in); entry.isPresent(); entry = BundleEntry.read(in)) {
            if (++entries > BundleEntry.ENTRIES_MAX) {
                throw new IllegalArgumentException("it has more than %d entries".formatted(BundleEntry.ENTRIES_MAX));
            }
            var header = header(prefix, entry.get(), in);
            tar.putArchiveEntry(header);
            for (long left = header.getSize(); left > 0; left -= buffer.length) {
                int count = (int) Math.min(left, buffer.length);
                in.readFully(buffer, 0, count);
                tar.write(buffer, 0, count);
            }
            tar.closeArchiveEntry();
        }
        tar.finish();
    }

    private TarArchiveEntry header(String prefix, BundleEntry entry, DataInputStream in) throws IOException {
        var path = entry.path();
        checkPath(prefix + path);
        var header = switch (entry.type()) {
            case DIRECTORY -> new TarArchiveEntry(path + "/", TarConstants.LF_DIR);
            case FILE, EXECUTABLE -> {
                var file = new TarArchiveEntry(path, TarConstants.LF_NORMAL);
                file.setSize(entry.size());
                yield file;
            }
            case LINK -> {
                in.readFully(buffer, 0, (int) entry.size());
                yield link(prefix, path, new String(buffer, 0, (int) entry.size(), StandardCharsets.UTF_8));
            }
        };
        header.setMode(entry.type() == BundleEntry.Type.FILE ? FILE_MODE : EXECUTABLE_MODE);
        header.setModTime(0);
        return header;
    }

    private void checkPath(String path) {
        if (BundleEntry.isReserved(path)) {
            throw new IllegalArgumentException("the name '%.200s' is reserved".formatted(path));
        }
        for (int end = path.length(); end > 0 && !links.isEmpty(); end = path.lastIndexOf('/', end - 1)) {
            if (links.contains(path.substring(0, end))) {
                throw new IllegalArgumentException("the path '%.200s' passes through a link".formatted(path));
            }
        }
    }

    private TarArchiveEntry link(String prefix, String path, String target) {
        if (!BundleEntry.staysInside(path, target)) {
            throw new IllegalArgumentException("the link '%.200s' leads out of the bundle".formatted(path));
        }
        var inSandbox = prefix + path + "/";
        if (inputDirectories.stream()
                .anyMatch(input -> inSandbox.startsWith(input + "/") || (input + "/").startsWith(inSandbox))) {
            throw new IllegalArgumentException(
                    "the link '%.200s' is in the place of the task's inputs".formatted(path));
        }
        if (links.add(prefix + path) && links.size() > BundleEntry.LINKS_MAX) {
            throw new IllegalArgumentException("it has more than %d links".formatted(BundleEntry.LINKS_MAX));
        }
        var link = new TarArchiveEntry(path, TarConstants.LF_SYMLINK);
        link.setLinkName(target);
        return link;
    }
}

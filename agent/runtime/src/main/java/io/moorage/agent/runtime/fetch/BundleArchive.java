package io.moorage.agent.runtime.fetch;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.io.OutputStream;
import java.io.InputStream;
import java.io.IOException;
import java.util.HashSet;
import java.io.DataInputStream;
import io.moorage.api.bundle.BundleEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Converts a bundle to a tar archive, so that tar can write it with the rights of the task's user. Any client can build a bundle,
 * so this class checks that no path or link leaves the destination.
 */
final class BundleArchive {
    private static final int EXECUTABLE_MODE = 0755;
    private static final int FILE_MODE = 0644;

    private final boolean intoSandbox;
    private final Set<String> links = new HashSet<>();
    private final byte[] buffer = new byte[64 * 1024];

    /** Takes whether the destination is the sandbox itself, in which some names are reserved. */
    BundleArchive(boolean intoSandbox) {
        this.intoSandbox = intoSandbox;
    }

    /** Throws an {@link IllegalArgumentException} for an invalid entry, and an {@link EOFException} for a truncated one. */
    void convert(InputStream bundle, OutputStream out) throws IOException {
        var in = new DataInputStream(bundle);
        var tar = new TarArchiveOutputStream(out, StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
        int entries = 0;
        for (var entry = BundleEntry.read(in); entry.isPresent(); entry = BundleEntry.read(in)) {
            if (++entries > BundleEntry.ENTRIES_MAX) {
                throw new IllegalArgumentException("it has more than %d entries".formatted(BundleEntry.ENTRIES_MAX));
            }
            var header = header(entry.get(), in);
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

    private TarArchiveEntry header(BundleEntry entry, DataInputStream in) throws IOException {
        var path = entry.path();
        checkPath(path);
        var header = switch (entry.type()) {
            case DIRECTORY -> new TarArchiveEntry(path + "/", TarConstants.LF_DIR);
            case FILE, EXECUTABLE -> {
                var file = new TarArchiveEntry(path, TarConstants.LF_NORMAL);
                file.setSize(entry.size());
                yield file;
            }
            case LINK -> link(path, new String(in.readNBytes((int) entry.size()), StandardCharsets.UTF_8));
        };
        header.setMode(entry.type() == BundleEntry.Type.FILE ? FILE_MODE : EXECUTABLE_MODE);
        header.setModTime(0);
        return header;
    }

    private void checkPath(String path) {
        if (intoSandbox && BundleEntry.isReserved(path)) {
            throw new IllegalArgumentException("the name '%.200s' is reserved".formatted(path));
        }
        for (int end = path.length(); end > 0 && !links.isEmpty(); end = path.lastIndexOf('/', end - 1)) {
            if (links.contains(path.substring(0, end))) {
                throw new IllegalArgumentException("the path '%.200s' passes through a link".formatted(path));
            }
        }
    }

    private TarArchiveEntry link(String path, String target) {
        if (!BundleEntry.staysInside(path, target)) {
            throw new IllegalArgumentException("the link '%.200s' leads out of the bundle".formatted(path));
        }
        if (links.add(path) && links.size() > BundleEntry.LINKS_MAX) {
            throw new IllegalArgumentException("it has more than %d links".formatted(BundleEntry.LINKS_MAX));
        }
        var link = new TarArchiveEntry(path, TarConstants.LF_SYMLINK);
        link.setLinkName(target);
        return link;
    }
}

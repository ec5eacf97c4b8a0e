package io.moorage.master.archive;

import io.moorage.api.TaskFiles;
import io.moorage.codec.RecordCodec;
import io.moorage.endpoints.FileSteps;
import io.moorage.master.stores.SandboxStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * The places of the files and directories in a task's tar file of outputs, so that each can be read on its own.
 *
 * @param whole false if the index lacks some, because there are too many or the tar file is malformed
 */
record OutputIndex(int version, SortedMap<String, Place> places, boolean whole) {
    static final int VERSION = 1;
    static final RecordCodec<OutputIndex> CODEC = RecordCodec.json(OutputIndex.class);
    static final OutputIndex EMPTY = new OutputIndex(VERSION, new TreeMap<>(), true);
    static final int ENTRIES_MAX = 20_000;

    private static final int CHARACTERS_MAX = 2 << 20;
    private static final int HEADER_BYTES_MAX = 32 << 10;
    private static final int BLOCK_BYTES = TarConstants.DEFAULT_RCDSIZE;

    record Place(boolean directory, long offset, long size, long modifiedMillis) {
        /** The size of a link or special file. */
        static final long SPECIAL = -1;
    }

    /** Reads only the headers. A task can forge the file, so their number and size are limited. */
    static OutputIndex of(SandboxStream tar) throws IOException {
        var places = new TreeMap<String, Place>();
        long characters = 0;
        for (int count = 0;
                count < ENTRIES_MAX && places.size() < ENTRIES_MAX && characters < CHARACTERS_MAX;
                count++) {
            var header = new Header(tar);
            TarArchiveEntry entry;
            try {
                entry = new TarArchiveInputStream(header, BLOCK_BYTES, StandardCharsets.UTF_8.name()).getNextEntry();
            } catch (IOException | RuntimeException malformed) {
                if (header.reading) {
                    throw malformed;
                }
                break;
            }
            if (entry == null) {
                return new OutputIndex(VERSION, places, true);
            }
            characters += add(places, entry, tar.position());
            tar.seek(tar.position() + Math.ceilDiv(entry.getSize(), BLOCK_BYTES) * BLOCK_BYTES);
        }
        return new OutputIndex(VERSION, places, false);
    }

    /** Adds an entry and its parents, and returns the length of the new paths. */
    private static long add(Map<String, Place> places, TarArchiveEntry entry, long offset) {
        var path = path(entry.getName());
        long modified = entry.getLastModifiedTime().toMillis();
        var place = switch (entry.getLinkFlag()) {
            case TarConstants.LF_NORMAL, TarConstants.LF_OLDNORM, TarConstants.LF_DIR ->
                new Place(entry.isDirectory(), offset, entry.getSize(), modified);
            case TarConstants.LF_LINK -> places.get(path(entry.getLinkName()));
            default -> new Place(false, offset, Place.SPECIAL, modified);
        };
        if (place == null
                || entry.isSparse()
                || !TaskFiles.isValidPath(path.replace('\\', '_'))
                || path.split("/", -1).length > FileSteps.DEPTH_MAX) {
            return 0;
        }
        places.put(path, place);
        long added = path.length();
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            added += places.putIfAbsent(path.substring(0, slash), new Place(true, 0, 0, modified)) == null ? slash : 0;
        }
        return added;
    }

    private static String path(String name) {
        return name.replaceAll("^\\./|/$", "");
    }

    /** The bytes of one header. It records whether a failure came from the agent. */
    private static final class Header extends InputStream {
        private final InputStream tar;
        private int left = HEADER_BYTES_MAX;
        private boolean reading;

        Header(InputStream tar) {
            this.tar = tar;
        }

        @Override
        public int read() throws IOException {
            if (left-- <= 0) {
                throw new IOException("a header is too large");
            }
            reading = true;
            int next = tar.read();
            reading = false;
            return next;
        }

        /** The inherited method would swallow a failure after the first byte. */
        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            for (int count = 0; count < length; count++) {
                int next = read();
                if (next < 0) {
                    return count == 0 ? -1 : count;
                }
                target[offset + count] = (byte) next;
            }
            return length;
        }
    }
}

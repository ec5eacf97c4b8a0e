package io.moorage.endpoints;

import static io.moorage.wire.Message.newMessage;

import io.moorage.api.Blob;
import io.moorage.wire.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Reads what its {@link FilePlaces} show. Blocks; not for loops. */
public final class PublishedFiles {
    /** Of one answer, as in Mesos. */
    public static final int READ_BYTES_MAX = 16 * 4096;

    /** Of one folder; what is beyond is not listed. */
    public static final int ENTRIES_MAX = 10_000;

    private final FilePlaces places;

    public PublishedFiles(FilePlaces places) {
        this.places = places;
    }

    /**
     * A part of a file.
     *
     * @param offset of its first byte
     * @param size of the whole file now
     */
    public record Part(long offset, long size, Blob data) {}

    /** An open file, which the receiver closes. */
    public record Open(String name, long size, SeekableByteChannel channel, LongSupplier firstOffset) {
        /** Reads from the offset or, if that has been trimmed, from the oldest byte that remains. */
        public Part read(long offset, int length) throws IOException {
            var part = readAt(offset, length);
            // Checked after reading, because a trim during the read turns the data into zeros.
            for (long first = firstOffset.getAsLong(); first > part.offset(); first = firstOffset.getAsLong()) {
                part = readAt(first, length);
            }
            return part;
        }

        private Part readAt(long offset, int length) throws IOException {
            long sizeNow = channel.size();
            var buffer = ByteBuffer.allocate(Math.clamp(sizeNow - offset, 0, length));
            while (buffer.hasRemaining()
                    && channel.position(offset + buffer.position()).read(buffer) >= 0) {
                // until there is enough or the file ends
            }
            return new Part(offset, sizeNow, Blob.of(Arrays.copyOf(buffer.array(), buffer.position())));
        }
    }

    /** That a path names a folder where a file is needed. */
    public static final class FolderException extends IOException {
        private static final long serialVersionUID = 1L;

        FolderException(String path) {
            super(path);
        }
    }

    SortedMap<String, String> places() {
        return places.all();
    }

    /** What is in a folder, sorted by name; nothing in what is none. */
    public List<FileFacts> list(String path) throws IOException {
        var place = place(path);
        return FileSteps.reach(place.root(), place.steps(), (parent, name) -> {
            if (!facts(parent, name, place, path).isFolder()) {
                return List.of();
            }
            try (var folder = FileSteps.openDirectory(parent, name)) {
                return list(folder, place, path);
            }
        });
    }

    private static List<FileFacts> list(SecureDirectoryStream<Path> folder, FilePlaces.Place place, String path)
            throws IOException {
        var found = new ArrayList<FileFacts>();
        for (var child : folder) {
            if (found.size() == ENTRIES_MAX) {
                break;
            }
            var name = child.getFileName();
            var steps = new ArrayList<>(place.steps());
            steps.add(name.toString());
            try {
                found.add(facts(
                        folder, name, new FilePlaces.Place(place.root(), steps), path.replaceFirst("/*$", "/") + name));
            } catch (NoSuchFileException e) {
                // its owner has removed it meanwhile
            }
        }
        found.sort(Comparator.comparing(FileFacts::path));
        return found;
    }

    /** What only {@code stat} knows, kind and links, is read by path: should a link have come in between, it tells no more of another file than that. */
    private static FileFacts facts(SecureDirectoryStream<Path> folder, Path name, FilePlaces.Place place, String path)
            throws IOException {
        var attributes = folder.getFileAttributeView(name, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .readAttributes();
        var unix = Files.readAttributes(
                place.steps().stream().reduce(place.root(), Path::resolve, (a, b) -> b),
                "unix:nlink,mode",
                LinkOption.NOFOLLOW_LINKS);
        return new FileFacts(
                path,
                number(unix.get("nlink")),
                attributes.size(),
                attributes.lastModifiedTime().toInstant(),
                number(unix.get("mode")),
                attributes.owner().getName(),
                attributes.group().getName());
    }

    private static int number(@Nullable Object attribute) {
        return attribute instanceof Integer number ? number : 0;
    }

    /**
     * At most {@link #READ_BYTES_MAX} bytes; none from the end on. Skips trimmed output.
     *
     * @param offset -1 asks for the size alone
     */
    public Part read(String path, long offset, long length) throws IOException {
        return read(path, offset, length, true);
    }

    private Part read(String path, long offset, long length, boolean skipTrimmed) throws IOException {
        var file = open(path);
        try (var channel = file.channel()) {
            if (offset < 0) {
                return file.readAt(channel.size(), 0);
            }
            int bytes = Math.clamp(length, 0, READ_BYTES_MAX);
            return skipTrimmed ? file.read(offset, bytes) : file.readAt(offset, bytes);
        }
    }

    /** Opens a file for reading. What is neither file nor folder, such as a pipe on which a reader would wait, is not there. */
    public Open open(String path) throws IOException {
        var place = place(path);
        return FileSteps.reach(place.root(), place.steps(), (folder, name) -> {
            var attributes = folder.getFileAttributeView(name, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .readAttributes();
            if (attributes.isDirectory()) {
                throw new FolderException(path);
            }
            if (!attributes.isRegularFile()) {
                throw new NoSuchFileException(path);
            }
            var channel = places.open(place);
            return new Open(name.toString(), channel.size(), channel, () -> places.firstOffset(place));
        });
    }

    private FilePlaces.Place place(String path) throws IOException {
        return places.find(FileSteps.of(path)).orElseThrow(() -> new NoSuchFileException(path));
    }

    /** Answers Mesos' LIST_FILES. */
    public Message listFiles(Message call) throws IOException {
        return newMessage("master.Response.ListFiles")
                .set(
                        "file_infos",
                        list(call.text("path").orElse("")).stream()
                                .map(FileFacts::message)
                                .toList())
                .build();
    }

    /** Answers Mesos' READ_FILE. The response has no offset, so trimmed output reads as zeros. */
    public Message readFile(Message call) throws IOException {
        var part = read(
                call.text("path").orElse(""),
                Math.max(0, call.number("offset").orElse(0L)),
                call.number("length").filter(length -> length >= 0).orElse((long) READ_BYTES_MAX),
                false);
        return newMessage("master.Response.ReadFile")
                .set("size", part.size())
                .set("data", part.data())
                .build();
    }
}

package io.moorage.content.model;

import io.moorage.content.model.ModelTransport.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rest of a file, which is requested in bounded ranges because the Hub's CDN rejects a request for a very large one. */
final class JoinedRanges extends InputStream {
    static final long RANGE_BYTES = 1L << 30;

    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-\\d+/(\\d{1,18})");

    /** Requests a range in the form {@code FIRST-LAST}. */
    interface Source {
        Response request(String range) throws IOException;
    }

    private final Source source;
    private final long size;
    private Response current;
    private long currentStart;
    private long position;

    private JoinedRanges(Source source, Response first, long offset, long size) {
        this.source = source;
        this.size = size;
        current = first;
        currentStart = offset;
        position = offset;
    }

    /** Returns one response with everything from the offset, or the server's own if that is not the requested range. */
    static Response open(Source source, long offset) throws IOException {
        var first = request(source, offset);
        return fileSize(first, offset)
                .map(size -> {
                    var body = new JoinedRanges(source, first, offset, size);
                    var length = Optional.of(Long.toString(size - offset));
                    return new Response(
                            first.status(),
                            name -> name.equalsIgnoreCase("Content-Length") ? length : first.header(name),
                            body,
                            body);
                })
                .orElse(first);
    }

    private static Response request(Source source, long offset) throws IOException {
        return source.request(offset + "-" + (offset + RANGE_BYTES - 1));
    }

    /** Returns the size of the whole file if the response is a range from the offset. */
    private static Optional<Long> fileSize(Response response, long offset) {
        var range = RANGE.matcher(response.header("Content-Range").orElse(""));
        return response.status() == 206 && range.matches() && Long.parseLong(range.group(1)) == offset
                ? Optional.of(Long.parseLong(range.group(2)))
                : Optional.empty();
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count;
        while ((count = current.body().read(buffer, offset, length)) < 0 && position < size) {
            next();
        }
        position += Math.max(0, count);
        return count;
    }

    private void next() throws IOException {
        if (position == currentStart) {
            throw new IOException("the server sent an empty range");
        }
        current.close();
        current = request(source, position);
        currentStart = position;
        if (!fileSize(current, position).equals(Optional.of(size))) {
            throw new IOException("the server did not send the range from byte %d of %d".formatted(position, size));
        }
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public void close() throws IOException {
        current.close();
    }
}

package io.moorage.trust;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.Map;
import java.util.function.Consumer;

/** The body of a response to a {@link SocketGet}, which ends as RFC 9112 says in section 6.3. One that is cut short is an error. */
final class HttpBody extends InputStream {
    private static final int LINE_BYTES_MAX = 16 * 1024;

    private final InputStream in;
    private final boolean chunked;
    private final boolean untilClose;
    private final Consumer<Boolean> onEnd;

    /** The bytes that remain of the body, or of the current chunk. */
    private long left;

    private boolean inChunk;
    private boolean ended;

    /** {@code onEnd} is told once whether the connection can carry another request. */
    HttpBody(InputStream in, int status, Map<String, String> headers, Consumer<Boolean> onEnd) throws IOException {
        this.in = in;
        this.onEnd = onEnd;
        var length = status == 204 || status == 304 ? "0" : headers.get("content-length");
        chunked = "chunked".equalsIgnoreCase(headers.get("transfer-encoding"));
        untilClose = !chunked && length == null;
        left = chunked ? 0 : length == null ? Long.MAX_VALUE : number(length, 10);
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (ended || (left == 0 && !(chunked && nextChunk()))) {
            end(true);
            return -1;
        }
        int count = in.read(bytes, offset, (int) Math.min(length, left));
        if (count < 0 && !untilClose) {
            throw new EOFException("The response ended early");
        }
        left -= Math.max(count, 0);
        return count;
    }

    private boolean nextChunk() throws IOException {
        if (inChunk && !line(in).isEmpty()) {
            throw new ProtocolException("A chunk of the response is too long");
        }
        left = number(line(in).split(";", 2)[0].strip(), 16);
        inChunk = true;
        boolean trailer = left == 0;
        while (trailer) {
            trailer = !line(in).isEmpty();
        }
        return left > 0;
    }

    @Override
    public void close() {
        end(!chunked && left == 0);
    }

    private void end(boolean complete) {
        if (!ended) {
            ended = true;
            onEnd.accept(complete);
        }
    }

    static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("Unexpected end of file from server");
            }
            if (line.length() == LINE_BYTES_MAX) {
                throw new ProtocolException("A line of the response is too long");
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    static long number(String text, int radix) throws ProtocolException {
        try {
            long number = Long.parseLong(text, radix);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException invalid) {
            // Reported below.
        }
        throw new ProtocolException("The response has an invalid number");
    }
}

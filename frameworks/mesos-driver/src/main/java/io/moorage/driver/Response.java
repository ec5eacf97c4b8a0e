package io.moorage.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.TreeMap;

/** An HTTP/1.1 response whose body is text or a RecordIO stream. */
final class Response {
    static final int RECORD_BYTES_MAX = 256 << 20;
    static final int TEXT_BYTES_MAX = 64 << 10;
    static final int HEADERS_MAX = 200;

    private interface ByteSource {
        int next() throws IOException;
    }

    private final InputStream in;
    private final int status;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private boolean moreChunks;
    private long remainingBytes;

    Response(InputStream in) throws IOException {
        this.in = in;
        String first = line(in::read);
        if (!first.matches("HTTP/1\\.[01] \\d{3}.*")) {
            throw new IOException("The response is not HTTP.");
        }
        status = Integer.parseInt(first.substring(9, 12));
        readHeaders();
        moreChunks = header("Transfer-Encoding").equalsIgnoreCase("chunked");
        if (!moreChunks) {
            remainingBytes = header("Content-Length").isEmpty() ? Long.MAX_VALUE : length(header("Content-Length"), 10);
        }
    }

    int status() {
        return status;
    }

    String header(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Reads the whole body and returns it with the status, for error messages. */
    String describe() throws IOException {
        return ("HTTP " + status + " " + text()).trim();
    }

    String text() throws IOException {
        return textUntil(this::bodyByte, -1, TEXT_BYTES_MAX);
    }

    /** Reads a body that may be as large as a record. */
    String wholeText() throws IOException {
        return textUntil(this::bodyByte, -1, RECORD_BYTES_MAX);
    }

    /** Reads the next RecordIO record. The end of the stream is an error. */
    byte[] nextRecord() throws IOException {
        byte[] record = new byte[length(line(this::bodyByte), 10)];
        int filled = 0;
        while (filled < record.length) {
            int count =
                    hasBody() ? in.read(record, filled, (int) Math.min(remainingBytes, record.length - filled)) : -1;
            if (count < 0) {
                throw new EOFException("The connection closed within an event.");
            }
            filled += count;
            remainingBytes -= count;
        }
        return record;
    }

    private void readHeaders() throws IOException {
        for (int count = 0; count <= HEADERS_MAX; count++) {
            String[] header = line(in::read).split(":", 2);
            if (header.length < 2) {
                return;
            }
            headers.put(header[0], header[1].trim());
        }
        throw new IOException("The response has more than " + HEADERS_MAX + " headers.");
    }

    private int bodyByte() throws IOException {
        if (!hasBody()) {
            return -1;
        }
        remainingBytes--;
        return in.read();
    }

    private boolean hasBody() throws IOException {
        if (remainingBytes == 0 && moreChunks) {
            String size = line(in::read);
            // An empty line terminates the previous chunk.
            remainingBytes = length((size.isEmpty() ? line(in::read) : size).split(";", 2)[0], 16);
            if (remainingBytes == 0) {
                moreChunks = false;
                readHeaders();
            }
        }
        return remainingBytes > 0;
    }

    private static int length(String text, int radix) throws IOException {
        try {
            int length = Integer.parseInt(text, radix);
            if (length < 0 || length > RECORD_BYTES_MAX) {
                throw new IOException("Length " + length + " is not between 0 and " + RECORD_BYTES_MAX + " bytes.");
            }
            return length;
        } catch (NumberFormatException e) {
            throw new IOException("The response has an invalid length.", e);
        }
    }

    private static String line(ByteSource source) throws IOException {
        return textUntil(source, '\n', TEXT_BYTES_MAX);
    }

    private static String textUntil(ByteSource source, int terminator, int bytesMax) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (int next = source.next(); next != terminator; next = source.next()) {
            if (next < 0) {
                throw new EOFException("The master closed the connection.");
            }
            if (text.size() == bytesMax) {
                throw new IOException("The response has text longer than " + bytesMax + " bytes.");
            }
            text.write(next);
        }
        return new String(text.toByteArray(), UTF_8).trim();
    }
}

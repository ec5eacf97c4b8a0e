package io.moorage.benchmarks.cluster;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * One connection to a master, as cheap for the asker as can be: it shares its cores with whom it measures. Requests may be written
 * before the answers to those before are read; one thread writes, one reads.
 */
public final class HttpConnection implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;

    private final String headersEnd;
    private final Socket socket;
    private final OutputStream out;
    private final InputStream in;

    /** @param length of the body, which is read and dropped, in bytes */
    public record Answer(int status, long length) {}

    public HttpConnection(int port) throws IOException {
        this(new Endpoint(port, Optional.empty(), Optional.empty()));
    }

    public HttpConnection(Endpoint endpoint) throws IOException {
        headersEnd = endpoint.token().map("\r\nAuthorization: Bearer "::concat).orElse("") + "\r\n\r\n";
        socket = endpoint.connect();
        socket.setTcpNoDelay(true);
        out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
        in = new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES);
    }

    /** The first lines of a POST, for {@link #post}. */
    public static byte[] head(String path, String mediaType, String streamId) {
        return "POST %s HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: %s\r\nMesos-Stream-Id: %s\r\nContent-Length: "
                .formatted(path, mediaType, streamId)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Written at the latest by {@link #flush}. */
    public void post(byte[] head, byte[] body) throws IOException {
        out.write(head);
        out.write((body.length + headersEnd).getBytes(StandardCharsets.US_ASCII));
        out.write(body);
    }

    public Answer get(String path) throws IOException {
        out.write("GET %s HTTP/1.1\r\nHost: 127.0.0.1%s"
                .formatted(path, headersEnd)
                .getBytes(StandardCharsets.US_ASCII));
        flush();
        return read();
    }

    public void flush() throws IOException {
        out.flush();
    }

    /** The next answer, whose length is told. */
    public Answer read() throws IOException {
        var start = line();
        long length = 0;
        for (var line = line(); !line.isEmpty(); line = line()) {
            if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                length = Long.parseLong(line.substring(line.indexOf(':') + 1).strip());
            }
        }
        in.skipNBytes(length);
        return new Answer(Integer.parseInt(start.split(" ", 3)[1]), length);
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new IOException("The master closed the connection.");
            }
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

package io.moorage.agent.runtime.health;

import io.moorage.api.CheckStatus.Body;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Reads the start of an HTTP/1 response's body. */
final class ResponseBody {
    private static final int LINE_MAX = 256;

    private final ResponseHead head;
    private final Socket socket;
    private final Deadline deadline;
    private final ByteArrayInputStream received;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    ResponseBody(ResponseHead head, Socket socket, Deadline deadline) {
        this.head = head;
        this.socket = socket;
        this.deadline = deadline;
        received = new ByteArrayInputStream(head.rest().getBytes(StandardCharsets.ISO_8859_1));
    }

    Body read() {
        try {
            if (head.header("transfer-encoding").equalsIgnoreCase("chunked")) {
                while (copy(Long.parseLong(line().split(";", 2)[0], 16))) {
                    line();
                }
            } else if (head.status() != 204 && head.status() != 304) {
                var length = head.header("content-length");
                copy(length.isEmpty() ? Long.MAX_VALUE : Long.parseLong(length));
            }
        } catch (IOException | NumberFormatException ended) {
            // Only the status decides the check, so a slow or malformed body is kept as far as it was read.
        }
        return new Body("%.128s".formatted(head.header("content-type")), body.toString(StandardCharsets.UTF_8));
    }

    /** Returns whether another chunk should be read. */
    private boolean copy(long count) throws IOException {
        for (long i = 0; i < count && body.size() < Body.BYTES_MAX; i++) {
            body.write(next());
        }
        return count > 0 && body.size() < Body.BYTES_MAX;
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int value = next(); value != '\n' && line.length() < LINE_MAX; value = next()) {
            line.append((char) value);
        }
        return line.toString().strip();
    }

    private int next() throws IOException {
        deadline.bound(socket);
        int value = received.available() > 0
                ? received.read()
                : socket.getInputStream().read();
        if (value < 0) {
            throw new EOFException();
        }
        return value;
    }
}

package io.moorage.discovery.proxy;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** One end of a connection through the proxy. In its texts, {@code |} stands for CRLF. */
record Peer(Socket socket) {
    Peer send(String text) throws IOException {
        socket.getOutputStream().write(text.replace("|", "\r\n").getBytes(StandardCharsets.ISO_8859_1));
        return this;
    }

    Peer halfClose() throws IOException {
        socket.shutdownOutput();
        return this;
    }

    void close() throws IOException {
        socket.close();
    }

    void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    String head() throws IOException {
        return until("||");
    }

    String until(String end) throws IOException {
        var text = new StringBuilder();
        while (!text.toString().replace("\r\n", "|").endsWith(end)) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new EOFException("Closed after: " + text);
            }
            text.append((char) next);
        }
        return text.toString().replace("\r\n", "|");
    }

    /** Reads until the other side closes its half. */
    String rest() throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1).replace("\r\n", "|");
    }
}

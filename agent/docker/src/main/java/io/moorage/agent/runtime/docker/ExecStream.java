package io.moorage.agent.runtime.docker;

import io.moorage.api.TerminalSize;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;

/** The connection that carries a Docker exec's streams. It uses its own socket because end of input is a half-close. */
final class ExecStream implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int HEAD_BYTES_MAX = 16 * 1024;
    private static final int STDERR = 2;

    private final SocketChannel channel;
    private final DataInputStream in;
    private final boolean terminal;

    /** Starts an exec that has been created. */
    ExecStream(URI engine, String execId, Optional<TerminalSize> size) throws IOException {
        terminal = size.isPresent();
        channel = SocketChannel.open(
                "unix".equals(engine.getScheme())
                        ? UnixDomainSocketAddress.of(engine.getPath())
                        : new InetSocketAddress(engine.getHost(), engine.getPort()));
        in = new DataInputStream(Channels.newInputStream(channel));
        var body = size.map(known -> "{\"Tty\":true,\"ConsoleSize\":[" + known.rows() + "," + known.columns() + "]}")
                .orElse("{}");
        try {
            write(String.join(
                            "\r\n",
                            "POST /exec/" + execId + "/start HTTP/1.1",
                            "Host: docker",
                            "Connection: Upgrade",
                            "Upgrade: tcp",
                            "Content-Type: application/json",
                            "Content-Length: " + body.length(),
                            "",
                            body)
                    .getBytes(StandardCharsets.US_ASCII));
            requireUpgrade();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private void requireUpgrade() throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0 && head.length() < HEAD_BYTES_MAX) {
            head.append((char) in.readUnsignedByte());
        }
        var status = head.toString().lines().findFirst().orElse("");
        if (!status.matches("HTTP/1\\.. (101|200).*")) {
            throw new IOException("the Docker engine responded with '%s'".formatted(status));
        }
    }

    /** Copies output to its end. Without a terminal, each piece has a header: stream, three zeros, length. */
    void copy(Consumer<byte[]> stdout, Consumer<byte[]> stderr) throws IOException {
        var buffer = new byte[CHUNK_BYTES];
        if (terminal) {
            copy(Long.MAX_VALUE, buffer, stdout);
            return;
        }
        for (var header = in.readNBytes(8); header.length == 8; header = in.readNBytes(8)) {
            copy(ByteBuffer.wrap(header).getInt(4), buffer, header[0] == STDERR ? stderr : stdout);
        }
    }

    private void copy(long length, byte[] buffer, Consumer<byte[]> to) throws IOException {
        long left = length;
        while (left > 0) {
            int count = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (count < 0) {
                return;
            }
            to.accept(Arrays.copyOf(buffer, count));
            left -= count;
        }
    }

    void write(byte[] bytes) throws IOException {
        var buffer = ByteBuffer.wrap(bytes);
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }

    void closeInput() throws IOException {
        channel.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

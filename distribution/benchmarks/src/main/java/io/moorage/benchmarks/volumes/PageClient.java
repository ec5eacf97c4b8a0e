package io.moorage.benchmarks.volumes;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Future;

/** Drives the current task of a {@link PageService}, and measures the gaps between its responses. */
final class PageClient implements AutoCloseable {
    private static final Duration PING_INTERVAL = Duration.ofMillis(10);
    private static final int PINGS_PER_ROUND = 20;
    private static final int START_MILLIS_MAX = 120_000;

    private final ServerSocket server;
    private Socket socket = new Socket();
    private Path directory = Path.of("");
    private long round = -1;
    private long respondedNanos;
    private long gapNanosMax;

    PageClient() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    int port() {
        return server.getLocalPort();
    }

    /** Returns the volume's directory on the current task's agent. */
    Path directory() {
        return directory;
    }

    /** Returns the last round that the service has acknowledged. */
    long round() {
        return round;
    }

    /** Waits for the next task, and returns the nanoseconds between the last response and its first one. */
    long awaitTask(Future<?> operation) throws Exception {
        long before = respondedNanos;
        socket.close();
        while (socket.isClosed()) {
            boolean done = operation.isDone();
            if (done) {
                operation.get();
            }
            server.setSoTimeout(done ? START_MILLIS_MAX : 1_000);
            try {
                socket = server.accept();
            } catch (SocketTimeoutException e) {
                if (done) {
                    throw new IOException("The service did not start. Use --data DIR to keep the logs.", e);
                }
            }
        }
        directory = Path.of(new DataInputStream(socket.getInputStream()).readUTF());
        request(PageService.PING, 0);
        return respondedNanos - before;
    }

    void writeRound() throws IOException {
        request(PageService.WRITE, round + 1);
        round++;
    }

    /** Keeps the service writing during an operation, and returns the longest gap in nanoseconds. */
    long writeDuring(Future<?> operation) throws Exception {
        request(PageService.PING, 0);
        gapNanosMax = 0;
        while (!operation.isDone()) {
            writeRound();
            for (int i = 0; i < PINGS_PER_ROUND; i++) {
                Thread.sleep(PING_INTERVAL);
                request(PageService.PING, 0);
            }
        }
        operation.get();
        return gapNanosMax;
    }

    /** Keeps the service writing until an operation stops it, and returns the outage in nanoseconds. */
    long writeUntilReplaced(Future<?> operation) throws Exception {
        try {
            writeDuring(operation);
        } catch (EOFException | SocketException stopped) {
            socket.close();
        }
        return awaitTask(operation);
    }

    void verify(long roundMin) throws IOException {
        request(PageService.VERIFY, roundMin);
    }

    private void request(int type, long argument) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(1 + Long.BYTES)
                        .put((byte) type)
                        .putLong(argument)
                        .array());
        var error = new DataInputStream(socket.getInputStream()).readUTF();
        if (!error.isEmpty()) {
            throw new IOException("The volume has wrong data. " + error);
        }
        long now = System.nanoTime();
        gapNanosMax = Math.max(gapNanosMax, now - respondedNanos);
        respondedNanos = now;
    }

    @Override
    public void close() throws IOException {
        server.close();
        socket.close();
    }
}

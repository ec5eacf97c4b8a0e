package io.moorage.agent.daemon;

import io.moorage.link.ToAgent;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PushbackInputStream;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file that is read from the master, and continued where it broke off after a lost connection or a failover. Blocks. */
final class MasterDownload extends InputStream {
    private static final Logger LOG = LoggerFactory.getLogger(MasterDownload.class);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(10);

    private final MasterHttp http;
    private final Source source;
    private InputStream current = InputStream.nullInputStream();
    private long position;
    private long progressNanos = System.nanoTime();

    /** Requests the bytes at an offset on the link, and waits until the master can give them. */
    interface Source {
        /** With {@code download}, the response may be a download instead of a piece. An empty piece is the end. */
        ToAgent.InputData request(long offset, boolean download) throws IOException, InterruptedException;
    }

    MasterDownload(MasterHttp http, Source source) {
        this.http = http;
        this.source = source;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck") // A yield of a virtual thread frees its carrier.
    public int read(byte[] target, int offset, int length) throws IOException {
        // Virtual threads are not preempted, and launches run on them too.
        Thread.yield();
        try {
            for (boolean reopened = false; ; reopened = true) {
                try {
                    int count = current.read(target, offset, length);
                    if (count >= 0 || reopened) {
                        position += Math.max(0, count);
                        progressNanos = System.nanoTime();
                        return count;
                    }
                } catch (IOException broken) {
                    pause(broken);
                }
                close();
                current = open();
            }
        } catch (InterruptedException killed) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private InputStream open() throws IOException, InterruptedException {
        for (boolean download = true; ; ) {
            var response = source.request(position, download);
            if (response.download().isEmpty()) {
                return new ByteArrayInputStream(response.data().toBytes());
            }
            try {
                return started(http.get(response.download().get()));
            } catch (MasterHttp.UnavailableException e) {
                pause(e);
            } catch (IOException e) {
                LOG.debug("Cannot download from the master: {}", e.toString());
                download = false; // The link brings the next piece, or the cause.
            }
        }
    }

    /** A connection that ends before its first byte must not pass for the end of the file. */
    private static InputStream started(InputStream body) throws IOException {
        var stream = new PushbackInputStream(body);
        int first = stream.read();
        if (first < 0) {
            throw new EOFException("the response is empty");
        }
        stream.unread(first);
        return stream;
    }

    /** Reads the end of the response, once all bytes have arrived, so that its connection can be used again. */
    void finish() {
        try {
            var unusedEnd = current.read();
        } catch (IOException broken) {
            LOG.debug("Cannot read the end of a download: {}", broken.toString());
        }
    }

    private void pause(IOException cause) throws IOException, InterruptedException {
        if (System.nanoTime() - progressNanos > OUTAGE_MAX.toNanos()) {
            throw cause;
        }
        Thread.sleep(RETRY_INTERVAL);
    }

    @Override
    public void close() {
        try {
            current.close();
        } catch (IOException broken) {
            LOG.debug("Cannot close a download: {}", broken.toString());
        }
        current = InputStream.nullInputStream();
    }
}

package io.moorage.agent.runtime.fetch;

import io.moorage.api.bundle.BundleManifest;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** The concatenation of a bundle's parts, which are fetched shortly before they are needed. */
final class PartStream extends InputStream {
    /** The parts that are fetched while an earlier one is read. */
    private static final int PARTS_AHEAD = 3;

    private final Opener opener;
    private final Iterator<BundleManifest.Part> remaining;
    private final Deque<FutureTask<InputStream>> fetched = new ArrayDeque<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private InputStream current = InputStream.nullInputStream();
    private boolean failed;

    interface Opener {
        InputStream open(BundleManifest.Part part) throws IOException, InterruptedException;
    }

    PartStream(List<BundleManifest.Part> parts, Opener opener) {
        this.opener = opener;
        remaining = parts.iterator();
    }

    /** Returns whether the last read failed because a part could not be fetched. */
    boolean hasFailed() {
        return failed;
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = current.read(buffer, offset, length);
        while (count < 0 && (remaining.hasNext() || !fetched.isEmpty())) {
            openNext();
            count = current.read(buffer, offset, length);
        }
        return count;
    }

    private void openNext() throws IOException {
        current.close();
        while (remaining.hasNext() && fetched.size() <= PARTS_AHEAD) {
            var part = remaining.next();
            fetched.add(new FutureTask<>(() -> opener.open(part)));
            threads.execute(fetched.getLast());
        }
        failed = true;
        try {
            current = fetched.getFirst().get();
            fetched.removeFirst();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (InterruptedException killed) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
        failed = false;
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        threads.close();
        current.close();
        for (var part : fetched) {
            if (part.state() == Future.State.SUCCESS) {
                part.resultNow().close();
            }
        }
    }
}

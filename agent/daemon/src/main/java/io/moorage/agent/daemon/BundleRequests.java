package io.moorage.agent.daemon;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.link.Capabilities;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/** Reads the manifests and parts of bundles from the master. Thread-safe. */
public final class BundleRequests {
    private static final int CHUNK_BYTES = LinkProtocol.FILE_CHUNK_BYTES_MAX;
    private static final int MANIFEST_BYTES_MAX = 100 * BundleManifest.PARTS_MAX;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(10);

    /** Limits the objects in memory. */
    private final Semaphore downloads = new Semaphore(4, true);

    /** Limits the data that can delay launches and kills on the link. */
    private final Semaphore inFlight = new Semaphore(8, true);

    private final MasterRequests master;

    BundleRequests(MasterRequests master) {
        this.master = master;
    }

    /** Returns a whole object. {@code partBytes} is absent for a manifest. Blocks. */
    public byte[] read(Role role, String sha256, Optional<Integer> partBytes) throws IOException, InterruptedException {
        downloads.acquire();
        try {
            return partBytes.isPresent() ? readPart(role, sha256, partBytes.get()) : readManifest(role, sha256);
        } finally {
            downloads.release();
        }
    }

    private byte[] readManifest(Role role, String sha256) throws IOException, InterruptedException {
        var content = new ByteArrayOutputStream();
        byte[] chunk;
        do {
            chunk = readChunk(role, true, sha256, content.size());
            content.writeBytes(chunk);
        } while (chunk.length == CHUNK_BYTES && content.size() < MANIFEST_BYTES_MAX);
        return content.toByteArray();
    }

    /** Requests all chunks at once, because a remote store is slow to respond to each. */
    private byte[] readPart(Role role, String sha256, int size) throws IOException, InterruptedException {
        var chunks = IntStream.iterate(0, offset -> offset < size, offset -> offset + CHUNK_BYTES)
                .<Callable<byte[]>>mapToObj(offset -> () -> readChunk(role, false, sha256, offset))
                .toList();
        var content = new ByteArrayOutputStream(size);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var chunk : threads.invokeAll(chunks)) {
                content.writeBytes(chunk.get());
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        }
        return content.toByteArray();
    }

    /** Retries through a failover, and while the store is down. */
    private byte[] readChunk(Role role, boolean manifest, String sha256, long offset)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + OUTAGE_MAX.toNanos();
        while (true) {
            if (!master.supports(Capabilities.BUNDLES)) {
                throw new IOException("the leading master is too old to serve bundles");
            }
            Optional<ToAgent.InputData> response;
            inFlight.acquire();
            try {
                response = master.send(
                        id -> new ToMaster.ReadBundle(id, role, manifest, sha256, offset), ToAgent.InputData.class);
            } finally {
                inFlight.release();
            }
            var availability =
                    response.map(ToAgent.InputData::availability).orElse(ToAgent.InputData.Availability.RETRY);
            if (availability == ToAgent.InputData.Availability.READ) {
                return response.orElseThrow().data().toBytes();
            }
            if (availability == ToAgent.InputData.Availability.LOST || System.nanoTime() - deadline > 0) {
                throw new IOException(response.map(one -> one.data().toUtf8()).orElse("no master is reachable"));
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }
}

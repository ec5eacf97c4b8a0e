package io.moorage.agent.daemon;

import io.moorage.api.Role;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.content.image.ImageStore;
import io.moorage.link.LinkProtocol;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.trust.VerifiedStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Reads the manifests and parts of bundles from the master. Thread-safe. */
public final class BundleRequests {

    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int MANIFEST_BYTES_MAX = 100 * BundleManifest.PARTS_MAX;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(10);

    /** Limits the connections to the master. */
    private final Semaphore downloads = new Semaphore(8, true);

    /** Limits the data that can delay launches and kills on the link. */
    private final Semaphore inFlight = new Semaphore(8, true);

    private final MasterRequests master;
    private final MasterHttp http;

    BundleRequests(MasterRequests master, MasterHttp http) {
        this.master = master;
        this.http = http;
    }

    /** Returns the store for one upload of a built image. */
    public ImageStore imageStore() {
        return new ImageRequests(master, http);
    }

    /** Copies a whole object, and fails before its last bytes if it is damaged. {@code partBytes} is absent for a manifest. Blocks. */
    public void copy(Role role, String sha256, Optional<Integer> partBytes, OutputStream out)
            throws IOException, InterruptedException {
        if (partBytes.isEmpty()) {
            var manifest = readManifest(role, sha256);
            new VerifiedStream(new ByteArrayInputStream(manifest), manifest.length, sha256).transferTo(out);
            return;
        }
        int size = partBytes.get();
        var part = new MasterDownload(
                http,
                (offset, download) -> request(
                        role, false, sha256, offset, download && size - offset > LinkProtocol.TRANSFER_BYTES_MIN));
        downloads.acquire();
        try (var verified = new VerifiedStream(part, size, sha256)) {
            var buffer = new byte[BUFFER_BYTES];
            for (int count; (count = verified.readNBytes(buffer, 0, buffer.length)) > 0; ) {
                out.write(buffer, 0, count);
            }
            part.finish();
        } finally {
            downloads.release();
        }
    }

    private byte[] readManifest(Role role, String sha256) throws IOException, InterruptedException {
        var content = new ByteArrayOutputStream();
        byte[] chunk;
        do {
            chunk = request(role, true, sha256, content.size(), false).data().toBytes();
            content.writeBytes(chunk);
        } while (chunk.length == LinkProtocol.FILE_CHUNK_BYTES_MAX && content.size() < MANIFEST_BYTES_MAX);
        return content.toByteArray();
    }

    /** Retries through a failover, and while the store is down. */
    private ToAgent.InputData request(Role role, boolean manifest, String sha256, long offset, boolean download)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + OUTAGE_MAX.toNanos();
        while (true) {
            Optional<ToAgent.InputData> response;
            inFlight.acquire();
            try {
                response = master.send(
                        id -> new ToMaster.ReadBundle(id, role, manifest, sha256, offset, download),
                        ToAgent.InputData.class);
            } finally {
                inFlight.release();
            }
            var availability =
                    response.map(ToAgent.InputData::availability).orElse(ToAgent.InputData.Availability.RETRY);
            if (availability == ToAgent.InputData.Availability.READ) {
                return response.orElseThrow();
            }
            if (availability == ToAgent.InputData.Availability.LOST || System.nanoTime() - deadline > 0) {
                throw new IOException(response.map(one -> one.data().toUtf8()).orElse("no master is reachable"));
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }
}

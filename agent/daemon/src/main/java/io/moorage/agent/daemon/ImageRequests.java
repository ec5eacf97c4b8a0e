package io.moorage.agent.daemon;

import io.moorage.api.Blob;
import io.moorage.api.bundle.BundleManifest;
import io.moorage.api.bundle.BundleManifest.Part;
import io.moorage.content.image.ImageStore;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import io.moorage.trust.MasterTransport;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/** One upload of a built image. The link's messages name the parts, which then pass through the store's gate. Thread-safe. */
final class ImageRequests implements ImageStore {
    /** Shorter than a grant's lifetime. */
    private static final Duration RENEW_AFTER = Duration.ofMinutes(2);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(10);

    private final MasterRequests master;
    private final MasterHttp http;
    private final ReentrantLock lock = new ReentrantLock();
    private Blob manifest = Blob.EMPTY;
    private String grant = "";
    private long grantedNanos;

    ImageRequests(MasterRequests master, MasterHttp http) {
        this.master = master;
        this.http = http;
    }

    @Override
    public List<String> create(BundleManifest created) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            manifest = Blob.of(created.encode());
            return request();
        } finally {
            lock.unlock();
        }
    }

    /** Retries through a failover, and while the store is down. */
    private List<String> request() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + OUTAGE_MAX.toNanos();
        while (true) {
            var response = master.send(id -> new ToMaster.StoreImage(id, manifest), ToAgent.MissingParts.class);
            var error = response.map(ToAgent.MissingParts::error).orElse("No master is reachable.");
            if (error.isEmpty()) {
                grant = response.orElseThrow().grant();
                grantedNanos = System.nanoTime();
                return response.orElseThrow().digests();
            }
            if (!response.map(ToAgent.MissingParts::retry).orElse(true) || System.nanoTime() - deadline > 0) {
                throw rejected(error);
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    @Override
    public void put(Part part, byte[] content) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + OUTAGE_MAX.toNanos();
        for (var stale = ""; ; Thread.sleep(RETRY_INTERVAL)) {
            var current = grantOtherThan(stale);
            Optional<String> rejection;
            try {
                rejection = send(part, content, current);
            } catch (IOException outage) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IOException("the upload of the image failed (%s)".formatted(outage.getMessage()), outage);
                }
                // Without a cluster secret, a grant does not survive a failover.
                stale = current;
                continue;
            }
            if (rejection.isPresent()) {
                throw rejected(rejection.get());
            }
            return;
        }
    }

    private String grantOtherThan(String stale) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            if (grant.equals(stale) || System.nanoTime() - grantedNanos > RENEW_AFTER.toNanos()) {
                request();
            }
            return grant;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the cause if the master rejects the part for good, and throws if another attempt may succeed. */
    private Optional<String> send(Part part, byte[] content, String current) throws IOException {
        var connection = http.toMaster("PUT", "/moorage/v1/store/objects/parts/" + part.sha256(), current);
        try {
            MasterTransport.body(connection, "application/octet-stream", content.length)
                    .write(content);
            int status = connection.getResponseCode();
            if (status == HttpURLConnection.HTTP_OK) {
                try (var in = connection.getInputStream()) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
                return Optional.empty();
            }
            if (status != HttpURLConnection.HTTP_BAD_REQUEST && status != HttpURLConnection.HTTP_ENTITY_TOO_LARGE) {
                throw new IOException("the master responded with status " + status);
            }
            connection.disconnect();
            return Optional.of(
                    status == HttpURLConnection.HTTP_BAD_REQUEST
                            ? "A layer does not match the digest in the image's configuration."
                            : "The role's images and directories exceed its quota. List and remove them with 'moor bundles'.");
        } catch (IOException e) {
            connection.disconnect();
            throw e;
        }
    }

    private static IOException rejected(String sentence) {
        return new IOException("the image cannot be stored. " + sentence.replaceFirst("\\.$", ""));
    }
}

package io.moorage.master.snapshots;

import io.moorage.endpoints.restic.RestBackend;
import io.moorage.master.identity.Tokens;
import io.moorage.master.server.HttpException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One volume's repository with its users, who are either holders of grants or one maintenance run that deletes. A backup waits for
 * that run. A reader cancels it, which restic survives at any step. Thread-safe.
 */
final class Repository {
    /** During a backup, restic renews its lock every five minutes even if it has nothing to upload. */
    static final Duration IDLE_MAX = Duration.ofMinutes(15);

    static final int UPLOADS_MAX = 16;

    final String volumeId;
    final RepositoryObjects objects;
    final RecordCopies records;

    /** Whether there may be data that no snapshot uses. */
    volatile boolean hasGarbage;

    /** Whether something has failed in a way that suggests damage. */
    volatile boolean suspect;

    private final InstantSource clock;
    private final Map<String, Issued> grants = new HashMap<>();
    private final Map<String, Long> uploads = new ConcurrentHashMap<>();

    /** Held while maintenance changes an object. */
    private final ReentrantLock changing = new ReentrantLock(true);

    private volatile boolean exclusive;

    private record Issued(String user, RepositoryView view, Instant usedAt) {}

    /** A change to the store. */
    interface Change {
        void run() throws IOException;
    }

    Repository(String volumeId, RepositoryObjects objects, RecordCopies records, InstantSource clock) {
        this.volumeId = volumeId;
        this.objects = objects;
        this.records = records;
        this.clock = clock;
    }

    static HttpException invalidGrant() {
        return new HttpException(
                403,
                "The grant is not valid: it has expired or was revoked, the volume has changed, or another master now leads.");
    }

    /** Returns a grant that replaces the user's last one, or nothing during maintenance. */
    synchronized Optional<String> grantUnlessBusy(String user, RepositoryView view) {
        if (exclusive) {
            return Optional.empty();
        }
        revoke(user);
        var grant = volumeId + "." + Tokens.newId();
        grants.put(grant, new Issued(user, view, clock.instant()));
        return Optional.of(grant);
    }

    /** Cancels any maintenance, and returns a grant. Waits for at most the changes in progress. */
    String grantNow(String user, RepositoryView view) {
        changing.lock();
        try {
            synchronized (this) {
                exclusive = false;
                return grantUnlessBusy(user, view).orElseThrow();
            }
        } finally {
            changing.unlock();
        }
    }

    synchronized void revoke(String user) {
        grants.values().removeIf(issued -> issued.user().equals(user) || hasEnded(issued));
    }

    synchronized void revokeAll() {
        grants.clear();
    }

    synchronized boolean isUsedBy(String user) {
        return grants.values().stream().anyMatch(issued -> issued.user().equals(user) && !hasEnded(issued));
    }

    synchronized RestBackend use(String grant) {
        var issued = grants.get(grant);
        if (issued == null || hasEnded(issued)) {
            throw invalidGrant();
        }
        grants.put(grant, new Issued(issued.user(), issued.view(), clock.instant()));
        return new RestProtocol(objects, issued.view());
    }

    private boolean hasEnded(Issued issued) {
        try {
            issued.view().check();
            return clock.instant().isAfter(issued.usedAt().plus(IDLE_MAX));
        } catch (HttpException ended) {
            return true;
        }
    }

    /** Runs an agent's upload. A second one of the same path is rejected, because the slower would overwrite the other. */
    void upload(String path, long length, Change upload) throws IOException {
        synchronized (this) {
            if (exclusive || uploads.size() >= UPLOADS_MAX || uploads.putIfAbsent(path, length) != null) {
                throw new HttpException(
                        503, "The repository is busy with other uploads (limit %d).".formatted(UPLOADS_MAX));
            }
        }
        try {
            upload.run();
        } finally {
            uploads.remove(path);
        }
    }

    /** Returns the bytes that count against the quota, including uploads in progress. */
    long chargedBytes() throws IOException {
        return uploads.values().stream().mapToLong(Long::longValue).sum() + objects.chargedBytes();
    }

    /** Starts maintenance if the repository has no other user. One thread at a time may maintain it. */
    synchronized boolean acquire() {
        grants.values().removeIf(this::hasEnded);
        exclusive = grants.isEmpty() && uploads.isEmpty();
        return exclusive;
    }

    boolean isAcquired() {
        return exclusive;
    }

    /** Runs a change of maintenance, during which no reader starts. */
    void change(Change change) throws IOException {
        changing.lock();
        try {
            change.run();
        } finally {
            changing.unlock();
        }
    }

    void release() {
        exclusive = false;
    }
}

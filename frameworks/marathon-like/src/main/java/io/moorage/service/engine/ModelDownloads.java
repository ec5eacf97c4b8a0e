package io.moorage.service.engine;

import io.moorage.service.model.AppId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The time that the instances of each app spend downloading models, which does not count against a deadline. Each report of an
 * agent covers the seconds until its next one. It is not stored, because deadlines start again after a failover too.
 */
final class ModelDownloads {
    private static final Duration REPORT_COVERS = Duration.ofSeconds(10);

    private final Map<AppId, Instant> until = new HashMap<>();
    private final Map<AppId, Duration> unclaimed = new HashMap<>();

    void reported(AppId id, Instant now) {
        var end = now.plus(REPORT_COVERS);
        var from = until(id).filter(now::isBefore).orElse(now);
        until.put(id, end);
        if (from.isBefore(end)) {
            unclaimed.merge(id, Duration.between(from, end), Duration::plus);
        }
    }

    /** Returns the time up to which an instance is known to download. */
    Optional<Instant> until(AppId id) {
        return Optional.ofNullable(until.get(id));
    }

    /** Returns the time that was reported since the last call. */
    Duration claim(AppId id) {
        return Objects.requireNonNullElse(unclaimed.remove(id), Duration.ZERO);
    }

    void remove(AppId id) {
        until.remove(id);
        unclaimed.remove(id);
    }
}

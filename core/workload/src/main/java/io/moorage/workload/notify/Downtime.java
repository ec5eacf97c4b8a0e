package io.moorage.workload.notify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.workload.state.StoredJson;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Adds up the time in which a service has nothing ready. A brief return only pauses the count, so flapping hides nothing. */
final class Downtime {

    /** The start of the outage, moved forward by each pause. */
    private Optional<Instant> since = Optional.empty();

    private Optional<Instant> pausedAt = Optional.empty();
    private boolean reported;

    void observe(boolean down, Instant now) {
        if (down) {
            var pause = Duration.between(pausedAt.orElse(now), now);
            since = since.map(at -> at.plus(pause))
                    .filter(at -> !at.isAfter(now))
                    .or(() -> Optional.of(now));
            pausedAt = Optional.empty();
        } else if (Watch.lasted(pausedAt, Watch.SETTLING, now)) {
            since = Optional.empty();
            pausedAt = Optional.empty();
            reported = false;
        } else if (since.isPresent() && pausedAt.isEmpty()) {
            pausedAt = Optional.of(now);
        }
    }

    /** Returns true once for each outage, when it has lasted this long. */
    boolean report(Duration limit, Instant now) {
        boolean due = !reported && pausedAt.isEmpty() && Watch.lasted(since, limit, now);
        reported |= due;
        return due;
    }

    /** Takes note that another notification has covered the present outage, if there is one. */
    void markReported() {
        reported = since.isPresent();
    }

    void write(ObjectNode json) {
        since.ifPresent(at -> StoredJson.time(json.put("downReported", reported), "downSince", at));
        pausedAt.ifPresent(at -> StoredJson.time(json, "upSince", at));
    }

    void read(JsonNode json) {
        since = StoredJson.optionalTime(json, "downSince");
        pausedAt = StoredJson.optionalTime(json, "upSince");
        reported = json.path("downReported").asBoolean();
    }
}

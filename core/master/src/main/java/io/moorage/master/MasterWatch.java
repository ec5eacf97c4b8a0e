package io.moorage.master;

import io.moorage.engine.registry.Registry;
import io.moorage.master.MasterGroup.Place;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which of several masters leads, and of which it hears nothing: for those who ask, and in the log when it changes. */
final class MasterWatch {
    static final Duration INTERVAL = Duration.ofSeconds(1);
    /** Leaders speak to each of them ten times a second. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(MasterWatch.class);

    private final MasterGroup group;
    private final Registry registry;
    private final MasterCapabilities capabilities;
    private Optional<Place> leader = Optional.empty();
    private final Set<Place> silent = new HashSet<>();

    MasterWatch(MasterGroup group, Registry registry, MasterCapabilities capabilities) {
        this.group = group;
        this.registry = registry;
        this.capabilities = capabilities;
    }

    /** The other master that leads, if one does. From any thread. */
    Optional<Place> otherLeader() {
        return registry.leader().flatMap(group::other);
    }

    /** At each {@link #INTERVAL}, from one thread. */
    void look() {
        var now = otherLeader();
        if (!now.equals(leader) && registry.caughtUp()) {
            now.ifPresent(other -> LOG.info("Master {} is the leader; this master is on standby.", other));
            leader = now;
        }
        registry.status()
                .silences()
                .forEach((member, silence) -> group.other(member).ifPresent(other -> hear(other, silence)));
    }

    private void hear(Place other, Duration silence) {
        if (silence.compareTo(SILENCE_MAX) > 0) {
            if (silent.add(other)) {
                LOG.warn(
                        "Master {} has not responded for {} s. The cluster needs {} of {} masters for a quorum.",
                        other,
                        silence.toSeconds(),
                        group.quorum(),
                        group.places().size());
            }
        } else if (silent.remove(other)) {
            LOG.info("Master {} is responding again.", other);
        }
    }

    /** As the leader knows them: {@code {"masters": [{"address": "HOST:PORT", "state": "LEADS"}, ...]}}. From any thread. */
    JsonObject json() {
        var silences = registry.status().silences();
        var all = new JsonArray();
        for (var place : group.places()) {
            var row = new JsonObject().put("address", place.toString());
            var silence = silences.get(place.member());
            if (place.equals(group.own())) {
                row.put("state", "LEADS");
            } else if (silence == null || silence.compareTo(SILENCE_MAX) > 0) {
                row.put("state", "SILENT");
                Optional.ofNullable(silence).ifPresent(known -> row.put("silentMillis", known.toMillis()));
            } else {
                row.put("state", "STANDS_BY");
            }
            all.add(row.put("capabilities", List.copyOf(capabilities.of(place))));
        }
        return new JsonObject().put("masters", all);
    }
}

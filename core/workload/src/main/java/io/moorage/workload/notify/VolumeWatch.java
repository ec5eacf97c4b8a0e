package io.moorage.workload.notify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.api.scheduler.ClusterVolume;
import io.moorage.workload.Turn;
import io.moorage.workload.spec.NotifySpec.Event;
import io.moorage.workload.state.StoredJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the events of one workload's named volumes into alerts. It stores their numbers, so each is reported once. */
final class VolumeWatch {
    private static final String FIELD = "volumes";

    /** A team cannot have more volumes, and the record must fit into a stored value. */
    private static final int NAMES_MAX = 2_000;

    private final SortedMap<String, Position> byName = new TreeMap<>();

    /**
     * How far a volume's events have been read.
     *
     * @param since when the workload began to use the name; earlier events are not news
     */
    private record Position(Instant since, String volumeId, long number) {
        static final Position NEW = new Position(Instant.EPOCH, "", 0);
    }

    Set<String> names() {
        return Set.copyOf(byName.keySet());
    }

    void follow(Stream<String> wanted) {
        var names = wanted.distinct().limit(NAMES_MAX).collect(Collectors.toSet());
        byName.keySet().retainAll(names);
        names.forEach(name -> byName.putIfAbsent(name, Position.NEW));
    }

    List<Alert> observe(Turn turn, Role role) {
        var alerts = new ArrayList<Alert>();
        byName.replaceAll((name, read) -> {
            var since = read.equals(Position.NEW) || read.since().isAfter(turn.now()) ? turn.now() : read.since();
            var volume = turn.volumes()
                    .find(role, name)
                    .filter(found -> !found.events().isEmpty())
                    .orElse(null);
            if (volume == null) {
                return new Position(since, read.volumeId(), read.number());
            }
            volume.events().stream()
                    .filter(event -> volume.id().equals(read.volumeId())
                            ? event.number() > read.number()
                            : !event.at().isBefore(since))
                    .forEach(event -> alert(name, event).ifPresent(alerts::add));
            return new Position(since, volume.id(), volume.events().getLast().number());
        });
        return alerts;
    }

    /** A recovery counts as a failure, because it loses the changes since the snapshot. */
    private static Optional<Alert> alert(String name, ClusterVolume.Event event) {
        var headline = switch (event.kind()) {
            case "SNAPSHOT_FAILED" -> "has a failed snapshot of volume '%s'";
            case "SNAPSHOT_LATE" -> "has a late snapshot of volume '%s'";
            case "SNAPSHOT_DAMAGED" -> "has a damaged snapshot of volume '%s'";
            case "LOST" -> "has lost volume '%s'";
            case "RESTORE_FAILED" -> "cannot restore volume '%s'";
            case "RECOVERED" -> "uses a recovered copy of volume '%s'";
            default -> null;
        };
        return Optional.ofNullable(headline)
                .map(text -> new Alert(Event.FAILURE, text.formatted(name), event.message(), Optional.empty()));
    }

    void write(ObjectNode json) {
        byName.forEach((name, read) -> StoredJson.time(
                json.withObjectProperty(FIELD)
                        .putObject(name)
                        .put("id", read.volumeId())
                        .put("number", read.number()),
                "since",
                read.since()));
    }

    void read(JsonNode json) {
        json.path(FIELD)
                .forEachEntry((name, read) -> byName.put(
                        name,
                        new Position(
                                StoredJson.time(read, "since"),
                                read.path("id").asText(),
                                read.path("number").asLong())));
    }
}

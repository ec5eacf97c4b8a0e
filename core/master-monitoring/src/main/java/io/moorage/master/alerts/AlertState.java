package io.moorage.master.alerts;

import io.moorage.api.Blob;
import io.moorage.protocol.api.AlertApi.ClusterAlert;
import io.moorage.protocol.json.RecordReader;
import io.moorage.protocol.json.RecordWriter;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The stored state of alerts. The names of its components are the format.
 *
 * @param open the problems whose start has been queued or sent, and whose end has not
 * @param queue the bodies that wait for delivery, oldest first
 */
public record AlertState(int version, List<ClusterAlert> open, List<String> queue, Optional<String> deliveredAt) {
    private static final int VERSION = 1;

    static AlertState decode(Blob stored) {
        if (stored.length() == 0) {
            return new AlertState(VERSION, List.of(), List.of(), Optional.empty());
        }
        if (JsonText.parseBytes(stored.toBytes()) instanceof Parsed.Document(var json)
                && json.path("version").asInt() == VERSION) {
            return RecordReader.RESPONSE.read(json, AlertState.class);
        }
        throw new IllegalStateException("The stored alerts are damaged or from a newer release.");
    }

    Blob encode() {
        return Blob.utf8(JsonText.print(RecordWriter.write(this)));
    }

    AlertState announce(List<AlertChange> changes, String body) {
        var next = new LinkedHashMap<String, ClusterAlert>();
        open.forEach(alert -> next.put(alert.id(), alert));
        for (var change : changes) {
            if (change.event() == AlertChange.Event.ENDED) {
                next.remove(change.alert().id());
            } else {
                next.put(change.alert().id(), change.alert());
            }
        }
        return new AlertState(
                VERSION,
                List.copyOf(next.values()),
                Stream.concat(queue.stream(), Stream.of(body)).toList(),
                deliveredAt);
    }

    AlertState delivered(Instant now) {
        return new AlertState(VERSION, open, queue.stream().skip(1).toList(), Optional.of(now.toString()));
    }
}

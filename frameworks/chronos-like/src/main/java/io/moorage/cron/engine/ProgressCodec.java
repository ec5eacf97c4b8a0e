package io.moorage.cron.engine;

import static io.moorage.workload.state.StoredJson.text;
import static io.moorage.workload.state.StoredJson.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cron.engine.Progress.ParentSuccess;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.Webhook;
import io.moorage.workload.state.StoredJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The stored form of {@link Progress} and {@link Origin}. Most fields are omitted when empty. */
final class ProgressCodec {
    private ProgressCodec() {}

    static ObjectNode write(ObjectNode json, Progress progress) {
        progress.counters().write(json);
        time(json, "decidedUntil", progress.decidedUntil());
        var succeeded = json.putArray("succeeded");
        for (var success : progress.succeeded()) {
            succeeded.add(success.parent().value());
            writeForks(json.withArrayProperty("succeededOrigins").addObject(), success.forks());
        }
        writeOrigin(json, progress.lastOrigin());
        for (var backfill : progress.backfills()) {
            var entry = json.withArrayProperty("backfills").addObject();
            entry.put("schedule", backfill.scheduleText()).put("zone", backfill.zone());
            time(entry, "next", backfill.next());
            time(entry, "until", backfill.until());
            time(entry, "createdAt", backfill.createdAt());
        }
        new TreeSet<>(progress.alerts())
                .forEach(alert -> json.withArrayProperty("alerts").add(alert.name()));
        progress.ranEarly().forEach(slot -> json.withArrayProperty("ranEarly").add(slot.toEpochMilli()));
        new TreeMap<>(progress.imageDigests())
                .forEach((step, digest) ->
                        json.withObjectProperty("imageDigests").put(step, digest));
        return json;
    }

    static Progress read(ObjectNode json) {
        var succeeded = new ArrayList<ParentSuccess>();
        for (var parent : json.get("succeeded")) {
            var origin = json.path("succeededOrigins").path(succeeded.size());
            succeeded.add(new ParentSuccess(new JobName(parent.textValue()), readForks(origin)));
        }
        return new Progress(
                Counters.read(json),
                time(json, "decidedUntil"),
                succeeded,
                readOrigin(json),
                json.path("backfills")
                        .valueStream()
                        .map(ProgressCodec::readBackfill)
                        .toList(),
                json.path("alerts")
                        .valueStream()
                        .map(alert -> Webhook.Event.valueOf(alert.asText()))
                        .collect(Collectors.toSet()),
                json.path("ranEarly")
                        .valueStream()
                        .map(slot -> Instant.ofEpochMilli(slot.longValue()))
                        .toList(),
                json.path("imageDigests")
                        .propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().asText())));
    }

    private static Backfill readBackfill(JsonNode json) {
        return new Backfill(
                text(json, "schedule"),
                text(json, "zone"),
                time(json, "next"),
                time(json, "until"),
                time(json, "createdAt"));
    }

    static void writeOrigin(ObjectNode json, Origin origin) {
        origin.rootTime().ifPresent(at -> time(json, "rootTime", at));
        origin.backfill().ifPresent(job -> json.put("backfill", job.value()));
        writeForks(json, origin.forks());
    }

    static Origin readOrigin(JsonNode json) {
        var origin = new Origin(
                StoredJson.optionalTime(json, "rootTime"),
                Optional.ofNullable(json.path("backfill").textValue()).map(JobName::new),
                readForks(json));
        return origin.equals(Origin.NONE) ? Origin.NONE : origin;
    }

    private static void writeForks(ObjectNode json, Map<JobName, String> forks) {
        new TreeMap<>(forks)
                .forEach((job, token) -> json.withObjectProperty("forks").put(job.value(), token));
    }

    private static Map<JobName, String> readForks(JsonNode json) {
        return json.path("forks")
                .propertyStream()
                .collect(Collectors.toUnmodifiableMap(
                        fork -> new JobName(fork.getKey()),
                        fork -> fork.getValue().asText()));
    }
}

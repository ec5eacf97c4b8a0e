package io.moorage.master.alerts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.protocol.json.RecordWriter;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.notify.ChatText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;

/** Writes the webhook's requests. Chats show {@code text}, and programs read the other fields. */
record AlertBody(String cluster) {
    static final int ALERTS_MAX = 50;
    static final int LINES_MAX = 8;

    private static final int MESSAGE_LENGTH_MAX = 500;
    private static final int LINE_LENGTH_MAX = 400;
    private static final List<String> STATUSES = List.of(AlertChange.CRITICAL, "warning", "ended");

    String test(Instant now) {
        return JsonText.print(body("test", "this is a test alert.", now));
    }

    String write(List<AlertChange> changes, Instant now) {
        var statuses = changes.stream().map(AlertChange::status).toList();
        var counts = STATUSES.stream()
                .filter(statuses::contains)
                .map(status -> Collections.frequency(statuses, status) + " " + status)
                .collect(Collectors.joining(", "));
        var listed = mostImportant(changes);
        var lines = listed.stream().limit(LINES_MAX).map(AlertBody::line).collect(Collectors.joining("\n"));
        var rest = changes.size() > LINES_MAX
                ? "\n%d more are not shown. Run `moor alerts`.".formatted(changes.size() - LINES_MAX)
                : "";
        var json = body("problems", counts + ".\n```\n" + ChatText.escape(lines) + "\n```" + rest, now);
        listed.forEach(change -> json.withArrayProperty("alerts")
                .add(RecordWriter.write(change.alert())
                        .put("event", change.event().name().toLowerCase(Locale.ROOT))
                        .put("message", shorten(change.message(), MESSAGE_LENGTH_MAX))));
        return JsonText.print(json.put("omitted", changes.size() - listed.size()));
    }

    /** Takes the types in turn, so that a thousand lost agents do not hide a master's full disk. */
    private static List<AlertChange> mostImportant(List<AlertChange> changes) {
        record Ranked(AlertChange change, int position) {}
        var counts = new HashMap<String, Integer>();
        var ranked = new ArrayList<Ranked>();
        changes.forEach(change -> ranked.add(
                new Ranked(change, counts.merge(change.status() + change.alert().type(), 1, Integer::sum))));
        return ranked.stream()
                .sorted(Comparator.comparingInt(Ranked::position)
                        .thenComparingInt(one -> STATUSES.indexOf(one.change().status())))
                .limit(ALERTS_MAX)
                .map(Ranked::change)
                .toList();
    }

    private static String line(AlertChange change) {
        return shorten(
                "%s: %s. %s"
                        .formatted(
                                change.status().toUpperCase(Locale.ROOT),
                                change.alert().title(),
                                change.message()),
                LINE_LENGTH_MAX);
    }

    private ObjectNode body(String event, String text, Instant now) {
        var json = JsonText.object()
                .put("id", UUID.randomUUID().toString())
                .put("event", event)
                .put("cluster", cluster)
                .put("time", now.toString())
                .put("text", "Moorage cluster `%s`: %s".formatted(ChatText.escape(cluster), text))
                .put("unfurl_links", false)
                .put("unfurl_media", false);
        json.putArray("alerts");
        return json;
    }

    /** Returns the start of a text, as one line. */
    static String shorten(String text, int length) {
        return ChatText.shorten(text.replaceAll("\\p{Cc}", " ").strip(), length);
    }
}

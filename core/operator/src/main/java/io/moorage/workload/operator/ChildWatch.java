package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.child.ChildChanges;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.child.ChildReport;
import io.moorage.workload.json.JsonText;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** An operator's copy of the feed of its children of one kind. */
final class ChildWatch {
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final int IDS_PER_CALL = 50;

    private final String kind;
    private final ChildCalls calls;
    private final Consumer<String> onChange;
    private final Set<String> watched = new LinkedHashSet<>();
    private final Map<String, ChildReport> reports = new HashMap<>();

    /** The children that the feed must read again, and those of them that a call in flight names. */
    private final Set<String> unread = new LinkedHashSet<>();

    private final Set<String> reading = new HashSet<>();

    /** The position in the feed from which each child's report is newer than the last call of {@link #refresh}. */
    private final Map<String, Long> awaited = new LinkedHashMap<>();

    private String feed = "";
    private long position;
    private boolean watchInFlight;
    private boolean pollInFlight;
    private boolean failed;

    /** Whether the kind's plugin has been removed, and with it the children. */
    private boolean unserved;

    private Instant retryAt = Instant.MIN;

    /** @param onChange gets the ID of a child whose report has arrived */
    ChildWatch(String kind, ChildCalls calls, Consumer<String> onChange) {
        this.kind = kind;
        this.calls = calls;
        this.onChange = onChange;
    }

    /** Watches a child, and treats its report as outdated until a newer one arrives. */
    void refresh(String id) {
        watched.add(id);
        unread.add(id);
        awaited.remove(id);
    }

    /** Watches a child that has not been submitted yet. */
    void expect(String id) {
        watched.add(id);
        reports.putIfAbsent(id, ChildReport.absent(id));
    }

    void forget(String id) {
        watched.remove(id);
        unread.remove(id);
        awaited.remove(id);
        reports.remove(id);
    }

    /** Returns a child's latest report, or empty until the first one arrives. */
    Optional<ChildReport> report(String id) {
        return Optional.ofNullable(reports.get(id));
    }

    boolean isFresh(String id) {
        return unserved || (!unread.contains(id) && !reading.contains(id) && !awaited.containsKey(id));
    }

    /** Sends the calls that are due, and returns when to call it again. */
    Instant settle(Instant now) {
        if (failed) {
            failed = false;
            retryAt = now.plus(RETRY);
        }
        if (now.isBefore(retryAt)) {
            return retryAt;
        }
        if (!watchInFlight && !unread.isEmpty()) {
            watch();
        }
        if (!pollInFlight && !feed.isEmpty() && !watched.isEmpty()) {
            pollInFlight = true;
            var polled = feed;
            var body = JsonText.object().put("feed", feed).put("after", position);
            send(ChildMessage.Type.POLL, List.of(), body, reply -> polled(polled, reply));
        }
        return Instant.MAX;
    }

    private void watch() {
        var ids = unread.stream().limit(IDS_PER_CALL).toList();
        ids.forEach(unread::remove);
        reading.addAll(ids);
        watchInFlight = true;
        send(ChildMessage.Type.WATCH, ids, JsonText.object(), reply -> {
            watchInFlight = false;
            reading.clear();
            if (!reply.ok()) {
                failed = true;
                ids.stream().filter(watched::contains).forEach(unread::add);
                return;
            }
            var changes = calls.read(reply.body(), ChildChanges.class);
            if (!changes.feed().equals(feed)) {
                restart(changes.feed(), ids);
            }
            ids.stream()
                    .filter(id -> watched.contains(id) && !unread.contains(id))
                    .forEach(id -> awaited.put(id, changes.position()));
            releaseAwaited();
        });
    }

    private void polled(String polled, ChildCalls.Reply reply) {
        pollInFlight = false;
        failed |= !reply.ok();
        if (!reply.ok() || !polled.equals(feed)) {
            return;
        }
        var changes = calls.read(reply.body(), ChildChanges.class);
        if (!changes.feed().equals(feed)) {
            restart(changes.feed(), List.of());
            return;
        }
        position = changes.position();
        for (var json : changes.reports()) {
            var report = calls.read(json, ChildReport.class);
            if (watched.contains(report.id())) {
                reports.put(report.id(), report);
                onChange.accept(report.id());
            }
        }
        releaseAwaited();
    }

    /** Follows a new feed, which has read only the given children. */
    private void restart(String name, List<String> read) {
        boolean first = feed.isEmpty();
        feed = name;
        position = 0;
        if (!first) {
            watched.stream().filter(id -> !read.contains(id)).toList().forEach(this::refresh);
        }
    }

    private void releaseAwaited() {
        for (var id : List.copyOf(awaited.keySet())) {
            if (awaited.getOrDefault(id, 0L) <= position) {
                awaited.remove(id);
                reports.putIfAbsent(id, ChildReport.absent(id));
                onChange.accept(id);
            }
        }
    }

    private void send(ChildMessage.Type type, List<String> ids, JsonNode body, Consumer<ChildCalls.Reply> callback) {
        calls.send(kind, Requester.UNRESTRICTED, new ChildMessage(type, "", ids, Map.of(), body), reply -> {
            if (reply.unserved() && !unserved) {
                for (var id : List.copyOf(watched)) {
                    refresh(id);
                    reports.put(id, ChildReport.absent(id));
                    onChange.accept(id);
                }
            }
            unserved = reply.unserved() || (unserved && !reply.ok());
            callback.accept(reply);
        });
    }
}

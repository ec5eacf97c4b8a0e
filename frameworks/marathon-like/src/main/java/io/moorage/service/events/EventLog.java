package io.moorage.service.events;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.framework.model.Timestamps;
import io.moorage.workload.json.JsonText;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The events that are waiting to be published, and the recent ones from which clients resume. Nothing is stored. */
final class EventLog {
    static final int RETAINED_MAX = 2_500;
    static final int RETAINED_CHARS_MAX = 2 * 1024 * 1024;

    /** Together with a full replay, these stay within what {@code EventSubscribers} writes in one turn. */
    private static final int TURN_EVENTS_MAX = 700;

    private static final int TURN_CHARS_MAX = 512 * 1024;

    private final Deque<Pending> pending = new ArrayDeque<>();
    private final NavigableMap<Long, MarathonEvent> retained = new TreeMap<>();
    private Instant time = Instant.MIN;
    private String timestamp = "";
    private long retainedChars;
    private long published;

    private record Pending(List<Role> roles, ObjectNode json) {}

    /** Sets the time of the events that follow. */
    void at(Instant now) {
        if (!now.equals(time)) {
            time = now;
            timestamp = Timestamps.print(now);
        }
    }

    /** Adds an event and returns its JSON, which the caller completes in the same turn. */
    ObjectNode add(String type, List<Role> roles) {
        var json = JsonText.object().put("eventType", type).put("timestamp", timestamp);
        pending.add(new Pending(roles, json));
        return json;
    }

    /** Publishes as many events as one turn can carry, and returns whether more are waiting. */
    boolean publish(Consumer<MarathonEvent> receiver) {
        long chars = 0;
        for (int i = 0; i < TURN_EVENTS_MAX && chars < TURN_CHARS_MAX && !pending.isEmpty(); i++) {
            var event = encode(pending.remove());
            chars += event.data().length();
            retain(event);
            receiver.accept(event);
        }
        return !pending.isEmpty();
    }

    /** Returns the number of the last published event. The first event has number 1. */
    long published() {
        return published;
    }

    Collection<MarathonEvent> after(long number) {
        return retained.tailMap(number, false).values();
    }

    boolean retainsAllAfter(long number) {
        return number == published || retained.containsKey(number + 1);
    }

    private MarathonEvent encode(Pending event) {
        var light = JsonText.print(event.json());
        var data = light;
        if (event.json().get("plan") instanceof ObjectNode plan) {
            // Some of Marathon's clients fail without these groups. Their members are omitted, or every event would
            // list all apps.
            plan.putObject("original").put("id", "/");
            plan.putObject("target").put("id", "/").set("version", plan.get("version"));
            data = JsonText.print(event.json());
        }
        return new MarathonEvent(++published, event.json().get("eventType").asText(), event.roles(), data, light);
    }

    private void retain(MarathonEvent event) {
        retained.put(event.number(), event);
        retainedChars += event.data().length();
        while (retained.size() > RETAINED_MAX || retainedChars > RETAINED_CHARS_MAX) {
            retainedChars -= retained.pollFirstEntry().getValue().data().length();
        }
    }
}

package io.moorage.workload.notify;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import io.moorage.api.Role;
import io.moorage.api.retry.BackoffPolicy;
import io.moorage.api.scheduler.IoCall.SendHttp;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.WebhookGrant;
import io.moorage.api.tenancy.SharedLimit;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.state.StateWriter;
import io.moorage.workload.state.StoredJson;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The stored notifications that await delivery. Those of one source, such as a job, are sent in order, and again after a failover.
 * A source's newest message is retried until it is delivered. Older ones may be dropped, and the next one then states how many.
 */
@Internal
public final class WebhookOutbox {
    static final int MESSAGES_MAX = 20_000;
    static final int OF_SOURCE_MAX = 100;
    static final int ATTEMPTS_MAX = 10;
    public static final Duration RETRY_MAX = Duration.ofSeconds(1280);
    private static final BackoffPolicy RETRY = BackoffPolicy.doubling(Duration.ofSeconds(5), RETRY_MAX);

    /** About a week, after which a message for a webhook that its source no longer has is dropped. */
    static final int ORPHAN_ATTEMPTS_MAX = 480;

    private static final SharedLimit STORED = new SharedLimit(MESSAGES_MAX, "notifications");

    /** With the reserve, this is what a plugin may have in flight. */
    private static final SharedLimit SENDING = new SharedLimit(SendHttp.IN_FLIGHT_MAX * 4 / 5, "webhook requests");

    private static final int VERSION = 1;

    /** The address of a notification. The URL is empty if the grant names a secret. */
    public record Destination(String url, WebhookGrant grant) {}

    private record Message(
            long number,
            String source,
            String team,
            Optional<Destination> destination,
            String body,
            int failures,
            Instant notBefore,
            long omitted) {

        Message failed(int count, Instant retryAt) {
            return new Message(number, source, team, destination, body, count, retryAt, omitted);
        }

        Message replacing(Message dropped) {
            return new Message(
                    number, source, team, destination, body, failures, notBefore, omitted + dropped.omitted + 1);
        }

        /** Whether it is kept only as long as it is the newest. */
        boolean exhausted() {
            return failures >= ATTEMPTS_MAX;
        }
    }

    /** The sources whose next message is a team's, and the number of its stored messages. */
    private static final class Team {
        final Alarms<String> sendAt = new Alarms<>();
        int size;
    }

    private final String prefix;

    private final StateWriter writer;
    private final Map<String, NavigableMap<Long, Message>> queues = new HashMap<>();
    private final Map<String, Message> inFlight = new HashMap<>();
    private final BiConsumer<String, Optional<String>> results;
    private final Map<String, Team> teams = new TreeMap<>();
    private long nextNumber;
    private int size;

    /**
     * Creates an empty outbox.
     *
     * @param prefix the start of its records' keys and its requests' IDs
     * @param results receives the source and the error of each attempt, or empty after a delivery
     */
    public WebhookOutbox(String prefix, StateWriter writer, BiConsumer<String, Optional<String>> results) {
        this.prefix = prefix;
        this.results = results;
        this.writer = writer;
    }

    /** Stores a message. One that has its own destination is sent even if its source no longer exists. */
    public void add(String source, Role role, Optional<Destination> destination, String body, Instant now) {
        var team = SharedLimit.team(role);
        boolean admitted = STORED.admits(size, 1, () -> team(team).size);
        store(new Message(nextNumber, source, team, destination, body, 0, now, 0));
        var queue = queue(source);
        boolean full = !admitted || queue.size() > OF_SOURCE_MAX;
        queue.headMap(queue.lastKey()).values().stream()
                .filter(older -> !inFlight.containsKey(key(older)))
                .findFirst()
                .filter(oldest -> full || oldest.exhausted())
                .ifPresent(this::omit);
    }

    /** Stores a message in place of the source's newest, and omits the others. Does nothing if all have been delivered. */
    void replace(String source, Destination destination, String body, Instant now) {
        var pending = List.copyOf(queue(source).values());
        if (!pending.isEmpty()) {
            long omitted = pending.stream().mapToLong(Message::omitted).sum() + pending.size() - 1;
            pending.forEach(this::remove);
            var team = SharedLimit.team(destination.grant().role());
            store(new Message(nextNumber, source, team, Optional.of(destination), body, 0, now, omitted));
        }
    }

    /** Sends the messages that are due to their own destination, or else to the current one of their source. */
    public void send(Turn turn, Function<String, Optional<Destination>> current) {
        for (var source = nextDue(turn.now()); source.isPresent(); source = nextDue(turn.now())) {
            var message = queue(source.get()).firstEntry().getValue();
            var wanted = current.apply(message.source());
            var destination = message.destination().or(() -> wanted);
            boolean expired = !destination.equals(wanted)
                    && message.failures() >= (size > MESSAGES_MAX ? ATTEMPTS_MAX : ORPHAN_ATTEMPTS_MAX);
            if (destination.isEmpty() || expired) {
                clear(source.get());
            } else {
                inFlight.put(key(message), message);
                var body = NotificationBody.withOmitted(message.body(), message.omitted());
                turn.io(SendHttp.postJson(key(message), destination.get().url(), body)
                        .asWebhook(destination.get().grant()));
                schedule(source.get());
            }
        }
    }

    public Optional<Instant> wakeAt() {
        return nextAlarms().flatMap(Alarms::first);
    }

    private Optional<String> nextDue(Instant now) {
        return nextAlarms().flatMap(alarms -> alarms.due(now));
    }

    /** Returns the alarms with the earliest message among the teams that may send another. */
    private Optional<Alarms<String>> nextAlarms() {
        return teams.entrySet().stream()
                .filter(team -> team.getValue().sendAt.first().isPresent() && hasRoom(team.getKey()))
                .map(team -> team.getValue().sendAt)
                .min(Comparator.comparing(alarms -> alarms.first().orElseThrow()));
    }

    /** Handles the result of a request, and returns whether the event was one. */
    public boolean take(Turn turn, IoEvent event) {
        if (event instanceof IoEvent.HttpResponded(var id, var response) && id.startsWith(prefix)) {
            int status = response.status();
            finish(
                    turn,
                    id,
                    status / 100 == 2 ? Optional.empty() : Optional.of("HTTP status " + status),
                    status >= 500 || status == 408 || status == 429);
            return true;
        }
        if (event instanceof IoEvent.HttpFailed(var id, var cause, var message) && id.startsWith(prefix)) {
            finish(
                    turn,
                    id,
                    Optional.of(message),
                    switch (cause) {
                        case CONNECTION, TIMEOUT, TOO_MANY -> true;
                        case NOT_ALLOWED, INVALID, TOO_LARGE -> false;
                    });
            return true;
        }
        return false;
    }

    private void finish(Turn turn, String id, Optional<String> error, boolean retry) {
        var message = inFlight.remove(id);
        if (message == null || !queue(message.source()).containsKey(message.number())) {
            return;
        }
        results.accept(message.source(), error);
        if (error.isEmpty()) {
            remove(message);
            return;
        }
        int failures = Math.max(message.failures() + 1, retry ? 0 : ATTEMPTS_MAX);
        var failed = message.failed(failures, turn.now().plus(RETRY.delay(failures)));
        if (failed.exhausted() && queue(message.source()).size() > 1) {
            omit(message);
        } else {
            store(failed);
        }
    }

    /** Drops a message that is not the newest, and counts it in the next one. */
    private void omit(Message message) {
        store(queue(message.source()).higherEntry(message.number()).getValue().replacing(message));
        remove(message);
    }

    public void clear(String source) {
        List.copyOf(queue(source).values()).forEach(this::remove);
        results.accept(source, Optional.empty());
    }

    /** Loads a stored message. */
    public void restore(JsonNode json) {
        var destination = json.optional("to")
                .map(to -> new Destination(
                        StoredJson.text(to, "url"),
                        new WebhookGrant(
                                new Role(StoredJson.text(to, "role")),
                                to.optional("secret").map(JsonNode::asText),
                                to.path("orAllowHttp").asBoolean())));
        keep(new Message(
                json.required("number").asLong(),
                StoredJson.text(json, "job"),
                destination
                        .map(to -> SharedLimit.team(to.grant().role()))
                        .orElse(json.path("team").asText("")),
                destination,
                StoredJson.text(json, "body"),
                StoredJson.number(json, "failures"),
                StoredJson.time(json, "notBefore"),
                json.path("omitted").asLong()));
    }

    private void store(Message message) {
        var json = StoredJson.begin(VERSION)
                .put("number", message.number())
                .put("job", message.source())
                .put("body", message.body())
                .put("failures", message.failures());
        StoredJson.time(json, "notBefore", message.notBefore());
        if (message.omitted() > 0) {
            json.put("omitted", message.omitted());
        }
        if (message.destination().isEmpty()) {
            json.put("team", message.team());
        }
        message.destination().ifPresent(destination -> {
            var grant = destination.grant();
            var to = json.putObject("to")
                    .put("url", destination.url())
                    .put("role", grant.role().value())
                    .put("orAllowHttp", grant.orAllowHttp());
            grant.urlSecret().ifPresent(name -> to.put("secret", name));
        });
        writer.put(key(message), json);
        keep(message);
    }

    private void keep(Message message) {
        // Stored messages are loaded in any order, so this one may displace another team's as the first.
        Optional.ofNullable(queue(message.source()).firstEntry())
                .ifPresent(first -> team(first.getValue().team()).sendAt.set(message.source(), Optional.empty()));
        if (queues.computeIfAbsent(message.source(), source -> new TreeMap<>()).put(message.number(), message)
                == null) {
            size++;
            team(message.team()).size++;
        }
        nextNumber = Math.max(nextNumber, message.number() + 1);
        schedule(message.source());
    }

    private void remove(Message message) {
        var queue = queue(message.source());
        queue.remove(message.number());
        if (queue.isEmpty()) {
            queues.remove(message.source());
        }
        size--;
        var team = team(message.team());
        team.sendAt.set(message.source(), Optional.empty());
        if (--team.size == 0) {
            teams.remove(message.team());
        }
        writer.delete(key(message));
        schedule(message.source());
    }

    private void schedule(String source) {
        Optional.ofNullable(queue(source).firstEntry())
                .map(Map.Entry::getValue)
                .ifPresent(first -> team(first.team())
                        .sendAt
                        .set(source, Optional.of(first.notBefore()).filter(at -> !inFlight.containsKey(key(first)))));
    }

    private Team team(String name) {
        return teams.computeIfAbsent(name, absent -> new Team());
    }

    private NavigableMap<Long, Message> queue(String source) {
        return queues.getOrDefault(source, Collections.emptyNavigableMap());
    }

    private String key(Message message) {
        return prefix + message.number();
    }

    private boolean hasRoom(String team) {
        return SENDING.admits(
                inFlight.size(),
                1,
                () -> inFlight.values().stream()
                        .filter(message -> message.team().equals(team))
                        .count());
    }
}

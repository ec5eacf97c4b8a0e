package io.moorage.service.events;

import io.moorage.api.Role;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.tenancy.Requester;
import io.moorage.framework.model.Timestamps;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.stream.EventSubscribers;
import io.moorage.workload.stream.ServerSentEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The clients of {@code GET /v2/events}. */
final class EventStreams {
    /** An extension, sent only in response to a {@code Last-Event-ID} after which events were lost. */
    private static final String GAP = "event_stream_gap";

    private final EventLog log;
    private final String idPrefix;
    private final EventSubscribers subscribers = new EventSubscribers();
    private final Map<RequestId, Client> clients = new HashMap<>();

    private record Client(Requester caller, String address, Set<String> types, boolean light) {
        boolean wants(MarathonEvent event) {
            return (types.isEmpty() || types.contains(event.type())) && event.visibleTo(caller);
        }
    }

    /** Creates the streams. The random bits distinguish its event IDs from those of other leaders. */
    EventStreams(EventLog log, long entropy) {
        this.log = log;
        idPrefix = Long.toHexString(entropy) + "-";
    }

    void open(Turn turn, SchedulerEvent.Requested requested) {
        var request = requested.request();
        var call = Call.of(request);
        var client = new Client(
                request.caller(),
                EventBus.clientAddress(request),
                Set.copyOf(call.parameters("event_type")),
                call.parameters("plan-format").contains("light"));
        clients.put(requested.requestId(), client);
        var lastId = request.headers().getOrDefault("last-event-id", "");
        subscribers.subscribe(
                turn, requested, event -> true, lastId.isEmpty() ? List.of() : backlog(turn, client, lastId));
        log.add("event_stream_attached", client.caller().roles()).put("remoteAddress", client.address());
    }

    void closed(IoEvent.StreamClosed closed) {
        subscribers.on(closed);
        Optional.ofNullable(clients.remove(closed.requestId()))
                .ifPresent(client -> log.add(
                                "event_stream_detached", client.caller().roles())
                        .put("remoteAddress", client.address()));
    }

    void publish(Turn turn, MarathonEvent event) {
        if (clients.isEmpty()) {
            return;
        }
        boolean twoFormats = !event.data().equals(event.lightData());
        for (boolean light : twoFormats ? List.of(true, false) : List.of(false)) {
            subscribers.publish(turn, frame(event, light), id -> {
                var client = clients.get(id);
                return client != null && client.wants(event) && (!twoFormats || client.light() == light);
            });
        }
    }

    int count() {
        return subscribers.count();
    }

    private List<ServerSentEvent> backlog(Turn turn, Client client, String lastId) {
        long last = lastId.matches(idPrefix + "\\d{1,18}") ? Long.parseLong(lastId.substring(idPrefix.length())) : -1;
        var frames = new ArrayList<ServerSentEvent>();
        if (!log.retainsAllAfter(last)) {
            var json = JsonText.object().put("eventType", GAP).put("timestamp", Timestamps.print(turn.now()));
            frames.add(new ServerSentEvent(firstOf(client.caller().roles()), GAP, "", JsonText.print(json)));
        }
        log.after(last).stream().filter(client::wants).forEach(event -> frames.add(frame(event, client.light())));
        return frames;
    }

    private ServerSentEvent frame(MarathonEvent event, boolean light) {
        return new ServerSentEvent(
                firstOf(event.roles()),
                event.type(),
                idPrefix + event.number(),
                light ? event.lightData() : event.data());
    }

    private static Role firstOf(List<Role> roles) {
        return roles.isEmpty() ? Role.DEFAULT : roles.getFirst();
    }
}

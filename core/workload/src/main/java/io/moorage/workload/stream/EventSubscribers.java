package io.moorage.workload.stream;

import io.moorage.api.Experimental;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The clients of a scheduler's event stream. Each receives the events that it may see and has asked for. */
@Experimental(since = "0.2")
public final class EventSubscribers {
    private static final Map<String, String> HEADERS =
            Map.of("Content-Type", "text/event-stream", "Cache-Control", "no-cache");

    private final Map<RequestId, Predicate<ServerSentEvent>> filters = new LinkedHashMap<>();

    /** Opens a stream of all events from now on. */
    public void subscribe(Turn turn, SchedulerEvent.Requested requested) {
        subscribe(turn, requested, event -> true, List.of());
    }

    /**
     * Opens a stream of the wanted events.
     *
     * @param backlog the events to send first, such as those after {@code Last-Event-ID}
     */
    public void subscribe(
            Turn turn,
            SchedulerEvent.Requested requested,
            Predicate<ServerSentEvent> wanted,
            List<ServerSentEvent> backlog) {
        var id = requested.requestId();
        var filter = wanted;
        filters.put(id, filter);
        turn.io(new IoCall.OpenStream(id, HEADERS));
        backlog.stream().filter(filter).forEach(event -> turn.io(new IoCall.WriteStream(List.of(id), event.encode())));
    }

    public void publish(Turn turn, ServerSentEvent event) {
        var receivers = filters.entrySet().stream()
                .filter(entry -> entry.getValue().test(event))
                .map(Map.Entry::getKey)
                .toList();
        if (!receivers.isEmpty()) {
            turn.io(new IoCall.WriteStream(receivers, event.encode()));
        }
    }

    /** Removes the subscriber of a closed stream. Pass every {@link IoEvent} to this method. */
    public void on(IoEvent event) {
        if (event instanceof IoEvent.StreamClosed closed) {
            filters.remove(closed.requestId());
        }
    }

    public int count() {
        return filters.size();
    }
}

package io.moorage.workload.stream;

import io.moorage.api.Blob;
import io.moorage.api.Experimental;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.workload.Turn;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The clients of a scheduler's event stream. Each receives the events that it may see and has asked for. */
@Experimental
public final class EventSubscribers {
    private static final Map<String, String> HEADERS =
            Map.of("Content-Type", "text/event-stream", "Cache-Control", "no-cache");

    private static final int TURN_WRITES_MAX = 4_000;

    private final Map<RequestId, Predicate<ServerSentEvent>> filters = new LinkedHashMap<>();
    private @Nullable Turn lastTurn;
    private long turnBytes;
    private int turnWrites;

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
        var caller = requested.request().caller();
        var filter = wanted.and(event -> caller.owns(event.role()));
        filters.put(id, filter);
        turn.io(new IoCall.OpenStream(id, HEADERS));
        backlog.stream().filter(filter).forEach(event -> write(turn, List.of(id), event));
    }

    public void publish(Turn turn, ServerSentEvent event) {
        publish(turn, event, subscriber -> true);
    }

    /** Publishes an event to only some of the subscribers that may see it and have asked for it. */
    public void publish(Turn turn, ServerSentEvent event, Predicate<RequestId> audience) {
        var receivers = filters.entrySet().stream()
                .filter(entry ->
                        audience.test(entry.getKey()) && entry.getValue().test(event))
                .map(Map.Entry::getKey)
                .toList();
        if (!receivers.isEmpty()) {
            write(turn, receivers, event);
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

    /** Closes the streams when a turn has too many events, because the master would reject its whole batch. */
    private void write(Turn turn, List<RequestId> receivers, ServerSentEvent event) {
        if (!turn.equals(lastTurn)) {
            lastTurn = turn;
            turnBytes = 0;
            turnWrites = 0;
        }
        var data = event.encode();
        for (int from = 0; from < data.length; from += IoCall.BODY_BYTES_MAX) {
            var call = new IoCall.WriteStream(
                    receivers,
                    Blob.of(Arrays.copyOfRange(data, from, Math.min(data.length, from + IoCall.BODY_BYTES_MAX))));
            turnBytes += call.bytes();
            if (++turnWrites > TURN_WRITES_MAX || turnBytes > IoCall.OpenStream.BUFFER_BYTES_MAX) {
                receivers.stream().filter(filters::containsKey).forEach(id -> turn.io(new IoCall.CloseStream(id)));
                receivers.forEach(filters::remove);
                return;
            }
            turn.io(call);
        }
    }
}

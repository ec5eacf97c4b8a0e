package io.moorage.service.events;

import io.moorage.api.FrameworkId;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Metric;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The scheduler's entry to events and metrics. Call one {@code take} method at the start of a turn, and {@link #flush} at its end. */
public final class EventBus {
    /** The key of the only record that the bus stores. */
    public static final String STATE_KEY = EventCallbacks.KEY;

    private static final String EVENTS_TIMER = "events";
    private static final String METRICS_TIMER = "metrics";
    private static final Duration METRICS_DELAY = Duration.ofSeconds(1);

    private final ServiceEngine engine;
    private final EventLog log = new EventLog();
    private final ServiceMetrics metrics = new ServiceMetrics();
    private final EventStreams streams;
    private final EventCallbacks callbacks;
    private final ChangeEvents changes;
    private final String master;
    private final Function<Instant, List<Metric>> furtherMetrics;
    private boolean metricsChanged;
    private boolean registered;
    private boolean metricsDue;

    /** @param furtherMetrics returns the series of other components at a time */
    public EventBus(ServiceEngine engine, Start start, Function<Instant, List<Metric>> furtherMetrics) {
        this.furtherMetrics = furtherMetrics;
        this.engine = engine;
        streams = new EventStreams(log, start.entropy());
        callbacks = new EventCallbacks(log, start.state());
        changes = new ChangeEvents(engine.state(), log);
        master = start.config().getOrDefault("leader", "");
        registered = !start.state().isEmpty();
        log.at(start.now());
        engine.state().listen(changes);
    }

    /** Observes an event, and returns whether it was meant only for the bus. */
    public boolean take(Turn turn, SchedulerEvent event) {
        log.at(turn.now());
        changes.causedBy(event);
        switch (event) {
            case SchedulerEvent.Requested requested -> {
                return route(turn, requested);
            }
            case SchedulerEvent.TimerFired(var name) -> {
                if (name.equals(METRICS_TIMER)) {
                    metricsDue = false;
                    metricsChanged = false;
                    var all = new ArrayList<>(metrics.collect(engine, streams.count()));
                    all.addAll(furtherMetrics.apply(turn.now()));
                    turn.io(new IoCall.PublishMetrics(all));
                }
                return name.equals(METRICS_TIMER) || name.equals(EVENTS_TIMER);
            }
            case SchedulerEvent.Subscribed subscribed -> subscribed(subscribed.frameworkId());
            case SchedulerEvent.Error error -> log.add("scheduler_disconnected_event", List.of());
            default -> {}
        }
        return false;
    }

    public void take(Turn turn, IoEvent event) {
        log.at(turn.now());
        switch (event) {
            case IoEvent.StreamClosed closed -> streams.closed(closed);
            case IoEvent.HttpResponded responded -> callbacks.responded(responded.id());
            case IoEvent.ProviderResponded responded -> {}
            case IoEvent.ProviderFailed failed -> {}
            case IoEvent.UsageRead read -> {}
            case IoEvent.Withdrawn withdrawn -> {}
            case IoEvent.HttpFailed failed -> callbacks.failed(failed);
        }
    }

    /** Publishes the turn's events. The master writes them after it has committed the turn. */
    public void flush(Turn turn) {
        changes.endTurn();
        long before = log.published();
        boolean more = log.publish(event -> {
            metrics.count(event);
            streams.publish(turn, event);
        });
        callbacks.send(turn);
        if (more) {
            turn.call(new SchedulerCall.SetTimer(EVENTS_TIMER, turn.now()));
        }
        if ((log.published() > before || metricsChanged) && !metricsDue) {
            metricsDue = true;
            turn.call(new SchedulerCall.SetTimer(METRICS_TIMER, turn.now().plus(METRICS_DELAY)));
        }
    }

    /** Publishes the metrics soon, although there has been no event. */
    public void metricsChanged() {
        metricsChanged = true;
    }

    static String clientAddress(Request request) {
        return request.headers().getOrDefault(Request.CLIENT_ADDRESS_HEADER, "");
    }

    private void subscribed(FrameworkId id) {
        var json = log.add(registered ? "scheduler_reregistered_event" : "scheduler_registered_event", List.of())
                .put("master", master);
        if (!registered) {
            json.put("frameworkId", id.value());
        }
        registered = true;
    }

    private boolean route(Turn turn, SchedulerEvent.Requested requested) {
        var call = Call.of(requested.request());
        if (call.segments().equals(List.of("v2", "eventSubscriptions"))) {
            turn.call(new SchedulerCall.Respond(requested.requestId(), callbacks.handle(turn, call)));
        } else if (!call.segments().equals(List.of("v2", "events"))) {
            return false;
        } else if (call.method().equals("GET")) {
            streams.open(turn, requested);
        } else {
            turn.call(new SchedulerCall.Respond(requested.requestId(), Answer.message(405, "Use GET.")));
        }
        return true;
    }
}

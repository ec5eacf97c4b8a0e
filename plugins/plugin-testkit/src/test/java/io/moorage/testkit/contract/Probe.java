package io.moorage.testkit.contract;

import io.moorage.api.Blob;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkCapability;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Offer;
import io.moorage.api.OperationStatus;
import io.moorage.api.Role;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerCall.Acknowledge;
import io.moorage.api.scheduler.SchedulerCall.Decline;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A scheduler that records its events and makes the calls that a test gives it. */
final class Probe implements SchedulerFactory {
    static final Role ROLE = new Role("eng");
    static final String PATH = "/probe";

    /** The events since the test last read them, without offers and requests. */
    final List<String> events = new ArrayList<>();

    final List<Offer> offers = new ArrayList<>();
    final List<TaskStatus> statuses = new ArrayList<>();
    final List<OperationStatus> operations = new ArrayList<>();
    /** The calls with which it responds to the next request. */
    final List<SchedulerCall> next = new ArrayList<>();

    Set<FrameworkCapability> capabilities = Set.of(FrameworkCapability.PARTITION_AWARE);
    SortedMap<String, Blob> startState = new TreeMap<>();
    Instant now = Instant.EPOCH;
    boolean acknowledges = true;
    boolean holdsOffers;

    FrameworkInfo info() {
        return new FrameworkInfo("probe", "", List.of(ROLE), Duration.ofDays(7), capabilities, "", "");
    }

    @Override
    public SchedulerDescription describe() {
        return new SchedulerDescription(info(), List.of(PATH));
    }

    @Override
    public Scheduler create(Start start) {
        startState = new TreeMap<>(start.state());
        return delivery -> {
            now = delivery.now();
            return new Batch(on(delivery.event()));
        };
    }

    static Acknowledge acknowledgement(TaskStatus status) {
        return new Acknowledge(
                status.taskId(), status.agentId().orElseThrow(), status.uuid().orElseThrow());
    }

    private List<SchedulerCall> on(SchedulerEvent event) {
        var calls = new ArrayList<SchedulerCall>();
        switch (event) {
            case SchedulerEvent.Requested request -> {
                calls.addAll(next);
                next.clear();
                calls.add(new SchedulerCall.Respond(request.requestId(), new Response(200, Map.of(), Blob.EMPTY)));
            }
            case SchedulerEvent.Offers made -> {
                offers.addAll(made.offers());
                if (!holdsOffers) {
                    calls.add(new Decline(
                            made.offers().stream().map(Offer::id).toList(), new Filters(Duration.ofDays(1))));
                }
            }
            case SchedulerEvent.Update(var status) -> {
                statuses.add(status);
                var source =
                        status.uuid().isPresent() ? "" : " " + status.reason().orElseThrow();
                events.add(status.taskId().value() + " " + status.state() + source);
                if (acknowledges && status.uuid().isPresent()) {
                    calls.add(acknowledgement(status));
                }
            }
            case SchedulerEvent.UpdateOperationStatus(var status) -> {
                operations.add(status);
                events.add(status.operationId().value() + " " + status.state());
            }
            case SchedulerEvent.AgentRecovered recovered -> events.add("agent " + recovered.fate());
            case SchedulerEvent.TimerFired timer -> events.add("timer " + timer.name());
            default -> events.add(event.getClass().getSimpleName());
        }
        return calls;
    }
}

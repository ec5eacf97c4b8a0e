package io.moorage.replay.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.Filters;
import io.moorage.api.FrameworkId;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoDelivery;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.engine.command.Command;
import io.moorage.workload.offer.OfferRound;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The host of one real scheduler plugin in a replay. */
public final class ReplayScheduler {
    private static final int FILTER_PER_PASS = 10;

    private final ReplayCluster cluster;
    private final ReplayClock clock;
    private final PluginId id;
    private final Incarnation incarnation;
    private final Scheduler scheduler;
    private final Random entropy;
    private final Map<String, Instant> timers = new HashMap<>();
    private Optional<FrameworkId> frameworkId = Optional.empty();
    private Optional<ReplayProvider> provider = Optional.empty();

    ReplayScheduler(ReplayCluster cluster, SchedulerFactory factory, Incarnation incarnation) {
        this.cluster = cluster;
        this.incarnation = incarnation;
        clock = cluster.clock();
        entropy = new Random(incarnation.startNumber());
        var framework = factory.describe().framework();
        id = new PluginId(framework.name() + "-" + incarnation.startNumber());
        scheduler = factory.create(new Start(incarnation, new TreeMap<>(), clock.now(), entropy.nextLong(), Map.of()));
        cluster.send(new Command.SubscribePlugin(id, incarnation, framework));
    }

    /** Creates or changes a workload, even during a deployment. The {@code route} is such as {@code batch}. */
    public void submit(String route, ObjectNode body) {
        if (body.has("constraints")) {
            cluster.spare().constrain(body.path("id").asText());
        }
        var request = new Request(
                "PUT",
                SchedulerDescription.WORKLOADS_PATH + "/" + route,
                Map.of("force", List.of("true")),
                Map.of("content-type", "application/json"),
                Blob.utf8(body.toString()));
        Consumer<Response> onResponse = response -> {
            if (response.status() >= 300) {
                throw new ReplayException("A scheduler rejected %.500s: %.500s"
                        .formatted(body, response.body().toUtf8()));
            }
        };
        deliver(new SchedulerEvent.Requested(cluster.awaitResponse(onResponse), request));
    }

    void deliver(SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed subscribed) {
            frameworkId = Optional.of(subscribed.frameworkId());
        }
        clock.send(() -> submit(scheduler.on(new Delivery(clock.now(), entropy.nextLong(), event))));
    }

    /** Sets the provider that answers this scheduler's calls. */
    public void rentFrom(ReplayProvider machines) {
        provider = Optional.of(machines);
    }

    void perform(IoCall call) {
        if (call instanceof IoCall.CallProvider request) {
            clock.send(() -> {
                var event = new IoEvent.ProviderResponded(
                        request.id(),
                        provider.orElseThrow().answer(request.account().provider(), request.call()));
                submit(new IoDelivery(clock.now(), entropy.nextLong(), event).deliverTo(scheduler));
            });
        }
    }

    private void submit(Batch batch) {
        var calls = new ArrayList<SchedulerCall>();
        boolean stores = false;
        for (var call : batch.calls()) {
            switch (call) {
                // No update is lost here, and a reconciliation would repeat that of every running task each ten
                // minutes.
                case SchedulerCall.Reconcile reconcile -> {}
                // No scheduler restarts and reads its state. The batch still goes, because deadlines pass only at
                // events.
                case SchedulerCall.Put put -> stores = true;
                case SchedulerCall.Delete delete -> stores = true;
                case SchedulerCall.ReportDemand report -> {
                    cluster.spare().report(frameworkId.orElseThrow(), report);
                    calls.add(report);
                }
                default -> calls.add(withLongerFilter(call));
            }
        }
        if (stores || !calls.isEmpty()) {
            cluster.send(new Command.PluginBatch(id, incarnation, new Batch(calls)));
        }
    }

    /** While work waits, a scheduler declines every agent again each 5 s. Freed resources and new work pass a filter anyway. */
    private SchedulerCall withLongerFilter(SchedulerCall call) {
        var longer = new Filters(
                OfferRound.SOMEBODY_WAITS.refuse().plus(cluster.passTime().multipliedBy(FILTER_PER_PASS)));
        return switch (call) {
            case SchedulerCall.Decline decline
            when decline.filters().equals(OfferRound.SOMEBODY_WAITS) ->
                new SchedulerCall.Decline(decline.offerIds(), longer);
            case SchedulerCall.Accept accept
            when accept.filters().equals(OfferRound.SOMEBODY_WAITS) ->
                new SchedulerCall.Accept(accept.offerIds(), accept.operations(), longer);
            default -> call;
        };
    }

    void setTimer(String name, Instant at) {
        timers.put(name, at);
        if (at.isBefore(Instant.MAX)) {
            clock.at(ReplayClock.millisOf(at), () -> {
                if (timers.remove(name, at)) {
                    deliver(new SchedulerEvent.TimerFired(name));
                }
            });
        }
    }

    void cancelTimer(String name) {
        timers.remove(name);
    }
}

package io.moorage.master.plugins;

import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.OfferId;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engine.command.Command;
import io.moorage.master.plugins.runtime.HeldOffers;
import io.moorage.master.plugins.runtime.IncarnationClock;
import io.moorage.master.plugins.runtime.OpenRequests;
import io.moorage.master.plugins.runtime.PluginHostConfig;
import io.moorage.master.plugins.runtime.PluginTimers;
import io.moorage.master.plugins.runtime.PluginWork;
import io.moorage.master.plugins.runtime.RefusalPacing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a plugin that runs and the rest of the master say to each other: requests and timers one way, batches the other, as much as is
 * good for everybody else. Called by anyone.
 */
final class Conversation {
    private static final Logger LOG = LoggerFactory.getLogger(Conversation.class);
    /** Batches that the loop has not dealt with; who talks more than the others waits, and not they. */
    private static final int BATCHES_AHEAD_MAX = 4;

    /** Makes the plugin's thread call {@code StateLimitListener.trimHistory}. No scheduler receives it. */
    static final SchedulerEvent TRIM_HISTORY = new SchedulerEvent.TimerFired("moorage.trim-history");

    private final HostedPlugin plugin;
    private final PluginHost host;
    private final OpenRequests requests;
    private final IncarnationClock clock;
    private final PluginTimers timers;
    private final RefusalPacing pacing = new RefusalPacing();
    private final HeldOffers held;
    private final PluginIo io;
    private final Semaphore ahead = new Semaphore(BATCHES_AHEAD_MAX);

    Conversation(HostedPlugin plugin, PluginHost host) {
        this.plugin = plugin;
        this.host = host;
        this.io = new PluginIo(plugin, host);
        this.requests = new OpenRequests(host.watcher());
        this.held = new HeldOffers(PluginHostConfig.offersUnanswered(host.callbackTimeout()));
        this.clock = new IncarnationClock(host.clock());
        this.timers = new PluginTimers(host.timers(), clock, IncarnationStage.NOBODY);
    }

    /** Another incarnation speaks from here on. */
    void begin(Incarnation incarnation) {
        timers.restart(incarnation);
        synchronized (held) {
            held.clear();
        }
    }

    /** Nothing that is open will be answered any more. */
    void breakOff(String sentence) {
        requests.failAll(503, sentence);
        io.reset();
    }

    /** The same, and nobody waits for the answers. */
    void forgetRequests() {
        requests.clear();
        io.reset();
    }

    IncarnationClock clock() {
        return clock;
    }

    PluginIo io() {
        return io;
    }

    // ---- to the plugin

    /** False if it has too much to answer already. */
    boolean request(Incarnation incarnation, RequestId requestId, Request request) {
        if (!requests.add(requestId, request.caller())) {
            return false;
        }
        plugin.enqueue(incarnation, new SchedulerEvent.Requested(requestId, request));
        return true;
    }

    /** Responds with 507 and returns true if the request may add to a full state. */
    boolean rejectIfFull(SchedulerEvent.Requested requested, Predicate<Request> accepted) {
        var rejection = host.stateLimit()
                .rejection(requested.request(), host.stateBytes())
                .filter(message -> !accepted.test(requested.request()))
                .filter(message -> !host.stateReserve().admits(requested.request(), host.stateBytes()));
        rejection.ifPresent(message -> requests.fail(requested.requestId(), 507, message));
        return rejection.isPresent();
    }

    void forget(RequestId requestId) {
        requests.forget(requestId);
    }

    void setTimer(Incarnation incarnation, String name, Instant at) {
        if (!timers.set(
                incarnation, name, at, fired -> plugin.enqueue(incarnation, new SchedulerEvent.TimerFired(fired)))) {
            LOG.warn(
                    "Plugin '{}' has reached the limit of {} timers; '{}' was not set.",
                    plugin.id().value(),
                    PluginHostConfig.TIMERS_MAX,
                    name);
        }
    }

    void cancelTimer(Incarnation incarnation, String name) {
        timers.cancel(incarnation, name);
    }

    // ---- from the plugin

    /** It hears this event next. */
    void tells(SchedulerEvent event) {
        synchronized (held) {
            held.told(event, host.clock().instant());
        }
    }

    /** What is to be submitted now of what was said to one event; the rest follows later. */
    Batch paced(Incarnation incarnation, Batch batch) {
        synchronized (held) {
            held.said(batch);
        }
        RefusalPacing.Paced paced;
        synchronized (pacing) {
            paced = pacing.pace(batch, host.clock().instant());
        }
        if (!paced.postponed().calls().isEmpty()) {
            host.timers()
                    .schedule(
                            () -> insist(incarnation, paced.postponed()),
                            RefusalPacing.PAUSE.toMillis(),
                            TimeUnit.MILLISECONDS);
        }
        return paced.now();
    }

    private void insist(Incarnation incarnation, Batch batch) {
        if (plugin.runs(incarnation)) {
            host.loop().insist(incarnation.epoch(), new Command.PluginBatch(plugin.id(), incarnation, batch));
        }
    }

    /** On the plugin's thread, which waits while the loop is behind. */
    void decided(Incarnation incarnation, Batch batch) {
        try {
            ahead.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        if (plugin.runs(incarnation)) {
            host.submit(
                    incarnation.epoch(),
                    new Command.PluginBatch(plugin.id(), incarnation, requests.decided(batch)),
                    ahead::release);
        } else {
            ahead.release();
        }
    }

    /** It fell over an event, and will not answer that. */
    void unanswered(Incarnation incarnation, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Requested requested) {
            requests.fail(
                    requested.requestId(),
                    500,
                    "Plugin '%s' failed to handle this request."
                            .formatted(plugin.id().value()));
        } else if (event instanceof SchedulerEvent.Offers offers) {
            // Nobody else would have them until they time out.
            var ids = offers.offers().stream().map(Offer::id).toList();
            forget(ids);
            decided(incarnation, Batch.of(new SchedulerCall.Decline(ids, Filters.DEFAULT)));
        }
    }

    private void forget(List<OfferId> offers) {
        synchronized (held) {
            held.forget(offers);
        }
    }

    /** What it leaves unanswered, others may use; tells what was done about it. */
    Optional<String> refuseHeld(Incarnation incarnation) {
        Optional<HeldOffers.Refusal> overdue;
        synchronized (held) {
            overdue = held.takeOverdue(host.clock().instant());
        }
        overdue.ifPresent(refusal -> {
            insist(incarnation, Batch.of(new SchedulerCall.Decline(refusal.offers(), new Filters(refusal.time()))));
            refusal.offers().forEach(id -> plugin.enqueue(incarnation, new SchedulerEvent.Rescind(id)));
        });
        return overdue.map(refusal ->
                "The plugin left %d of its offers unanswered for %s. The master declined on its behalf and will filter those resources for %s. Accept or decline every offer."
                        .formatted(
                                refusal.offers().size(),
                                PluginHostConfig.offersUnanswered(host.callbackTimeout()),
                                refusal.time()));
    }

    /** What it will not decide about soon, others may use. */
    void giveBack(List<PluginWork.DeliverOffers> kept) {
        for (var blocked : kept) {
            var offers = blocked.ids();
            LOG.warn(
                    "Plugin '{}' has not returned from a callback within {}; releasing its offers ({}).",
                    plugin.id().value(),
                    PluginHostConfig.offersKept(host.callbackTimeout()),
                    offers.size());
            forget(offers);
            insist(blocked.incarnation(), Batch.of(new SchedulerCall.Decline(offers, Filters.DEFAULT)));
        }
    }
}

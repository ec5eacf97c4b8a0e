package io.moorage.master.plugins;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.moorage.api.Blob;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoDelivery;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.api.scheduler.StateLimitListener;
import io.moorage.engine.rule.BatchLimits;
import io.moorage.hosting.PluginFailure;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.master.plugins.runtime.CallbackGuard;
import io.moorage.master.plugins.runtime.GatheredBatch;
import io.moorage.master.plugins.runtime.PathPrefixes;
import io.moorage.master.plugins.runtime.PluginWork;
import io.moorage.master.plugins.status.AwaitedException;
import io.moorage.master.plugins.status.PluginSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The code of one plugin and its thread: opens the source once, makes schedulers from it, gives them one event after the other and
 * tells the {@link HostedPlugin} what came of it. Closed it lets go of the code as soon as that returns.
 */
final class PluginRunner {
    private static final Logger LOG = LoggerFactory.getLogger(PluginRunner.class);

    /** For so long what is said to events that wait is held back, so that it becomes one turn. */
    private static final Duration GATHER_MAX = Duration.ofMillis(2);

    private final PluginSource source;
    private final HostedPlugin owner;
    private final PluginHost host;
    private final Thread thread;
    private final PluginWork work;
    private final ActivitySampler sampler;
    private final PluginClock clock = new PluginClock();
    private final CallbackGuard guard = new CallbackGuard(clock::nanos);

    /** What the scheduler looks at; whoever takes it out answers for it. */
    private final AtomicReference<PluginWork.@Nullable Event> underWay = new AtomicReference<>();

    private volatile @Nullable SchedulerDescription description;
    private volatile String version;
    private volatile PluginSource.@Nullable Opened opened;
    private volatile boolean starting = true;
    private volatile boolean closed;

    // The thread's own.

    private @Nullable Scheduler scheduler;
    private final GatheredBatch gathered = new GatheredBatch();

    PluginRunner(PluginSource source, HostedPlugin owner, PluginHost host) {
        this.source = source;
        this.owner = owner;
        this.host = host;
        this.version = source.version();
        this.work = new PluginWork(host.callbackTimeout(), clock::nanos);
        this.thread = new Thread(this::run, "plugin-" + source.id().value());
        thread.setDaemon(true);
        this.sampler = new ActivitySampler(thread);
    }

    void start() {
        thread.start();
    }

    // ---- on the plugin's thread

    private void run() {
        sampler.attach();
        try {
            if (open()) {
                var item = work.take();
                while (!(item instanceof PluginWork.Quit)) {
                    item = switch (item) {
                        case PluginWork.Begin begin -> begin(begin);
                        case PluginWork.Event first -> deliverFrom(first);
                        case PluginWork.Quit quit -> quit;
                    };
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            release();
        }
    }

    private boolean open() {
        try {
            var found = guard.call(() -> source.open(reason -> owner.lost(this, reason)));
            opened = found;
            version = found.version();
            thread.setContextClassLoader(found.factory().getClass().getClassLoader());
            var told = Objects.requireNonNull(guard.call(() -> found.factory().describe()), "describe() returned null");
            var problem = PathPrefixes.problem(source.id(), told);
            if (problem.isPresent()) {
                throw new PluginRefusedException(problem.get());
            }
            description = told;
            return owner.opened(this, told);
        } catch (AwaitedException e) {
            owner.awaited(this, String.valueOf(e.getMessage()));
            return false;
        } catch (Throwable e) {
            var sentence = "Cannot load plugin '%s': %s".formatted(source.id().value(), PluginFailure.sentence(e));
            if (!closed) {
                LOG.warn("{}", sentence, PluginFailure.of(e));
            }
            owner.notOpened(this, sentence);
            return false;
        }
    }

    private PluginWork.Item begin(PluginWork.Begin begin) throws InterruptedException {
        create(begin);
        return work.take();
    }

    private void create(PluginWork.Begin begin) {
        var factory = Objects.requireNonNull(opened).factory();
        var incarnation = begin.incarnation();
        if (closed || !owner.wants(this, incarnation)) {
            return;
        }
        starting = true;
        boolean previousMasters = host.reportsPreviousMasters(source.id());
        try {
            var step = owner.conversation().clock().restart(incarnation);
            var start = new Start(
                            incarnation, new TreeMap<>(begin.entries()), now(), host.entropy(), host.settings(source))
                    .withClockStep(step);
            scheduler = Objects.requireNonNull(guard.call(() -> factory.create(start)), "create() returned null");
        } catch (Throwable e) {
            scheduler = null;
            var sentence = "Plugin '%s' could not create its scheduler: %s"
                    .formatted(source.id().value(), PluginFailure.sentence(e));
            LOG.warn("{}", sentence, PluginFailure.of(e));
            owner.notCreated(this, incarnation, sentence);
            return;
        }
        starting = false;
        owner.created(this, incarnation, Objects.requireNonNull(description), previousMasters);
    }

    /** Deals with the events that wait, for a while, and submits at once what is said to all of them; returns what comes next. */
    private PluginWork.Item deliverFrom(PluginWork.Event first) throws InterruptedException {
        long end = System.nanoTime() + GATHER_MAX.toNanos();
        PluginWork.Item next = first;
        while (next instanceof PluginWork.Event deliver && deliver.incarnation().equals(first.incarnation())) {
            deliver(deliver);
            next = System.nanoTime() < end ? work.poll() : null;
        }
        submit(first.incarnation());
        return next == null ? work.take() : next;
    }

    private void submit(Incarnation incarnation) {
        if (!gathered.isEmpty()) {
            owner.conversation().decided(incarnation, gathered.take());
        }
    }

    private void deliver(PluginWork.Event deliver) {
        var target = scheduler;
        if (target == null || !owner.runs(deliver.incarnation())) {
            return;
        }
        switch (deliver) {
            case PluginWork.DeliverIo io ->
                invoke(io, io.event(), () -> new IoDelivery(now(), host.entropy(), io.event()).deliverTo(target));
            case PluginWork.Deliver other -> deliverEvent(other, target);
        }
    }

    private void deliverEvent(PluginWork.Deliver deliver, Scheduler target) {
        SchedulerEvent event = deliver.event();
        if (event.equals(Conversation.TRIM_HISTORY)) {
            trimHistory(deliver, target);
            return;
        }
        if (event instanceof SchedulerEvent.Requested requested
                && !requested.request().method().equals("GET")) {
            trimHistory(deliver, target);
            if (owner.conversation().rejectIfFull(requested, request -> acceptsWhenFull(target, request))) {
                return;
            }
        }
        owner.conversation().tells(event);
        if (!invoke(deliver, event, () -> target.on(new Delivery(now(), host.entropy(), event)))) {
            owner.conversation().unanswered(deliver.incarnation(), event);
        }
    }

    private void trimHistory(PluginWork.Event cause, Scheduler target) {
        if (target instanceof StateLimitListener listener && host.stateLimit().underPressure(host.stateBytes())) {
            boolean urgent = host.stateLimit().nearlyFull(host.stateBytes());
            invoke(cause, Conversation.TRIM_HISTORY, () -> listener.trimHistory(now(), host.entropy(), urgent));
        }
    }

    private boolean acceptsWhenFull(Scheduler target, Request request) {
        try {
            return target instanceof StateLimitListener listener
                    && guard.call(() -> listener.acceptsWhenFull(request, now()));
        } catch (Throwable e) {
            LOG.warn(
                    "Plugin '{}' failed to check a request against the state limit.",
                    source.id().value(),
                    PluginFailure.of(e));
            return false;
        }
    }

    /** Runs a callback and gathers its calls. Returns false if it failed. */
    private boolean invoke(PluginWork.Event deliver, Object event, Supplier<Batch> callback) {
        Batch batch;
        underWay.set(deliver);
        try {
            batch = Objects.requireNonNull(guard.call(callback::get), "on() returned null");
            var problem = problem(batch);
            if (problem.isPresent()) {
                throw new PluginRefusedException(problem.get());
            }
        } catch (Throwable e) {
            LOG.warn(
                    "Plugin '{}' failed to handle '{}'; the event will not be redelivered.",
                    source.id().value(),
                    event.getClass().getSimpleName(),
                    PluginFailure.of(e));
            submit(deliver.incarnation());
            owner.failed(this, event.getClass().getSimpleName(), PluginFailure.sentence(e));
            return false;
        } finally {
            underWay.set(null);
        }
        countFailedRequests(batch);
        var paced = owner.conversation().paced(deliver.incarnation(), batch);
        if (!gathered.hasRoom(paced)) {
            submit(deliver.incarnation());
        }
        gathered.add(paced);
        return true;
    }

    /** A scheduler that catches an exception in a request responds with status 500. */
    private void countFailedRequests(Batch batch) {
        for (var call : batch.calls()) {
            if (call instanceof SchedulerCall.Respond respond
                    && respond.response().status() == 500) {
                owner.failed(this, "Requested", "it responded with status 500. Its log has the cause.");
            }
        }
    }

    private Instant now() {
        return owner.conversation().clock().instant();
    }

    private Optional<String> problem(Batch batch) {
        var problem = BatchLimits.problem(batch);
        // The bundled frameworks bound what they store for accepted work.
        return problem.isPresent() || source.bundled()
                ? problem
                : host.stateLimit().rejection(batch, host.led().entries(source.id()), host.stateBytes());
    }

    private void release() {
        Thread.interrupted(); // closing has done its work
        scheduler = null;
        var last = opened;
        opened = null;
        thread.setContextClassLoader(null);
        if (last != null) {
            try {
                last.release().close();
            } catch (Throwable e) {
                LOG.warn("Cannot unload plugin '{}'.", source.id().value(), PluginFailure.of(e));
            }
            // Jackson is shared, and remembers the types that it has seen.
            TypeFactory.defaultInstance().clearCache();
        }
    }

    // ---- from anyone

    void begin(Incarnation incarnation, Map<String, Blob> entries) {
        work.begin(incarnation, entries);
    }

    /** Warms the plugin's code up on a thread of its own, so that a slow plugin cannot delay a failover. */
    void warmUp() {
        var loaded = opened;
        if (loaded != null) {
            var start = new Start(
                    IncarnationStage.NOBODY,
                    new TreeMap<>(),
                    host.clock().read().wall(),
                    host.entropy(),
                    host.settings(source));
            var warming = Thread.ofPlatform()
                    .daemon()
                    .name("warm-up-" + source.id().value())
                    .uncaughtExceptionHandler((failed, e) -> LOG.warn(
                            "Plugin '{}' failed to warm up.", source.id().value(), PluginFailure.of(e)))
                    .unstarted(() -> loaded.factory().warmUp(start));
            warming.setContextClassLoader(thread.getContextClassLoader());
            warming.start();
        }
    }

    /** False if it does not keep up. */
    boolean enqueue(PluginWork.Event event) {
        return work.deliver(event);
    }

    /** The offers, of which each is told once, that nobody decides about because a call has lasted longer than that. */
    List<PluginWork.DeliverOffers> takeOffersBlockedFor(Duration time) {
        if (!guard.lasts(time)) {
            return List.of();
        }
        var blocked = work.takeOffers();
        if (underWay.get() instanceof PluginWork.DeliverOffers offers
                && !offers.held()
                && underWay.compareAndSet(offers, null)) {
            blocked.add(offers);
        }
        return blocked;
    }

    void forgetEvents() {
        work.forgetEvents();
    }

    PluginSource source() {
        return source;
    }

    String version() {
        return version;
    }

    /** What it told when it was opened; null until then. */
    @Nullable
    SchedulerDescription description() {
        return description;
    }

    int waiting() {
        return work.size();
    }

    /** Whether its code has not returned in time, and has not returned since. */
    boolean late() {
        return guard.late();
    }

    /** Advances the clock of the plugin's deadlines, unless the plugin is idle. Called by the watchdog only. */
    void advanceClock() {
        if (guard.lasts(Duration.ZERO) || work.size() > 0) {
            var child = source.childPid();
            clock.advance(
                    sampler.sample(child, starting),
                    host.led().entries(source.id()).bytes(),
                    child.isPresent() && !starting);
        }
    }

    /** True once for each call that takes longer; its stack is logged. */
    boolean becameLate(Duration timeout) {
        if (!guard.becameLate(timeout)) {
            return false;
        }
        LOG.warn(
                "Plugin '{}' is stuck in a callback:{}",
                source.id().value(),
                source instanceof ChildSource ? " its own log has the stack." : guard.stack());
        return true;
    }

    /** Code that does not return keeps its thread and classes until it does. */
    void close() {
        closed = true;
        work.quit();
        thread.interrupt();
    }
}

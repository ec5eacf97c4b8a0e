package io.moorage.simulation;

import io.moorage.api.Blob;
import io.moorage.api.PluginId;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusUuid;
import io.moorage.api.TaskStatus;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.Incarnation;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoDelivery;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.RequestId;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.codec.CodecException;
import io.moorage.codec.RecordCodec;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.PluginState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Hosts one incarnation of a scheduler: one event at a time, and some of all messages through their bytes. */
public final class SimPlugin {
    private static final RecordCodec<Delivery> DELIVERIES = RecordCodec.cbor(Delivery.class);
    private static final RecordCodec<Batch> BATCHES = RecordCodec.cbor(Batch.class);

    private final SimWorld world;
    private final SimMaster master;
    private final PluginId id;
    private final SchedulerFactory factory;
    private final Incarnation incarnation;
    private final Map<String, Long> timers = new HashMap<>();
    private final Map<RequestId, Consumer<Response>> requests = new HashMap<>();
    private Scheduler scheduler = delivery -> Batch.NOTHING;
    private Instant busyUntil = Instant.MIN;
    /** Of what offers do not overtake. */
    private Instant orderedUntil = Instant.MIN;

    private boolean running = true;
    private Optional<Duration> lateBy = Optional.empty();
    private long nextTimer;
    private long nextRequest;

    SimPlugin(SimWorld world, SimMaster master, PluginId id, SchedulerFactory factory, Incarnation incarnation) {
        this.world = world;
        this.master = master;
        this.id = id;
        this.factory = factory;
        this.incarnation = incarnation;
    }

    Incarnation incarnation() {
        return incarnation;
    }

    void start(PluginState state) {
        scheduler = factory.create(new Start(
                        incarnation,
                        new TreeMap<>(state.entries()),
                        world.wallClock(),
                        world.bits(),
                        Map.of(IoCall.AwaitWithdrawal.CONFIG_KEY, "true"))
                .withClockStep(master.takeClockStep(id)));
        master.submit(
                new Command.SubscribePlugin(id, incarnation, factory.describe().framework()));
    }

    void stop() {
        running = false;
        if (lateBy.isEmpty() && factory instanceof SimIo io) {
            io.reset();
        }
    }

    void perform(IoCall call, SimAgentLinks links) {
        if (call instanceof IoCall.AwaitWithdrawal await) {
            links.await(await, event -> world.after(Duration.ofMillis(1), () -> handleIo(event)));
            return;
        }
        if (call instanceof IoCall.OpenStream open) {
            answered(open.requestId(), new Response(200, open.headers(), Blob.EMPTY));
        }
        if (running && factory instanceof SimIo io) {
            io.perform(call, world.now(), event -> world.after(Duration.ofMillis(1), () -> handleIo(event)));
            if (call instanceof IoCall.SendHttp send) {
                world.after(send.timeout(), () -> io.expire(world.now()));
            }
        }
    }

    private void handleIo(IoEvent event) {
        if (running) {
            send(new IoDelivery(world.wallClock(), world.bits(), event).deliverTo(scheduler));
        }
    }

    /** Its process goes on with what had reached it, and what it answers reaches the master late, and twice. */
    void loseLink(Duration late) {
        lateBy = Optional.of(late);
        timers.clear();
        world.after(late, this::stop);
    }

    /** Asks over HTTP; the answer comes at most once. */
    void request(Request request, Consumer<Response> onResponse) {
        var requestId = new RequestId(incarnation.startNumber() * 1_000_000 + ++nextRequest);
        requests.put(requestId, onResponse);
        deliver(new SchedulerEvent.Requested(requestId, request));
    }

    void answered(RequestId requestId, Response response) {
        var waiting = requests.remove(requestId);
        if (waiting != null) {
            waiting.accept(response);
        }
    }

    void setTimer(String name, Instant at) {
        long number = ++nextTimer;
        timers.put(name, number);
        world.atWallClock(at, () -> {
            if (running && Long.valueOf(number).equals(timers.get(name))) {
                timers.remove(name);
                deliver(new SchedulerEvent.TimerFired(name));
            }
        });
    }

    void cancelTimer(String name) {
        timers.remove(name);
    }

    void deliver(SchedulerEvent event) {
        var arrival = world.now().plus(world.skewed(Duration.ofNanos(20_000), Duration.ofMillis(3)));
        var at = later(arrival, event instanceof SchedulerEvent.Offers ? orderedUntil : busyUntil);
        busyUntil = later(busyUntil, at);
        if (!(event instanceof SchedulerEvent.Update)) {
            orderedUntil = at;
        }
        world.at(at, () -> handle(event));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isBefore(other) ? other : one;
    }

    private void handle(SchedulerEvent event) {
        if (!running) {
            return;
        }
        if (event instanceof SchedulerEvent.Update update) {
            check(update.status());
        }
        try {
            boolean closely = world.reachClosely("delivery " + event.getClass().getSimpleName());
            var delivery = new Delivery(world.wallClock(), world.bits(), event);
            var batch = scheduler.on(closely ? DELIVERIES.decode(DELIVERIES.encode(delivery)) : delivery);
            for (var call : batch.calls()) {
                closely |= world.reachClosely("said " + call.getClass().getSimpleName());
            }
            if (!batch.calls().isEmpty()) {
                send(closely ? BATCHES.decode(BATCHES.encode(batch)) : batch);
            }
        } catch (CodecException e) {
            throw world.broken("A message of the scheduler SPI failed an encoding round trip: " + e.getMessage());
        }
    }

    private void send(Batch batch) {
        if (lateBy.isEmpty()) {
            master.batch(id, incarnation, batch);
            return;
        }
        world.reach("fault batch of a lost host");
        for (int time = 1; time <= 2; time++) {
            world.after(lateBy.get().multipliedBy(time), () -> master.batch(id, incarnation, batch));
        }
    }

    private void check(TaskStatus status) {
        world.trace("%s: task %s is %s (%s)", id.value(), status.taskId().value(), status.state(), status.message());
        world.reach("status " + status.state());
        status.reason().ifPresent(reason -> world.reach("reason " + reason));
        if (status.reason().filter(StatusReason.RECONCILIATION::equals).isEmpty()) {
            var uuid = status.uuid().map(StatusUuid::value);
            master.ends().brokenBy(status.taskId(), status.state(), uuid).ifPresent(sentence -> {
                throw world.broken(sentence);
            });
        }
    }
}

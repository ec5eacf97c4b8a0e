package io.moorage.master.plugins;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Delivery;
import io.moorage.api.scheduler.IoDelivery;
import io.moorage.api.scheduler.IoListener;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.scheduler.StateLimitListener;
import io.moorage.hosting.RemoteFailureException;
import io.moorage.hosting.link.FromHost;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.hosting.link.ToHost;
import io.moorage.master.plugins.status.PluginSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A scheduler in another process, as one of this: each call is asked over the link and waited for on the plugin's thread. */
final class RemoteFactory implements SchedulerFactory {
    private final SchedulerDescription description;
    private final HostSession session;
    private long calls;

    RemoteFactory(SchedulerDescription description, HostSession session) {
        this.description = description;
        this.session = session;
    }

    /** Returns the plugin of a connected process. */
    static PluginSource.Opened opened(
            HostPlace place, HostSession session, Consumer<String> lost, AutoCloseable release) {
        var hello = Objects.requireNonNull(place.hello());
        var released = new AtomicBoolean();
        session.whenEnded(why -> {
            if (!released.get()) {
                lost.accept(why);
            }
        });
        return new PluginSource.Opened(hello.version(), new RemoteFactory(hello.description(), session), () -> {
            released.set(true);
            session.close("The master is no longer hosting the plugin. Run 'moor plugin list' for the reason.");
            release.close();
        });
    }

    @Override
    public SchedulerDescription describe() {
        return description;
    }

    @Override
    public Scheduler create(Start start) {
        var page = new TreeMap<String, Blob>();
        int bytes = 0;
        for (var entry : start.state().entrySet()) {
            page.put(entry.getKey(), entry.getValue());
            bytes += entry.getKey().length() + entry.getValue().length();
            if (bytes >= HostProtocol.PAGE_BYTES) {
                session.tell(new ToHost.State(page));
                page = new TreeMap<>();
                bytes = 0;
            }
        }
        var last = new Start(start.incarnation(), page, start.now(), start.entropy(), start.config());
        long call = ++calls;
        return switch (session.ask(new ToHost.Create(call, last))) {
            case FromHost.Created created
            when created.call() == call ->
                new RemoteScheduler(created.listensToStateLimit().orElse(false));
            case FromHost.Failed failed when failed.call() == call -> throw failure(failed);
            case FromHost other -> throw unexpected(other);
        };
    }

    /** Has every interface that a scheduler can have, so the master calls it exactly as it calls a scheduler in its own process. */
    final class RemoteScheduler implements IoListener, StateLimitListener {
        private final boolean listensToStateLimit;

        private RemoteScheduler(boolean listensToStateLimit) {
            this.listensToStateLimit = listensToStateLimit;
        }

        @Override
        public Batch on(Delivery delivery) {
            return deliver(delivery);
        }

        @Override
        public Batch onIo(IoDelivery delivery) {
            long call = ++calls;
            return batch(call, session.ask(new ToHost.DeliverIo(call, delivery)));
        }

        @Override
        public Batch trimHistory(Instant now, long entropy, boolean urgent) {
            if (!listensToStateLimit) {
                return Batch.NOTHING;
            }
            long call = ++calls;
            return batch(call, session.ask(new ToHost.TrimHistory(call, now, entropy, urgent)));
        }

        @Override
        public boolean acceptsWhenFull(Request request, Instant now) {
            if (!listensToStateLimit) {
                return false;
            }
            long call = ++calls;
            return switch (session.ask(new ToHost.AcceptsWhenFull(call, request, now))) {
                case FromHost.Decided decided when decided.call() == call -> decided.accepts();
                case FromHost.Failed failed when failed.call() == call -> throw failure(failed);
                case FromHost other -> throw unexpected(other);
            };
        }
    }

    /** Offers that exceed one message become several events, whose calls form one batch. */
    private Batch deliver(Delivery delivery) {
        long call = ++calls;
        var message = new ToHost.Deliver(call, delivery);
        if (!(delivery.event() instanceof SchedulerEvent.Offers(var offers)) || offers.size() < 2) {
            return batch(call, session.ask(message));
        }
        return session.askIfItFits(message)
                .map(response -> batch(call, response))
                .orElseGet(() -> {
                    var all = new ArrayList<SchedulerCall>();
                    int half = offers.size() / 2;
                    var entropy = new SplittableRandom(delivery.entropy());
                    for (var part : List.of(offers.subList(0, half), offers.subList(half, offers.size()))) {
                        all.addAll(deliver(new Delivery(
                                        delivery.now(), entropy.nextLong(), new SchedulerEvent.Offers(part)))
                                .calls());
                    }
                    return new Batch(all);
                });
    }

    private Batch batch(long call, FromHost response) {
        return switch (response) {
            case FromHost.Returned returned when returned.call() == call && whole(returned.batch()) -> returned.batch();
            case FromHost.Failed failed when failed.call() == call -> throw failure(failed);
            case FromHost other -> throw unexpected(other);
        };
    }

    /** A field that is missing on the wire is a null in the record. */
    @SuppressWarnings("ConstantConditions")
    private static boolean whole(Batch batch) {
        return batch != null;
    }

    private static RemoteFailureException failure(FromHost.Failed failed) {
        return new RemoteFailureException(HostProtocol.shortened(String.valueOf(failed.sentence())));
    }

    private RemoteFailureException unexpected(FromHost said) {
        return session.broken("The scheduler host sent unexpected response '%s'."
                .formatted(said.getClass().getSimpleName()));
    }
}

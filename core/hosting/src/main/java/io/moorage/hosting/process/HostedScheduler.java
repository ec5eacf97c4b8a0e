package io.moorage.hosting.process;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.api.scheduler.StateLimitListener;
import io.moorage.hosting.PluginFailure;
import io.moorage.hosting.SettingChanges;
import io.moorage.hosting.link.FromHost;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.hosting.link.ToHost;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Does what the master's calls say with the scheduler of one link. Whatever the plugin throws becomes an answer. One thread's. */
public final class HostedScheduler {
    private static final System.Logger LOG = System.getLogger(HostedScheduler.class.getName());

    private final SchedulerFactory factory;
    private final Map<String, String> settings;
    private SortedMap<String, Blob> pages = new TreeMap<>();
    private @Nullable Scheduler scheduler;

    public HostedScheduler(SchedulerFactory factory, Map<String, String> settings) {
        this.settings = settings;
        this.factory = factory;
    }

    /** Part of what the next scheduler is made from. */
    public void keep(ToHost.State page) {
        pages.putAll(page.entries());
    }

    public FromHost create(ToHost.Create create) {
        var said = create.start();
        var state = pages;
        pages = new TreeMap<>();
        scheduler = null; // what the last one holds may be needed for the next
        try {
            state.putAll(said.state());
            var start = new Start(
                    said.incarnation(),
                    state,
                    said.now(),
                    said.entropy(),
                    SettingChanges.overlay(said.config(), settings));
            scheduler = Objects.requireNonNull(factory.create(start), "create() returned null");
            return new FromHost.Created(create.call(), Optional.of(scheduler instanceof StateLimitListener));
        } catch (Throwable e) {
            return failed(create.call(), e);
        }
    }

    public FromHost deliver(ToHost.Deliver deliver) {
        return invoke(deliver.call(), target -> target.on(deliver.delivery()));
    }

    public FromHost deliverIo(ToHost.DeliverIo deliver) {
        return invoke(deliver.call(), deliver.delivery()::deliverTo);
    }

    public FromHost trimHistory(ToHost.TrimHistory trim) {
        return invoke(
                trim.call(),
                target -> ((StateLimitListener) target).trimHistory(trim.now(), trim.entropy(), trim.urgent()));
    }

    public FromHost acceptsWhenFull(ToHost.AcceptsWhenFull ask) {
        return respond(
                ask.call(),
                target -> new FromHost.Decided(
                        ask.call(), ((StateLimitListener) target).acceptsWhenFull(ask.request(), ask.now())));
    }

    private FromHost invoke(long call, Function<Scheduler, Batch> callback) {
        return respond(
                call,
                target -> new FromHost.Returned(
                        call, Objects.requireNonNull(callback.apply(target), "on() returned null")));
    }

    private FromHost respond(long call, Function<Scheduler, FromHost> callback) {
        var target = scheduler;
        if (target == null) {
            return new FromHost.Failed(call, "There is no scheduler for this event.");
        }
        try {
            return callback.apply(target);
        } catch (Throwable e) {
            return failed(call, e);
        } finally {
            Thread.interrupted(); // what the plugin did to its thread's interrupt is its own
        }
    }

    private static FromHost failed(long call, Throwable thrown) {
        LOG.log(System.Logger.Level.ERROR, "A callback of the plugin failed.", PluginFailure.of(thrown));
        return new FromHost.Failed(call, HostProtocol.shortened(PluginFailure.sentence(thrown)));
    }
}

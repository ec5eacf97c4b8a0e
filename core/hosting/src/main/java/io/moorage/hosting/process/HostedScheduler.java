package io.moorage.hosting.process;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.Batch;
import io.moorage.api.scheduler.Scheduler;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.api.scheduler.Start;
import io.moorage.hosting.PluginFailure;
import io.moorage.hosting.SettingChanges;
import io.moorage.hosting.link.FromHost;
import io.moorage.hosting.link.HostProtocol;
import io.moorage.hosting.link.ToHost;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Does what the master's calls say with the scheduler of one link. Whatever the plugin throws becomes an answer. One thread's. */
public final class HostedScheduler {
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
            return new FromHost.Created(create.call());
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

    private FromHost invoke(long call, Function<Scheduler, Batch> callback) {
        var target = scheduler;
        if (target == null) {
            return new FromHost.Failed(call, "There is no scheduler for this event.");
        }
        try {
            return new FromHost.Returned(call, Objects.requireNonNull(callback.apply(target), "on() returned null"));
        } catch (Throwable e) {
            return failed(call, e);
        } finally {
            Thread.interrupted(); // what the plugin did to its thread's interrupt is its own
        }
    }

    private static FromHost failed(long call, Throwable thrown) {
        return new FromHost.Failed(call, HostProtocol.shortened(PluginFailure.sentence(thrown)));
    }
}

package io.moorage.agent.runtime.plugged;

import io.moorage.agent.runtime.account.ImageUsers;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.agent.runtime.names.TaskNames;
import io.moorage.api.ContainerId;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerListener;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.containerizer.ExecProcess;
import io.moorage.api.containerizer.ExecRequest;
import io.moorage.api.containerizer.RuntimeFeatures;
import io.moorage.api.isolation.Isolator;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** All runtimes of an agent's plugins as one, which stays while plugins come and go. Thread-safe. */
public final class PluginRuntimes implements Containerizer, ImageUsers {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    private final PreparedLaunches launches;
    private final Duration timeout;
    private final Map<String, RuntimeSlot> slots = new ConcurrentSkipListMap<>();
    private final Map<ContainerId, RuntimeSlot> byContainer = new ConcurrentHashMap<>();
    private final Object reporting = new Object();
    private Optional<ContainerListener> listener = Optional.empty();
    private Consumer<List<RuntimeStatus>> subscriber = states -> {};

    /**
     * Creates the set without any runtime.
     *
     * @param isolators supplies each launch's secrets and the additions of isolators
     * @param ofTeam tells whether a launch policy restricts a container
     */
    public PluginRuntimes(Isolator isolators, TaskNames.Source names, Predicate<ContainerId> ofTeam) {
        this(new PreparedLaunches(isolators, names, ofTeam), CALL_TIMEOUT);
    }

    PluginRuntimes(PreparedLaunches launches, Duration timeout) {
        this.launches = launches;
        this.timeout = timeout;
    }

    /** Returns the extension under which the agent opens, monitors and closes a runtime. It gets tasks once it is activated. */
    public RuntimeExtension extension(String pluginId, Containerizer runtime) {
        return new RuntimeExtension(pluginId, runtime, this);
    }

    /** Returns why a plugin cannot be removed now. */
    public Optional<String> removalProblem(String pluginId) {
        return slots.values().stream()
                .filter(slot -> slot.current()
                        .filter(one -> one.pluginId().equals(pluginId))
                        .isPresent())
                .filter(RuntimeSlot::inUse)
                .map(slot -> "Tasks still use its runtime '%s'. Stop them or drain the agent.".formatted(slot.name()))
                .findFirst();
    }

    /** Reports the runtimes before returning, and later each change. The subscriber must not block. */
    public void subscribe(Consumer<List<RuntimeStatus>> next) {
        synchronized (reporting) {
            subscriber = next;
            report();
        }
    }

    void report() {
        synchronized (reporting) {
            subscriber.accept(slots.values().stream()
                    .flatMap(slot -> slot.current().stream())
                    .map(RuntimeExtension::status)
                    .toList());
        }
    }

    synchronized RuntimeSlot slot(String name) {
        var slot = slots.get(name);
        if (slot == null) {
            slot = new RuntimeSlot(name, launches, timeout);
            listener.ifPresent(slot::start);
            slots.put(name, slot);
        }
        return slot;
    }

    @Override
    public String name() {
        return "plugins";
    }

    @Override
    public boolean accepts(ContainerConfig config) {
        return RuntimeStatus.isOfPlugin(RuntimeFeatures.runtimeOf(config.task()));
    }

    @Override
    public synchronized void recover(List<ContainerConfig> known, ContainerListener events) {
        known.forEach(config -> track(config).adopt(config));
        listener = Optional.of(events);
        slots.values().forEach(slot -> slot.start(events));
    }

    private RuntimeSlot slotOf(ContainerConfig config) {
        return slot(RuntimeFeatures.runtimeOf(config.task()));
    }

    private RuntimeSlot track(ContainerConfig config) {
        var slot = slotOf(config);
        byContainer.put(config.containerId(), slot);
        return slot;
    }

    @Override
    public void launch(ContainerConfig config) {
        track(config).launch(config);
    }

    /** Only the runtime can read the image, so only a numeric user is known. */
    @Override
    public Optional<UserIds> userOf(ContainerConfig container, Consumer<String> progress) {
        return PreparedLaunches.userOf(container);
    }

    @Override
    public void grow(ContainerConfig config, Runnable done) {
        slotOf(config).grow(config, done);
    }

    @Override
    public void signal(ContainerId id, int signal) {
        Optional.ofNullable(byContainer.get(id)).ifPresent(slot -> slot.signal(id, signal));
    }

    @Override
    public void remove(ContainerId id) {
        Optional.ofNullable(byContainer.remove(id)).ifPresent(slot -> slot.remove(id));
    }

    @Override
    public ExecProcess exec(ContainerConfig container, long pid, ExecRequest request) throws IOException {
        return loaded(container).exec(container, pid, request);
    }

    @Override
    public void signalMain(ContainerConfig container, long pid, int signal) throws IOException {
        loaded(container).signalMain(container, pid, signal);
    }

    private Containerizer loaded(ContainerConfig container) throws IOException {
        var slot = slotOf(container);
        return slot.current()
                .orElseThrow(() -> new IOException("runtime '%s' is not loaded".formatted(slot.name())))
                .runtime();
    }

    @Override
    public void close() {
        synchronized (reporting) {
            subscriber = states -> {};
        }
        slots.values().forEach(slot -> slot.current().ifPresent(RuntimeExtension::close));
    }
}

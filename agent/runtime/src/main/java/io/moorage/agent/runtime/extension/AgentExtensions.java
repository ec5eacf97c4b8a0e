package io.moorage.agent.runtime.extension;

import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.agent.runtime.resource.HostInspection;
import io.moorage.api.Resources;
import io.moorage.api.RuntimeStatus;
import io.moorage.api.UnitLayout;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.isolation.PreparationStep;
import io.moorage.api.mesh.MeshNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The extensions that plugins have added to an agent. Thread-safe. A change waits for the container
 * calls in progress, so a new isolator's {@code recover} never overlaps a container call to the one it replaces.
 */
public final class AgentExtensions implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentExtensions.class);
    private static final String LOOPBACK = "127.0.0.1";
    private static final int PROBLEM_LENGTH_MAX = 1000;

    private final Path dataDirectory;
    private final String agentIp;
    private final Duration callTimeout;
    private final Duration pollInterval;
    private final ResourceInventory inventory = new ResourceInventory();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private final Map<String, List<LoadedExtension>> plugins = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final ReclaimExtensions reclaim = new ReclaimExtensions(plugins);
    private volatile ActiveExtensions active = ActiveExtensions.of(List.of(), Optional.empty());

    /** The containers that have not terminated; empty until the runtimes have recovered. */
    private Optional<Supplier<List<ContainerConfig>>> known = Optional.empty();

    /** The containers for which a plugin's step may hold anything. */
    private final Map<StepContext, ContainerConfig> stepUsers = new ConcurrentHashMap<>();

    private volatile Consumer<List<RuntimeStatus>> stepListener = steps -> {};
    private volatile Optional<PortFilter.Rules> portRules = Optional.empty();
    private volatile Optional<MeshNetwork.Membership> mesh = Optional.empty();

    /** Creates an empty registry that keeps its state below the agent's data directory. */
    public AgentExtensions(Path dataDirectory) {
        this(dataDirectory, LOOPBACK);
    }

    /** The same for an agent with another address than loopback. */
    public AgentExtensions(Path dataDirectory, String agentIp) {
        this(dataDirectory, agentIp, Duration.ofSeconds(30), Duration.ofSeconds(1));
    }

    AgentExtensions(Path dataDirectory, Duration callTimeout, Duration pollInterval) {
        this(dataDirectory, LOOPBACK, callTimeout, pollInterval);
    }

    private AgentExtensions(Path dataDirectory, String agentIp, Duration callTimeout, Duration pollInterval) {
        this.agentIp = agentIp;
        this.dataDirectory = dataDirectory.toAbsolutePath();
        this.callTimeout = callTimeout;
        this.pollInterval = pollInterval;
    }

    /** Sets the rules for the port filters that are opened from now on. */
    public void filterPortsBy(PortFilter.Rules rules) {
        portRules = Optional.of(rules);
    }

    /** Sets the membership for the mesh networks that are opened from now on. */
    public void joinMesh(MeshNetwork.Membership membership) {
        mesh = Optional.of(membership);
    }

    /**
     * Opens a plugin's extensions and closes its previous ones. After an exception the previous ones stay. A failed
     * detection is only a {@link #problem}, because it is repeated. Blocks.
     */
    public void put(String pluginId, List<? extends AgentExtension> extensions) throws ExtensionException {
        var opened = new ArrayList<LoadedExtension>();
        try {
            var state = Files.createDirectories(stateOf(pluginId));
            var host = HostInspection.read(dataDirectory);
            for (var extension : extensions) {
                opened.add(new LoadedExtension(new GuardedExtension(extension, callTimeout), inventory, host));
                opened.getLast()
                        .open(new ExtensionContext(state.toString(), dataDirectory.toString(), agentIp), pollInterval);
                if (extension instanceof MeshNetwork network) {
                    opened.getLast().guarded().run("join", () -> mesh.ifPresent(network::join));
                }
                if (extension instanceof PortFilter filter) {
                    opened.getLast().guarded().run("follow", () -> portRules.ifPresent(filter::follow));
                }
            }
            activate(pluginId, opened);
        } catch (IOException e) {
            throw new ExtensionException("cannot create its state directory (%s)".formatted(e), e);
        } catch (ExtensionException e) {
            opened.forEach(one -> one.guarded().close());
            throw e;
        }
    }

    private void activate(String pluginId, List<LoadedExtension> opened) throws ExtensionException {
        lock.writeLock().lock();
        try {
            rejectConflicts(pluginId, opened);
            if (known.isPresent()) {
                recoverIsolators(opened, known.get().get());
            }
            replace(pluginId, opened, Optional.empty());
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void rejectConflicts(String pluginId, List<LoadedExtension> opened) throws ExtensionException {
        var all = new TreeMap<>(plugins);
        all.put(pluginId, opened);
        for (var one : opened) {
            for (var plugin : all.entrySet()) {
                if (plugin.getValue().stream().anyMatch(other -> !other.equals(one) && other.conflictsWith(one))) {
                    throw new ExtensionException(
                            "plugin '%s' already provides %s".formatted(plugin.getKey(), one.guarded()));
                }
                for (var other : plugin.getValue()) {
                    if (!other.equals(one) && ReclaimExtensions.compete(pluginId, one, plugin.getKey(), other)) {
                        throw new ExtensionException("plugin '%s' provides %s, and an agent can have only one"
                                .formatted(plugin.getKey(), other.guarded()));
                    }
                }
            }
        }
    }

    /** Closes a plugin's extensions and clears its failure. Blocks. */
    public void remove(String pluginId) {
        replace(pluginId, List.of(), Optional.empty());
    }

    /** Records that a configured plugin cannot be loaded. No task starts until it is put or removed. Blocks. */
    public void fail(String pluginId, String reason) {
        replace(pluginId, List.of(), Optional.of(reason));
    }

    private void replace(String pluginId, List<LoadedExtension> next, Optional<String> failure) {
        lock.writeLock().lock();
        try {
            var previous = plugins.getOrDefault(pluginId, List.of());
            plugins.put(pluginId, next);
            plugins.remove(pluginId, List.of());
            failure.ifPresentOrElse(reason -> failures.put(pluginId, reason), () -> failures.remove(pluginId));
            reclaim.clearFailure(pluginId);
            previous.forEach(LoadedExtension::stop);
            next.forEach(LoadedExtension::start);
            var withdrawn = resourceNames();
            active = ActiveExtensions.of(
                    plugins.values().stream().flatMap(List::stream).toList(),
                    failures.entrySet().stream()
                            .min(Map.Entry.comparingByKey())
                            .map(entry -> "agent plugin '%s' is not running (%s). Fix or remove the plugin"
                                    .formatted(entry.getKey(), entry.getValue())));
            withdrawn.stream().filter(name -> !resourceNames().contains(name)).forEach(inventory::remove);
            stepListener.accept(active.advertisedSteps());
            previous.forEach(one -> one.guarded().close());
        } finally {
            lock.writeLock().unlock();
        }
    }

    private List<String> resourceNames() {
        return active.resourceTypes().stream().map(GuardedExtension::name).toList();
    }

    /** Returns whether a configured plugin is not running. Does not block. */
    public boolean failed(String pluginId) {
        return failures.containsKey(pluginId);
    }

    /** Returns why a plugin is unhealthy. Does not block. */
    public Optional<String> problem(String pluginId) {
        var text = Stream.concat(
                        Optional.ofNullable(failures.get(pluginId))
                                .or(() -> reclaim.loadFailure(pluginId).map("reclaim is off: "::concat))
                                .stream(),
                        plugins.getOrDefault(pluginId, List.of()).stream().flatMap(LoadedExtension::problems))
                .distinct()
                .collect(Collectors.joining("; "));
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(text.substring(0, Math.min(text.length(), PROBLEM_LENGTH_MAX)));
    }

    public ReclaimExtensions reclaim() {
        return reclaim;
    }

    /** Reports the agent's total resources before returning, and later each change. The listener must not block. */
    public void subscribe(Resources configured, Consumer<Resources> listener) {
        inventory.subscribe(configured, listener);
    }

    /** Likewise reports the steps of plugins. */
    public void subscribeSteps(Consumer<List<RuntimeStatus>> listener) {
        try (var held = hold()) {
            stepListener = listener;
            listener.accept(held.active().advertisedSteps());
        }
    }

    ActiveExtensions active() {
        return active;
    }

    Map<StepContext, ContainerConfig> stepUsers() {
        return stepUsers;
    }

    /** Likewise reports the resources that have units. */
    public void subscribeUnits(Consumer<SortedMap<String, UnitLayout>> listener) {
        inventory.subscribeUnits(listener);
    }

    /** Recovers the isolators that were put before the agent knew its containers. */
    void recover(Supplier<List<ContainerConfig>> containers) {
        lock.writeLock().lock();
        try {
            known = Optional.of(containers);
            new TreeMap<>(plugins).forEach((pluginId, extensions) -> {
                try {
                    recoverIsolators(extensions, containers.get());
                } catch (ExtensionException e) {
                    LOG.error("Cannot recover plugin '{}'. No task starts until it is fixed or removed.", pluginId, e);
                    fail(pluginId, e.getMessage());
                }
            });
        } finally {
            lock.writeLock().unlock();
        }
    }

    private void recoverIsolators(List<LoadedExtension> extensions, List<ContainerConfig> containers)
            throws ExtensionException {
        for (var one : extensions) {
            if (one.isIsolator()) {
                one.guarded().run("recover", () -> one.guarded().isolator().recover(containers));
            }
            if (one.guarded().extension() instanceof PreparationStep step) {
                var users = stepUsers.values().stream().distinct().toList();
                one.guarded().run("recover", () -> step.recover(users));
            }
        }
    }

    /** The extensions, of which none changes until this is closed. */
    record Hold(ActiveExtensions active, Lock lock) implements AutoCloseable {
        @Override
        public void close() {
            lock.unlock();
        }
    }

    Hold hold() {
        lock.readLock().lock();
        return new Hold(active, lock.readLock());
    }

    /** Returns the result of the work if no extension is loaded or being loaded, and otherwise false without running it. */
    boolean useIfEmpty(BooleanSupplier work) {
        if (!lock.readLock().tryLock()) {
            return false;
        }
        try {
            return active.isEmpty() && work.getAsBoolean();
        } finally {
            lock.readLock().unlock();
        }
    }

    boolean needsPolling() {
        return active.isolators().stream().anyMatch(one -> one.overrides("watch") || one.overrides("usage"));
    }

    Duration pollInterval() {
        return pollInterval;
    }

    ResourceInventory inventory() {
        return inventory;
    }

    Path directory() {
        return dataDirectory.resolve("extensions");
    }

    @Override
    public void close() {
        inventory.subscribe(Resources.NONE, total -> {});
        inventory.subscribeUnits(units -> {});
        stepListener = steps -> {};
        List.copyOf(plugins.keySet()).forEach(pluginId -> fail(pluginId, "the agent is stopping"));
    }

    /** Returns the directory in which a plugin keeps its state. */
    public Path stateOf(String pluginId) {
        return directory().resolve("state").resolve(pluginId);
    }
}

package io.moorage.agent.runtime.extension;

import io.moorage.agent.runtime.HostUsers;
import io.moorage.agent.runtime.HostVolumes;
import io.moorage.agent.runtime.Sandbox;
import io.moorage.agent.runtime.account.UserIds;
import io.moorage.agent.runtime.launch.StepContext;
import io.moorage.api.ContainerId;
import io.moorage.api.ExitStatus;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskLimits;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.api.containerizer.ContainerEvent;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.Launch;
import io.moorage.api.isolation.Limitation;
import io.moorage.api.isolation.Limits;
import io.moorage.api.isolation.Preparation.Isolation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The extension calls in the life of one container. Methods that take the extensions block, and run one at a time. */
final class IsolatedContainer {
    private static final Logger LOG = LoggerFactory.getLogger(IsolatedContainer.class);
    private static final int STATISTICS_MAX = 256;

    private final StepContext context;
    private final ContainerId id;
    private final ResourceInventory inventory;
    private final CheckpointFiles files;
    private volatile ContainerConfig config;
    private volatile Optional<Isolation> isolation = Optional.empty();
    private volatile Map<String, Number> usage = Map.of();
    private volatile long pid;
    private volatile boolean live;
    private volatile Checkpoint checkpoint = Checkpoint.EMPTY;
    private Optional<Limitation> violation = Optional.empty();

    IsolatedContainer(StepContext context, ResourceInventory inventory, CheckpointFiles files) {
        this.context = context;
        this.id = context.id();
        this.config = context.config();
        this.inventory = inventory;
        this.files = files;
    }

    StepContext context() {
        return context;
    }

    ContainerConfig config() {
        return config;
    }

    Optional<Isolation> isolation() {
        return isolation;
    }

    Map<String, Number> usage() {
        return usage;
    }

    List<String> execWrapper() {
        return checkpoint.execWrapper();
    }

    IsolatorVariables variables() {
        return checkpoint.variables();
    }

    /** Returns the configuration for the runtime, in which the task overrides no variable of an extension. */
    ContainerConfig enforcedConfig() {
        return isolation.map(prepared -> variables().enforce(prepared, config)).orElse(config);
    }

    /** Returns whether a command on the host would escape the container's isolation, or miss its network, volumes or secrets. */
    boolean differsFromHost() {
        return checkpoint.modified()
                || variables().anyIn(config.environment())
                || !config.task().secrets().isEmpty()
                || !config.task().secretFiles().isEmpty()
                || !config.task().configFiles().isEmpty()
                || !config.networks().isEmpty()
                || (!config.hasImage() && !HostVolumes.of(config).isEmpty());
    }

    long pid() {
        return pid;
    }

    /** Returns whether isolators may hold anything for the container. */
    boolean live() {
        return live;
    }

    boolean mustBeKilled() {
        return live && violation.isPresent();
    }

    void recover() {
        live = true;
        try {
            checkpoint = files.read(id);
            checkpoint.units().forEach((name, units) -> inventory.assign(config, name, units));
        } catch (IOException e) {
            markForKill("its resource assignments cannot be read (%s)".formatted(e.getMessage()));
        }
    }

    void prepare(ActiveExtensions active, UnitAssigner assigner, HostUsers users, Optional<UserIds> imageUser)
            throws ExtensionException, IOException {
        if (active.failure().isPresent()) {
            throw new ExtensionException(active.failure().get());
        }
        live = true;
        var units = assigner.assign(config, active.resourceTypes());
        if (active.isEmpty()) {
            isolation = Optional.of(Isolation.none(Limits.NONE));
            return;
        }
        var user = users.of(config.task());
        Sandbox.create(Path.of(config.sandbox()), user);
        var ids = user.map(one -> new UserIds(one.uid(), one.gid())).or(() -> imageUser);
        var uid = ids.stream().mapToInt(UserIds::uid).findFirst();
        var gid = ids.stream().mapToInt(UserIds::gid).findFirst();
        var preparation = new LaunchPreparation(
                new Launch(config, Limits.of(config.task()), uid, units, HostVolumes.of(config), gid), active);
        isolation = Optional.of(preparation.prepare());
        checkpoint = preparation.checkpoint();
        if (!checkpoint.equals(Checkpoint.EMPTY)) {
            files.write(id, checkpoint);
        }
    }

    ContainerEvent.Started started(ActiveExtensions active, ContainerEvent.Started event) {
        pid = event.pid();
        if (pid > 0) {
            callWatchers(active, "isolate", isolator -> {
                isolator.isolate(id, event.pid());
                return Optional.empty();
            });
        }
        return event.ip().isEmpty() ? new ContainerEvent.Started(id, pid, checkpoint.ip(), event.report()) : event;
    }

    void poll(ActiveExtensions active) {
        if (!live || pid == 0) {
            return;
        }
        callWatchers(active, "watch", isolator -> isolator.watch(id));
        var statistics = new TreeMap<String, Number>();
        for (var one : active.implementing("usage")) {
            try {
                one.call("usage", () -> plain(one.isolator().usage(id)))
                        .forEach((name, value) -> statistics.put(one.name() + "/" + name, value));
            } catch (ExtensionException e) {
                LOG.debug("Cannot read the usage of container '{}'.", id.value(), e);
            }
        }
        usage = statistics;
    }

    /** Copies the statistics into number types that JSON can represent. */
    private static Map<String, Number> plain(Map<String, Number> statistics) {
        var copy = new TreeMap<String, Number>();
        statistics.entrySet().stream().limit(STATISTICS_MAX).forEach(entry -> {
            var value = entry.getValue();
            if (value instanceof Long || value instanceof Integer) {
                copy.put(entry.getKey(), value.longValue());
            } else if (Double.isFinite(value.doubleValue())) {
                copy.put(entry.getKey(), value.doubleValue());
            }
        });
        return copy;
    }

    /** Returns the configuration with the limits to apply to a resized executor. */
    ContainerConfig resize(ActiveExtensions active, ContainerConfig resized) {
        if (!live) {
            return resized;
        }
        var before = config.task().resources().flattened();
        var after = resized.task().resources().flattened();
        for (var name : after.byName().keySet()) {
            // A container on a chosen device has no more than the master counted for it.
            long held = config.task().devices().containsKey(name)
                    ? 0
                    : 1000L * checkpoint.units().getOrDefault(name, List.of()).size();
            if (inventory.hasUnits(name) && after.thousandths(name) > Math.max(held, before.thousandths(name))) {
                markForKill(
                        "a running executor cannot receive more units of '%s'. Request them in the executor's resources"
                                .formatted(name));
            }
        }
        config = resized;
        checkpoint.units().forEach((name, units) -> inventory.assign(resized, name, units));
        var own = resized.task().limits();
        var task = resized.task()
                .with(new TaskLimits(
                        checkpoint.caps().cpuThousandths().or(own::cpuThousandths),
                        checkpoint.caps().memBytes().or(own::memBytes)));
        callAll(active, "grow", isolator -> {
            isolator.grow(id, Limits.of(task));
            return true;
        });
        return resized.withTask(task);
    }

    /** Cleans up and releases the units, so that they are ready when the master offers them again. */
    ContainerEvent terminated(ActiveExtensions active, ContainerEvent event) {
        if (!live) {
            return event;
        }
        callAll(active, "destroy", isolator -> isolator.destroy(id));
        var reported = event instanceof ContainerEvent.Exited exited ? withLimitation(active, exited) : event;
        callAll(active, "cleanup", isolator -> {
            isolator.cleanup(id);
            return true;
        });
        live = false;
        if (!checkpoint.equals(Checkpoint.EMPTY)) {
            files.delete(id);
        }
        inventory.release(id);
        return reported;
    }

    private ContainerEvent withLimitation(ActiveExtensions active, ContainerEvent.Exited exited) {
        var found = callAll(
                        active,
                        "limitation",
                        isolator -> isolator.limitation(id).map(limitation -> named(isolator, limitation)))
                .stream()
                .flatMap(Optional::stream)
                .findFirst()
                .filter(limitation -> !exited.exit().equals(new ExitStatus.Exited(0)));
        return violation
                .or(() -> found)
                .map(limitation -> new ContainerEvent.Exited(
                        id,
                        limitation.exit(),
                        limitation.sentence(),
                        Optional.of(
                                limitation.exit() instanceof ExitStatus.OutOfMemory
                                        ? StatusReason.CONTAINER_LIMITATION_MEMORY
                                        : StatusReason.CONTAINER_LIMITATION)))
                .orElse(exited);
    }

    private static Limitation named(Isolator isolator, Limitation limitation) {
        return new Limitation(
                Objects.requireNonNull(limitation.exit()),
                "Isolator '%s': %s".formatted(isolator.name(), limitation.sentence()));
    }

    /** Calls the isolators that prepared the container. A limitation or a failure marks it to be killed. */
    private void callWatchers(ActiveExtensions active, String method, Function<Isolator, Optional<Limitation>> call) {
        for (var one : active.implementing(method)) {
            if (violation.isEmpty() && checkpoint.watchers().contains(one.name())) {
                try {
                    violation = one.call(
                            method, () -> call.apply(one.isolator()).map(found -> named(one.isolator(), found)));
                } catch (ExtensionException e) {
                    LOG.warn("Killing container '{}'.", id.value(), e);
                    markForKill(e.getMessage());
                }
            }
        }
    }

    /** Calls the isolators in the reverse order of preparation, and logs failures. */
    private <T> List<T> callAll(ActiveExtensions active, String method, Function<Isolator, T> call) {
        var results = new ArrayList<T>();
        for (var one : active.implementing(method).reversed()) {
            try {
                results.add(one.call(method, () -> call.apply(one.isolator())));
            } catch (ExtensionException e) {
                LOG.error("Container '{}': {}.", id.value(), e.getMessage(), e);
            }
        }
        return results;
    }

    private void markForKill(String cause) {
        violation = Optional.of(Limitation.killed("The container was killed: %s.".formatted(cause)));
    }
}

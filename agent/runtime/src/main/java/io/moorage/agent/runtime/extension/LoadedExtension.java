package io.moorage.agent.runtime.extension;

import io.moorage.api.Resources;
import io.moorage.api.isolation.ExtensionContext;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.PreparationStep;
import io.moorage.api.resource.HostFacts;
import io.moorage.api.resource.ResourceType;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An open extension, with the thread that repeats its detection and health check. */
final class LoadedExtension {
    private static final Logger LOG = LoggerFactory.getLogger(LoadedExtension.class);
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_./-]{1,64}");

    private final GuardedExtension guarded;
    private final ResourceInventory inventory;
    private final HostFacts host;
    private final Thread monitor = Thread.ofVirtual().name("extension-monitor").unstarted(this::monitor);
    private Duration interval = Duration.ofSeconds(5);
    private volatile Optional<Detection> detection = Optional.empty();
    private volatile Optional<String> reported = Optional.empty();
    private volatile Optional<String> fault = Optional.empty();
    private volatile Optional<OpenStep> step = Optional.empty();
    private boolean stopped;

    LoadedExtension(GuardedExtension guarded, ResourceInventory inventory, HostFacts host) {
        this.guarded = guarded;
        this.inventory = inventory;
        this.host = host;
    }

    /** Opens the extension and runs its first detection, without any effect on the agent. */
    void open(ExtensionContext context, Duration intervalMin) throws ExtensionException {
        guarded.open(context);
        if (!NAME.matcher(guarded.name()).matches()) {
            throw new ExtensionException(
                    "%s has an invalid name; use up to 64 letters, digits, '_', '.', '/' and '-'".formatted(guarded));
        }
        if (isResourceType()) {
            if (Resources.BUILT_IN.contains(guarded.name())) {
                throw new ExtensionException(
                        "resource '%s' is built in; choose another name".formatted(guarded.name()));
            }
            interval = Collections.max(
                    List.of(intervalMin, guarded.call("detectionInterval", guarded.resourceType()::detectionInterval)));
        }
        if (guarded.extension() instanceof PreparationStep declared) {
            step = Optional.of(OpenStep.of(guarded, declared));
        }
        inspect();
    }

    Optional<OpenStep> step() {
        return step;
    }

    GuardedExtension guarded() {
        return guarded;
    }

    boolean isIsolator() {
        return guarded.extension() instanceof Isolator;
    }

    boolean isResourceType() {
        return guarded.extension() instanceof ResourceType;
    }

    boolean is(Class<?> extensionPoint) {
        return extensionPoint.isInstance(guarded.extension());
    }

    /** Records why an estimator or controller is no longer called. */
    void failed(String reason) {
        fault = Optional.of(reason);
    }

    Optional<String> fault() {
        return fault;
    }

    boolean conflictsWith(LoadedExtension other) {
        return guarded.name().equals(other.guarded.name())
                && ((isIsolator() && other.isIsolator())
                        || (isResourceType() && other.isResourceType())
                        || (step.isPresent() && other.step.isPresent()));
    }

    Stream<String> problems() {
        var own = Stream.concat(fault.map("reclaim is off: "::concat).stream(), reported.stream());
        return Stream.concat(own, detection.stream().flatMap(Detection::problems));
    }

    void start() {
        publish();
        monitor.start();
    }

    /** After this returns, the extension no longer changes the inventory. */
    synchronized void stop() {
        stopped = true;
        monitor.interrupt();
    }

    private void monitor() {
        try {
            while (true) {
                Thread.sleep(interval);
                inspect();
                publish();
            }
        } catch (InterruptedException e) {
            LOG.debug("Stopped monitoring {}.", guarded);
        }
    }

    private void inspect() {
        var before = problems().toList();
        try {
            detection = isResourceType() ? Optional.of(Detection.of(guarded, host)) : Optional.empty();
        } catch (ExtensionException e) {
            detection = Optional.of(Detection.failed(e.getMessage()));
        }
        try {
            reported = guarded.overrides("problem")
                    ? guarded.call("problem", guarded.extension()::problem)
                    : Optional.empty();
        } catch (ExtensionException e) {
            reported = Optional.of(e.getMessage());
        }
        var after = problems().toList();
        if (!after.equals(before) && !Thread.currentThread().isInterrupted()) {
            LOG.warn("The health of {} changed: {}", guarded, after.isEmpty() ? "healthy" : String.join("; ", after));
        }
    }

    private synchronized void publish() {
        if (!stopped) {
            detection.ifPresent(found -> inventory.update(guarded.name(), guarded.overrides("units"), found));
        }
    }
}

package io.moorage.agent.daemon.plugins;

import io.moorage.api.AgentPluginStatus;
import io.moorage.api.PluginId;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.Isolator;
import io.moorage.api.isolation.PortFilter;
import io.moorage.api.isolation.PreparationStep;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import io.moorage.api.resource.ResourceType;
import io.moorage.codec.DiskFiles;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginFailure;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SettingChanges;
import io.moorage.hosting.UnpackedZips;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads and unloads agent plugins on separate threads, because their code may block. */
final class PluginLoader {
    private static final Logger LOG = LoggerFactory.getLogger(PluginLoader.class);

    private final UnpackedZips unpacked;
    private final Map<PluginId, Map<String, String>> configured;
    private final Duration timeout;

    /** A loaded zip and a description of its extensions. */
    record Loaded(PluginZip zip, LoadedPlugin code, String provides) {}

    PluginLoader(Path unpackDirectory, Map<PluginId, Map<String, String>> configured, Duration timeout) {
        this.unpacked = new UnpackedZips(unpackDirectory);
        this.configured = Map.copyOf(configured);
        this.timeout = timeout;
    }

    /** Deletes what the previous run unpacked, which may be outdated or, after a power loss, incomplete. */
    void clear() throws IOException {
        DiskFiles.deleteTree(unpacked.folder());
    }

    Loaded load(PluginZip zip, Map<String, String> stored) throws PluginRefusedException {
        var settings = SettingChanges.overlay(configured.getOrDefault(zip.id(), Map.of()), stored);
        var loading = new FutureTask<>(() -> open(zip, settings));
        Thread.ofPlatform().daemon().name("plugin-load-" + zip.id().value()).start(loading);
        try {
            return loading.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw cause instanceof PluginRefusedException refused
                    ? refused
                    : new PluginRefusedException(
                            "Cannot load the plugin: " + PluginFailure.sentence(cause), PluginFailure.of(cause));
        } catch (TimeoutException e) {
            throw new PluginRefusedException(
                    "The plugin did not load within %d s. Its constructors and configure() must not block."
                            .formatted(timeout.toSeconds()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PluginRefusedException("The agent is stopping.", e);
        } finally {
            loading.cancel(true);
        }
    }

    private Loaded open(PluginZip zip, Map<String, String> settings) throws IOException, PluginRefusedException {
        // Isolators routinely run host tools, and they control every task on the host anyway.
        var code = LoadedPlugin.load(zip, ExtensionKind.AGENT, settings, LoadedPlugin.Origin.TRUSTED, unpacked);
        try {
            var provides = Stream.of(
                            code.extensions(Containerizer.class).stream().map(runtime -> "runtime " + runtime.name()),
                            names(code, ResourceType.class, "resource"),
                            names(code, Isolator.class, "isolator"),
                            names(code, PreparationStep.class, "step"),
                            code.extensions(Isolator.class).stream()
                                    .filter(PortFilter.class::isInstance)
                                    .map(filter -> AgentPluginStatus.PORT_FILTER + " " + filter.name()),
                            names(code, ResourceEstimator.class, "estimator"),
                            names(code, QosController.class, "QoS controller"))
                    .flatMap(names -> names);
            return new Loaded(zip, code, provides.collect(Collectors.joining(", ")));
        } catch (Throwable e) {
            code.close();
            throw e;
        }
    }

    private static Stream<String> names(LoadedPlugin code, Class<? extends AgentExtension> point, String kind) {
        return code.extensions(point).stream().map(extension -> kind + " " + extension.name());
    }

    /** Unloads a plugin without waiting for its stop method. */
    void unloadLater(Loaded plugin) {
        Thread.ofPlatform().daemon().name("plugin-unload").start(() -> {
            try {
                plugin.code().close();
            } catch (Throwable e) {
                LOG.warn("Cannot unload plugin '{}'.", plugin.zip().id().value(), PluginFailure.of(e));
            }
        });
    }

    /** Stops deleting unpacked files, which the next agent in this directory may be using. */
    void close() {
        unpacked.close();
    }
}

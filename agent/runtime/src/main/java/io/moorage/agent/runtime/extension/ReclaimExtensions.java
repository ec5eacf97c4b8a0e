package io.moorage.agent.runtime.extension;

import io.moorage.api.Resources;
import io.moorage.api.reclaim.ContainerSample;
import io.moorage.api.reclaim.Eviction;
import io.moorage.api.reclaim.Holdback;
import io.moorage.api.reclaim.HostSample;
import io.moorage.api.reclaim.QosController;
import io.moorage.api.reclaim.ResourceEstimator;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's resource estimator and QoS controller. One that fails is not called again until its plugin is reloaded.
 * Calls take no lock, so that a blocked isolator cannot delay an eviction. Thread-safe.
 */
public final class ReclaimExtensions {
    /** The ID of the shipped plugin. Another plugin's estimator or controller takes precedence over its own. */
    public static final String DEFAULT_PLUGIN = "reclaim";

    /** Shorter than for other extensions, because nothing watches the memory during a call. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(ReclaimExtensions.class);

    private record Selected(String pluginId, LoadedExtension loaded) {}

    private final Map<String, List<LoadedExtension>> plugins;
    private final Map<String, String> loadFailures = new ConcurrentHashMap<>();

    /** @param plugins a live view of the open extensions by plugin ID */
    ReclaimExtensions(Map<String, List<LoadedExtension>> plugins) {
        this.plugins = plugins;
    }

    /** Returns whether two extensions cannot both be installed, because an agent uses only one of their kind. */
    static boolean compete(String pluginId, LoadedExtension one, String otherPluginId, LoadedExtension other) {
        return pluginId.equals(DEFAULT_PLUGIN) == otherPluginId.equals(DEFAULT_PLUGIN)
                && Stream.of(ResourceEstimator.class, QosController.class)
                        .anyMatch(point -> one.is(point) && other.is(point));
    }

    /** Records that a plugin with only an estimator or controller cannot be loaded. Unlike others, it stops no launch. */
    public void failedToLoad(String pluginId, String reason) {
        loadFailures.put(pluginId, reason);
    }

    void clearFailure(String pluginId) {
        loadFailures.remove(pluginId);
    }

    Optional<String> loadFailure(String pluginId) {
        return Optional.ofNullable(loadFailures.get(pluginId));
    }

    /** Returns which extension has failed and why. Does not block. */
    public Optional<String> fault() {
        var selected = Stream.concat(select(ResourceEstimator.class).stream(), select(QosController.class).stream())
                .toList();
        var faults = selected.stream()
                .flatMap(one -> one.loaded().fault().map(fault -> Map.entry(one.pluginId(), fault)).stream());
        var unloaded = loadFailures.entrySet().stream()
                .filter(entry -> selected.size() < 2 || !entry.getKey().equals(DEFAULT_PLUGIN));
        return Stream.concat(faults, unloaded)
                .findFirst()
                .map(entry -> "%s. Fix it and run 'moor plugin restart %s' on the agent's host"
                        .formatted(entry.getValue().replaceFirst("[.]$", ""), entry.getKey()));
    }

    /** Returns whether there is both an estimator and a controller. Does not block. */
    public boolean complete() {
        return select(ResourceEstimator.class).isPresent()
                && select(QosController.class).isPresent();
    }

    /** Returns whether a plugin with the shipped plugin's ID has been loaded. Does not block. */
    public boolean hasDefaultPlugin() {
        return plugins.containsKey(DEFAULT_PLUGIN);
    }

    /**
     * Returns the estimate, or empty if there is no working estimator. Blocks.
     *
     * @param problem returns why a result is invalid
     */
    public Optional<Resources> estimate(HostSample sample, Function<Resources, Optional<String>> problem) {
        return call(ResourceEstimator.class, "estimate", estimator -> estimator.estimate(sample), problem);
    }

    /** Returns what the last estimate holds back. Blocks. */
    public List<Holdback> holdbacks() {
        return call(
                        ResourceEstimator.class,
                        "holdbacks",
                        estimator -> List.copyOf(estimator.holdbacks()),
                        all -> Optional.empty())
                .orElse(List.of());
    }

    /** Returns the evictions, or empty if there is no working controller. Blocks. */
    public Optional<List<Eviction>> evictions(HostSample sample, Resources reclaimed) {
        return call(
                QosController.class,
                "evictions",
                controller -> List.copyOf(controller.evictions(sample, reclaimed)),
                evictions -> evictions.isEmpty() ? Optional.empty() : problem(sample, evictions));
    }

    private static Optional<String> problem(HostSample sample, List<Eviction> evictions) {
        var revocable =
                sample.revocable().stream().map(ContainerSample::containerId).collect(Collectors.toSet());
        for (var eviction : evictions) {
            if (eviction.containerId() == null || eviction.cause() == null) {
                return Optional.of("an eviction needs a container and a cause");
            }
            if (!revocable.contains(eviction.containerId())) {
                return Optional.of("'%s' is not a revocable container"
                        .formatted(eviction.containerId().value()));
            }
        }
        return Optional.empty();
    }

    private <E, T> Optional<T> call(
            Class<E> point, String method, Function<E, T> body, Function<T, Optional<String>> problem) {
        var selected = select(point).filter(one -> one.loaded().fault().isEmpty());
        if (selected.isEmpty()) {
            return Optional.empty();
        }
        var guarded = selected.get().loaded().guarded();
        try {
            var result = guarded.call(method, CALL_TIMEOUT, () -> body.apply(point.cast(guarded.extension())));
            var invalid = problem.apply(result);
            if (invalid.isPresent()) {
                throw new ExtensionException(
                        "%s returned an invalid result from %s(): %s".formatted(guarded, method, invalid.get()));
            }
            return Optional.of(result);
        } catch (ExtensionException e) {
            // A reload closes the extension during a call, and a stopping agent interrupts it.
            if (select(point).equals(selected) && !Thread.currentThread().isInterrupted()) {
                LOG.error("Plugin '{}' failed: {}.", selected.get().pluginId(), e.getMessage(), e.getCause());
                selected.get().loaded().failed(String.valueOf(e.getMessage()));
            }
            return Optional.empty();
        }
    }

    private Optional<Selected> select(Class<?> point) {
        return plugins.entrySet().stream()
                .flatMap(plugin -> plugin.getValue().stream()
                        .filter(one -> one.is(point))
                        .map(one -> new Selected(plugin.getKey(), one)))
                .min(Comparator.comparing(one -> one.pluginId().equals(DEFAULT_PLUGIN)));
    }
}

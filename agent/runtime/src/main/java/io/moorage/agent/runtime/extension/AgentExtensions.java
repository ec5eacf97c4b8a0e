package io.moorage.agent.runtime.extension;

import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.ExtensionContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** The isolators and resource types that plugins have added to an agent. Thread-safe. */
public final class AgentExtensions implements AutoCloseable {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    private final Path directory;
    private final Map<String, List<GuardedExtension>> plugins = new TreeMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    /** Creates an empty registry that keeps its state below the agent's data directory. */
    public AgentExtensions(Path dataDirectory) {
        this.directory = dataDirectory.toAbsolutePath().resolve("extensions");
    }

    /** Opens a plugin's extensions and closes its previous ones. After an exception the previous ones stay. Blocks. */
    public synchronized void put(String pluginId, List<? extends AgentExtension> extensions) throws ExtensionException {
        var guarded = extensions.stream()
                .map(one -> new GuardedExtension(one, CALL_TIMEOUT))
                .toList();
        try {
            var state = Files.createDirectories(directory.resolve("state").resolve(pluginId));
            for (var one : guarded) {
                one.open(new ExtensionContext(state.toString()));
            }
        } catch (IOException | ExtensionException e) {
            guarded.forEach(GuardedExtension::close);
            throw new ExtensionException(String.valueOf(e.getMessage()), e);
        }
        remove(pluginId);
        plugins.put(pluginId, guarded);
    }

    /** Closes a plugin's extensions and clears its failure. Blocks. */
    public synchronized void remove(String pluginId) {
        failures.remove(pluginId);
        Optional.ofNullable(plugins.remove(pluginId)).ifPresent(old -> old.forEach(GuardedExtension::close));
    }

    /** Records that a configured plugin cannot be loaded. */
    public synchronized void fail(String pluginId, String reason) {
        remove(pluginId);
        failures.put(pluginId, reason);
    }

    /** Returns why a plugin is unhealthy. Does not block. */
    public Optional<String> problem(String pluginId) {
        return Optional.ofNullable(failures.get(pluginId));
    }

    @Override
    public synchronized void close() {
        List.copyOf(plugins.keySet()).forEach(this::remove);
    }
}

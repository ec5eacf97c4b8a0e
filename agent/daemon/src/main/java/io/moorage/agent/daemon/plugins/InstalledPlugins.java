package io.moorage.agent.daemon.plugins;

import io.moorage.agent.daemon.plugins.PluginDirectory.Content;
import io.moorage.api.AgentPluginStatus;
import io.moorage.api.containerizer.Containerizer;
import io.moorage.api.isolation.AgentExtension;
import io.moorage.api.isolation.PortFilter;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SettingChanges;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the registry's extensions in line with the plugin directory. A version that fails to load leaves the previous
 * one running; without a previous one, it blocks launches, or turns reclaim off if it cannot isolate. Not thread-safe.
 */
final class InstalledPlugins {
    /** The scans before a failed load is retried, which doubles each time. A driver may appear after the agent starts. */
    static final int FIRST_RETRY_SCANS = 20;

    private static final Logger LOG = LoggerFactory.getLogger(InstalledPlugins.class);

    private final PluginDirectory directory;
    private final PluginLoader loader;
    private final ExtensionRegistry registry;
    private final Map<String, Attempt> attempts = new TreeMap<>();
    private final Map<String, PluginLoader.Loaded> running = new HashMap<>();
    private Optional<SortedMap<String, Content>> lastScan = Optional.empty();
    private long scans;

    /** The last attempt to load a plugin's files, and the scan at which it was made. */
    private record Attempt(Content content, Optional<String> error, long scan, int retries) {}

    InstalledPlugins(PluginDirectory directory, PluginLoader loader, ExtensionRegistry registry) {
        this.directory = directory;
        this.loader = loader;
        this.registry = registry;
    }

    /** Leaves the built-in plugin for reclaim to the scans, because no launch has to wait for it. */
    void loadAll() throws IOException {
        loader.clear();
        var found = directory.read();
        found.entrySet().removeIf(entry -> isDefaultReclaim(entry.getKey(), entry.getValue()));
        reconcile(found);
    }

    /** Applies manual changes to the directory once two scans agree, so that a file being replaced is not misread. */
    void scan() {
        scans++;
        var found = directory.scan(true);
        if (found.equals(lastScan)) {
            found.ifPresent(this::reconcile);
        }
        lastScan = found;
    }

    private void reconcile(Map<String, Content> found) {
        found.forEach((id, content) -> {
            var last = attempts.get(id);
            if (last == null || !last.content().equals(content)) {
                attempt(id, content, 0);
            } else if (registry.failed(id) && scans - last.scan() >= ((long) FIRST_RETRY_SCANS << last.retries())) {
                attempt(id, content, last.retries() + 1);
            }
        });
        List.copyOf(attempts.keySet()).stream()
                .filter(id -> !found.containsKey(id))
                .forEach(this::deactivate);
    }

    private void attempt(String id, Content content, int retries) {
        var error = Optional.<String>empty();
        try {
            activate(usableZip(content), content.settings());
        } catch (PluginRefusedException e) {
            error = Optional.of(String.valueOf(e.getMessage()));
            LOG.error("Cannot load plugin '{}': {}", id, error.get(), e.getCause());
            if (running.containsKey(id)) {
                LOG.info("The previous version of plugin '{}' is still running.", id);
            } else if (isDefaultReclaim(id, content)
                    || content.zip().filter(ExtensionKind::onlyReclaims).isPresent()) {
                registry.failReclaim(id, error.get());
            } else {
                registry.fail(id, error.get());
            }
        }
        attempts.put(id, new Attempt(content, error, scans, retries));
    }

    private static PluginZip usableZip(Content content) throws PluginRefusedException {
        if (content.error().isPresent()) {
            throw new PluginRefusedException(content.error().get());
        }
        return content.zip().orElseThrow();
    }

    /** Installs or upgrades a plugin. If it is rejected, nothing changes. */
    AgentPluginStatus install(PluginZip zip, SettingChanges changes) throws IOException, PluginRefusedException {
        var id = zip.id().value();
        var settings = changes.applyTo(directory.settings(id));
        try {
            directory.store(zip, settings, () -> {
                activate(zip, settings);
                // A scan reverts to what is on disk if storing fails from here on.
                loaded(id, new Content(List.of(zip.file()), Optional.of(zip), settings, Optional.empty()));
            });
        } catch (PluginRefusedException e) {
            throw running.containsKey(id)
                    ? new PluginRefusedException(e.getMessage() + " The previous version is still running.", e)
                    : e;
        }
        Optional.ofNullable(directory.read().get(id)).ifPresent(content -> loaded(id, content));
        return status(id).orElseThrow();
    }

    private void loaded(String id, Content content) {
        attempts.put(id, new Attempt(content, Optional.empty(), scans, 0));
    }

    /** Loads a plugin again; returns empty if it is not installed. */
    Optional<AgentPluginStatus> restart(String id, SettingChanges changes) throws IOException, PluginRefusedException {
        var content = directory.read().get(id);
        return content == null ? Optional.empty() : Optional.of(install(usableZip(content), changes));
    }

    /** Removes a plugin and returns its last status, or empty if it is not installed. */
    Optional<AgentPluginStatus> remove(String id) throws IOException, PluginRefusedException {
        if (isBuiltIn(id)) {
            throw new PluginRefusedException("The plugin is built in. To turn it off, start the agent with --no-%s."
                    .formatted(id.equals(PortFilter.PLUGIN) ? id : "reclaim"));
        }
        var problem = registry.removalProblem(id);
        if (problem.isPresent()) {
            throw new PluginRefusedException(problem.get());
        }
        var last = status(id);
        if (last.isPresent()) {
            directory.delete(id);
            deactivate(id);
        }
        return last;
    }

    private void activate(PluginZip zip, Map<String, String> settings) throws PluginRefusedException {
        var id = zip.id().value();
        var loaded = loader.load(zip, settings);
        try {
            registry.put(
                    id,
                    loaded.code().extensions(AgentExtension.class),
                    loaded.code().extensions(Containerizer.class));
        } catch (PluginRefusedException e) {
            loader.unloadLater(loaded);
            throw e;
        }
        Optional.ofNullable(running.put(id, loaded)).ifPresent(loader::unloadLater);
        LOG.info("Loaded plugin '{}' {} (SHA-256 {}): {}.", id, zip.version(), zip.sha256(), loaded.provides());
    }

    private void deactivate(String id) {
        registry.remove(id);
        attempts.remove(id);
        Optional.ofNullable(running.remove(id)).ifPresent(loader::unloadLater);
        LOG.info("Removed plugin '{}'.", id);
    }

    /** Omits the built-in plugin for reclaim while it is healthy. The master finds the firewall in this list. */
    List<AgentPluginStatus> statuses() {
        return attempts.keySet().stream()
                .flatMap(id -> status(id).stream())
                .filter(status -> !isBuiltIn(status.id())
                        || status.id().equals(PortFilter.PLUGIN)
                        || !status.reason().isEmpty())
                .toList();
    }

    private static boolean isDefaultReclaim(String id, Content content) {
        return content.builtIn() && !id.equals(PortFilter.PLUGIN);
    }

    private boolean isBuiltIn(String id) {
        return Optional.ofNullable(attempts.get(id))
                .filter(last -> last.content().builtIn())
                .isPresent();
    }

    private Optional<AgentPluginStatus> status(String id) {
        var loaded = Optional.ofNullable(running.get(id));
        return Optional.ofNullable(attempts.get(id)).map(last -> {
            var zip = loaded.map(PluginLoader.Loaded::zip).or(last.content()::zip);
            var rejected = last.error()
                    .map(error -> "The plugin's files have changed and would fail at the next agent start: " + error);
            return new AgentPluginStatus(
                    id,
                    zip.map(PluginZip::version).orElse(""),
                    zip.map(PluginZip::sha256).orElse(""),
                    loaded.map(PluginLoader.Loaded::provides).orElse(""),
                    !registry.failed(id),
                    registry.problem(id).or(() -> rejected).orElse(""));
        });
    }

    void close() {
        registry.close();
        loader.close();
        running.values().forEach(loader::unloadLater);
    }
}

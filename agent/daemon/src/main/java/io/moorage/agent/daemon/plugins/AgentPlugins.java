package io.moorage.agent.daemon.plugins;

import io.moorage.api.AgentPluginStatus;
import io.moorage.api.PluginId;
import io.moorage.hosting.PluginRefusedException;
import io.moorage.hosting.PluginZip;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agent's plugins. One thread executes operators' requests, scans the plugin directory and reports the states. */
public final class AgentPlugins implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentPlugins.class);
    private static final Duration SCAN_INTERVAL = Duration.ofMillis(500);
    private static final Duration LOAD_TIMEOUT = Duration.ofSeconds(30);

    private final InstalledPlugins installed;
    private final RequestSpool requests;
    private final ReportThrottle throttle = new ReportThrottle();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("agent-plugins").factory());
    private String lastError = "";

    /**
     * Creates the plugins of an agent without touching its data directory.
     *
     * @param configured the settings from the agent's flags and config file
     * @param builtIn the plugins that run without being installed
     * @param registry receives the extensions, and is closed with this object
     */
    public AgentPlugins(
            Path agentData,
            Map<PluginId, Map<String, String>> configured,
            List<PluginZip> builtIn,
            ExtensionRegistry registry) {
        var loader = new PluginLoader(PluginDirectory.of(agentData).resolve(".unpacked"), configured, LOAD_TIMEOUT);
        installed = new InstalledPlugins(new PluginDirectory(agentData, builtIn), loader, registry);
        requests = new RequestSpool(agentData);
    }

    /** Loads the installed plugins. Call it with the data directory locked, before any container is recovered. */
    public synchronized void load() throws IOException {
        requests.clear();
        installed.loadAll();
    }

    /** Reports the states of any plugins before returning, then accepts requests and reports changes. */
    public void start(Consumer<List<AgentPluginStatus>> listener) {
        poll(listener);
        long millis = SCAN_INTERVAL.toMillis();
        var unused = thread.scheduleWithFixedDelay(() -> poll(listener), millis, millis, TimeUnit.MILLISECONDS);
    }

    private synchronized void poll(Consumer<List<AgentPluginStatus>> listener) {
        if (thread.isShutdown()) {
            return;
        }
        try {
            installed.scan();
            requests.serve(this::execute);
            lastError = "";
        } catch (IOException | RuntimeException e) {
            if (!lastError.equals(e.toString())) {
                LOG.warn("Cannot update the agent's plugins.", e);
            }
            lastError = e.toString();
        }
        var states = installed.statuses();
        if (throttle.isDue(states, SCAN_INTERVAL)) {
            listener.accept(states);
        }
    }

    private Optional<AgentPluginStatus> execute(RequestSpool.Request request, Path zip)
            throws IOException, PluginRefusedException {
        try {
            return switch (request.action()) {
                case INSTALL -> Optional.of(installed.install(PluginZip.read(zip), request.settings()));
                case RESTART -> installed.restart(request.pluginId(), request.settings());
                case REMOVE -> installed.remove(request.pluginId());
            };
        } catch (PluginRefusedException e) {
            LOG.warn("Rejected plugin '{}': {}", request.pluginId(), e.getMessage(), e.getCause());
            throw e;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        synchronized (this) {
            installed.close();
        }
    }
}

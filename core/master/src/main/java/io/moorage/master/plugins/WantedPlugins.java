package io.moorage.master.plugins;

import io.moorage.api.PluginId;
import io.moorage.engine.command.Command;
import io.moorage.engine.state.WantedPlugin;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.SettingChanges;
import io.moorage.master.plugins.replication.ZipStore;
import io.moorage.master.plugins.status.PluginActionException;
import io.moorage.master.plugins.status.PluginStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings what is hosted in line with what the registry wants and what lies in the folders. One thread of its own reads files and
 * decides; the registry is changed by commands alone.
 */
final class WantedPlugins implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WantedPlugins.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    private final PluginHost host;
    private final PluginZips zips;
    private final ScheduledThreadPoolExecutor thread;
    private final Set<PluginId> claimed = new HashSet<>();
    private final Map<PluginId, String> gaveWay = new HashMap<>();
    private volatile List<PluginStatus> notHosted = List.of();
    private volatile boolean settled;

    WantedPlugins(PluginHost host, PluginZips zips) {
        this.host = host;
        this.zips = zips;
        thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("plugin-folder").factory());
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Hosts what is bundled and not overridden; the operator's zips follow when a leadership begins, for it knows what is wanted. */
    void load() {
        zips.load();
        hostBundled();
        list(List.of());
        thread.scheduleWithFixedDelay(this::look, 0, LOOK_EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void hostBundled() {
        zips.bundled().forEach((id, zip) -> {
            if (host.plugin(id).isEmpty() && !isOverridden(id)) {
                host.add(zips.source(zip, true));
            }
        });
    }

    private boolean isOverridden(PluginId id) {
        return host.led().wanted(id).isPresent()
                || zips.operators().stream()
                        .filter(zip -> zip.id().equals(id))
                        .anyMatch(zip ->
                                !host.led().leads() || zips.rejection(zip).isEmpty());
    }

    /** Returns to the state after {@link #load}, because another leader may replace or remove any plugin. */
    private void standBy() {
        for (var plugin : host.hosted()) {
            var source = plugin.source();
            boolean leaves =
                    source instanceof ChildSource || (source instanceof ZipSource && isOverridden(plugin.id()));
            if (leaves && !isClaimed(plugin.id())) {
                host.drop(plugin.id());
            }
        }
        hostBundled();
    }

    /** Something changed that concerns plugins. From any thread. */
    void settleSoon() {
        run(this::settle);
    }

    /** On the thread of the folders. */
    void run(Runnable action) {
        try {
            thread.execute(() -> {
                try {
                    action.run();
                } catch (RuntimeException e) {
                    LOG.error("Cannot reconcile plugins.", e);
                }
            });
        } catch (RejectedExecutionException closed) {
            LOG.debug("The master is shutting down.", closed);
        }
    }

    void runAfter(Duration pause, Runnable action) {
        thread.schedule(() -> run(action), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Keeps others from changing a plugin; false if somebody does already. */
    boolean claim(PluginId id) {
        return claimed.add(id);
    }

    void release(PluginId id) {
        claimed.remove(id);
    }

    /** A pinned zip that could not take over may try again. */
    void forgetFailure(PluginId id) {
        gaveWay.remove(id);
    }

    boolean isClaimed(PluginId id) {
        return claimed.contains(id);
    }

    /** Whether every zip that was found is hosted or refused, since this master leads. */
    boolean settled() {
        return settled;
    }

    void began() {
        settled = false;
        settleSoon();
    }

    /** What is listed of zips that are not hosted. */
    List<PluginStatus> notHosted() {
        return notHosted;
    }

    /** Files come and go at any time. */
    private void look() {
        run(() -> {
            zips.look();
            settle();
        });
    }

    // ---- what the registry wants

    private void settle() {
        var rows = new ArrayList<PluginStatus>();
        if (host.led().leads()) {
            var found = new LinkedHashMap<PluginId, List<PluginZip>>();
            host.led().wanted().keySet().forEach(id -> found.put(id, new ArrayList<>()));
            zips.operators().stream()
                    .filter(zip -> found.containsKey(zip.id()) || !ZipStore.isReplica(zip))
                    .forEach(zip -> found.computeIfAbsent(zip.id(), id -> new ArrayList<>())
                            .add(zip));
            found.forEach((id, ofId) -> settle(id, ofId).ifPresent(rows::add));
            hostBundled();
            host.hosted().forEach(this::place);
            if (!settled
                    && found.entrySet().stream()
                            .allMatch(one -> host.led().wanted(one.getKey()).isPresent()
                                    || zips.rejection(one.getValue().getFirst()).isPresent())) {
                settled = true;
                host.changed();
            }
        } else {
            standBy();
        }
        list(rows);
    }

    private void list(List<PluginStatus> rows) {
        var all = new ArrayList<>(rows);
        all.addAll(zips.unreadable());
        notHosted = List.copyOf(all);
    }

    private Optional<PluginStatus> settle(PluginId id, List<PluginZip> found) {
        var wanted = host.led().wanted(id);
        if (wanted.isEmpty()) {
            if (!isClaimed(id)) {
                var zip = found.getFirst();
                var rejection = zips.rejection(zip);
                if (rejection.isPresent()) {
                    return Optional.of(
                            PluginStatus.notHosted(id, zip.version(), zip.sha256(), zip.file(), rejection.get()));
                }
                LOG.info("Found plugin '{}' in '{}' and pinned its SHA-256.", id.value(), zip.file());
                submit(new Command.InstallPlugin(id, zip.version(), zip.sha256()));
            }
            return Optional.empty();
        }
        switch (wanted.get().standing()) {
            case WANTED -> {
                return isClaimed(id) ? Optional.empty() : host(id, wanted.get(), found);
            }
            case REMOVED -> {
                host.drop(id);
                forget(id);
            }
            case REPLACED -> goBack(id);
        }
        return Optional.empty();
    }

    /** Hosts the pinned zip, and no other of its id. */
    private Optional<PluginStatus> host(PluginId id, WantedPlugin wanted, List<PluginZip> found) {
        var hosted = host.plugin(id);
        var pinned = found.stream()
                .filter(zip -> zip.sha256().equals(wanted.sha256()))
                .findFirst();
        if (hosted.map(plugin -> plugin.source().sha256()).equals(Optional.of(wanted.sha256()))) {
            hosted.get()
                    .remark(
                            pinned.isPresent()
                                            || Files.exists(Path.of(
                                                    hosted.get().source().name()))
                                    ? ""
                                    : "The plugin is running but will not survive a restart: its zip is no longer in '%s'. Restore it with 'moor plugin install FILE', or remove the plugin with 'moor plugin remove %s'."
                                            .formatted(zips.path(), id.value()));
            return Optional.empty();
        }
        if (pinned.isEmpty()) {
            return Optional.of(missing(id, wanted, found));
        }
        if (hosted.isEmpty()) {
            host.add(zips.source(pinned.get(), false));
        } else if (!wanted.sha256().equals(gaveWay.get(id))) {
            claimed.add(id);
            hosted.get()
                    .replace(zips.source(pinned.get(), false), Optional.empty())
                    .whenComplete((done, error) -> run(() -> {
                        release(id);
                        if (error != null) {
                            gaveWay.put(id, wanted.sha256());
                            LOG.warn("Plugin '{}' keeps running unchanged: {}", id.value(), error.getMessage());
                        }
                    }));
        }
        return Optional.empty();
    }

    PluginStatus missing(PluginId id, WantedPlugin wanted, List<PluginZip> found) {
        var sentence = found.isEmpty()
                ? "Cannot load plugin '%s': its zip (version %s, SHA-256 %s) is not in '%s'. Restore it with 'moor plugin install FILE', or remove the plugin with 'moor plugin remove %s'."
                        .formatted(id.value(), wanted.version(), wanted.sha256(), zips.path(), id.value())
                : "Cannot load plugin '%s': '%s' has SHA-256 %s, but the installed version has %s. To use the new zip, run: moor plugin install %s."
                        .formatted(
                                id.value(),
                                found.getFirst().file(),
                                found.getFirst().sha256(),
                                wanted.sha256(),
                                found.getFirst().file());
        var file = found.isEmpty() ? zips.path() : found.getFirst().file();
        return PluginStatus.notHosted(id, wanted.version(), wanted.sha256(), file, sentence);
    }

    /** To the zip that was brought along, which goes on with the framework. */
    private void goBack(PluginId id) {
        var zip = zips.bundled().get(id);
        var hosted = host.plugin(id);
        if (zip == null) {
            host.drop(id);
            forget(id);
        } else if (hosted.isEmpty()) {
            host.add(zips.source(zip, true));
        } else if (hosted.get().source().bundled()) {
            forget(id);
        } else if (claimed.add(id)) {
            hosted.get()
                    .replace(zips.source(zip, true), Optional.empty())
                    .whenComplete((done, error) -> run(() -> {
                        release(id);
                        if (error != null) {
                            host.drop(id);
                        }
                        settle();
                    }));
        }
    }

    private void forget(PluginId id) {
        if (zips.delete(id, zip -> true)) {
            gaveWay.remove(id);
            submit(new Command.ForgetPlugin(id));
        }
    }

    void submit(Command command) {
        if (!host.offer(command)) {
            LOG.debug("The main loop is not accepting commands; retrying on the next scan.");
        }
    }

    /** Moves a plugin to where the registry says. */
    private void place(HostedPlugin plugin) {
        var source = plugin.source();
        var id = plugin.id();
        if (host.led().isPlaced(source) || !claim(id)) {
            return;
        }
        try {
            plugin.replace(zips.again(source, host.led().outOfProcess(id), SettingChanges.NONE), Optional.empty())
                    .whenComplete((done, error) -> run(() -> {
                        release(id);
                        plugin.remark(error == null ? "" : String.valueOf(error.getMessage()));
                        if (error != null) {
                            LOG.warn(
                                    "Cannot apply the stored location and settings of plugin '{}': {}",
                                    id.value(),
                                    error.getMessage());
                        }
                    }));
        } catch (PluginActionException | IOException e) {
            release(id);
            LOG.warn("Cannot move plugin '{}' to its configured process: {}", id.value(), e.getMessage());
        }
    }

    @Override
    public void close() {
        zips.close();
        thread.shutdownNow();
    }
}

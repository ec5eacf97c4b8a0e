package io.moorage.master.plugins;

import io.moorage.api.Blob;
import io.moorage.api.ClusterId;
import io.moorage.api.Epoch;
import io.moorage.api.PluginId;
import io.moorage.engine.state.Decided;
import io.moorage.engine.state.PluginEntries;
import io.moorage.engine.state.WantedPlugin;
import io.moorage.hosting.SettingChanges;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.loop.Published;
import io.moorage.master.plugins.status.PluginSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What is decided of plugins, as long as this master leads; nothing while it does not. Told by the loop, read by anyone. */
public final class LedPlugins {
    public static final Epoch NO_EPOCH = new Epoch(new ClusterId("none"), 0);

    private final MasterLoop loop;
    private final Map<PluginId, Map<String, String>> configured;
    private volatile Leading leading = new Leading(NO_EPOCH, Decided.EMPTY);
    private volatile Decided seen = Decided.EMPTY;
    private volatile Map<PluginId, WantedPlugin> settled = Map.of();

    /** A leadership and its last known state. */
    private record Leading(Epoch epoch, Decided decided) {}

    LedPlugins(MasterLoop loop, Map<PluginId, Map<String, String>> configured) {
        this.loop = loop;
        this.configured = configured;
    }

    void began(Epoch epoch, Decided decided) {
        leading = new Leading(epoch, decided);
    }

    void ended() {
        seen = Decided.EMPTY;
        leading = new Leading(NO_EPOCH, Decided.EMPTY);
    }

    boolean leads() {
        return !leading.epoch().equals(NO_EPOCH);
    }

    boolean leadsIn(Epoch asked) {
        return leading.epoch().equals(asked);
    }

    /** {@link #NO_EPOCH} while this master does not lead. */
    Epoch epoch() {
        return leading.epoch();
    }

    /** What is released of the plugin's; empty while this master does not lead. */
    Optional<Map<String, Blob>> committed(PluginId id) {
        return leads() ? Optional.of(entries(id)) : Optional.empty();
    }

    PluginEntries entries(PluginId id) {
        return decided().plugin(id).entries();
    }

    long stateBytes() {
        long bytes = 0;
        for (var plugin : decided().plugins().values()) {
            bytes += plugin.entries().bytes();
        }
        return bytes;
    }

    /** The plugins that have a framework but no installed zip: bundled ones, and those in an operator's process. */
    List<PluginId> subscribedWithoutZip() {
        return decided().frameworks().values().stream()
                .filter(framework -> framework.tornDownAt().isEmpty())
                .flatMap(framework -> framework.plugin().stream())
                .filter(id -> wanted(id).isEmpty())
                .toList();
    }

    /** Whether an operator wants the bundled plugin in a process of its own, as an installed one always is. */
    boolean outOfProcess(PluginId id) {
        return decided().plugin(id).outOfProcess();
    }

    /** Whether the plugin was removed and has not been installed since. */
    boolean removed(PluginId id) {
        return decided().plugin(id).removed();
    }

    /** The settings that operators stored in the registry. */
    Map<String, String> storedSettings(PluginId id) {
        return decided().plugin(id).settings();
    }

    /** The stored settings after the given changes, over those of this master's configuration. */
    Map<String, String> settings(PluginId id, SettingChanges changes) {
        return SettingChanges.overlay(configured.getOrDefault(id, Map.of()), changes.applyTo(storedSettings(id)));
    }

    /** Whether the source runs in the process, and with the settings, that the registry specifies. */
    boolean isPlaced(PluginSource source) {
        boolean fromZip = source instanceof ZipSource || source instanceof ChildSource;
        return !fromZip
                || (source instanceof ChildSource == (!source.bundled() || outOfProcess(source.id()))
                        && source.settings().equals(settings(source.id(), SettingChanges.NONE)));
    }

    /** What is released of what operators want. */
    Map<PluginId, WantedPlugin> wanted() {
        var all = new TreeMap<PluginId, WantedPlugin>(Comparator.comparing(PluginId::value));
        decided().plugins().forEach((id, plugin) -> plugin.wanted().ifPresent(one -> all.put(id, one)));
        return all;
    }

    Optional<WantedPlugin> wanted(PluginId id) {
        return decided().plugin(id).wanted();
    }

    /** On the loop, after each turn: whether operators want something else than after the last. */
    boolean changed(Published published) {
        var decided = published.state().decided();
        var now = leading;
        if (published.epoch().equals(Optional.of(now.epoch()))) {
            // Otherwise the state at the election would stay on the heap, including everything deleted since.
            leading = new Leading(now.epoch(), decided);
        }
        if (decided.plugins() == seen.plugins()) {
            return false;
        }
        seen = decided;
        var wanted = wanted();
        boolean changed = !wanted.equals(settled);
        settled = wanted;
        return changed;
    }

    private Decided decided() {
        var now = leading;
        var published = loop.published();
        return published.epoch().equals(Optional.of(now.epoch()))
                ? published.state().decided()
                : now.decided();
    }
}

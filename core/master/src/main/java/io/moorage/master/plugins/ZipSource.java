package io.moorage.master.plugins;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.UnpackedZips;
import io.moorage.master.plugins.status.PluginSource;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A zip whose classes run in this process.
 *
 * @param trusted plugins that may call what ends or leaves the process; bundled ones always may
 */
record ZipSource(
        PluginZip zip, UnpackedZips unpacked, boolean bundled, Set<PluginId> trusted, Map<String, String> settings)
        implements PluginSource {
    @Override
    public PluginId id() {
        return zip.id();
    }

    @Override
    public String name() {
        return zip.file().toString();
    }

    @Override
    public String version() {
        return zip.version();
    }

    @Override
    public String sha256() {
        return zip.sha256();
    }

    @Override
    public Opened open(Consumer<String> lost) throws Exception {
        var origin = LoadedPlugin.Origin.of(bundled, trusted.contains(id()));
        var loaded = LoadedPlugin.load(zip, ExtensionKind.SCHEDULER, settings, origin, unpacked);
        return new Opened(
                zip.version(), loaded.extensions(SchedulerFactory.class).getFirst(), loaded);
    }
}

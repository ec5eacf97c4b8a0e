package io.moorage.master.plugins;

import io.moorage.api.PluginId;
import io.moorage.api.scheduler.SchedulerFactory;
import io.moorage.hosting.ExtensionKind;
import io.moorage.hosting.LoadedPlugin;
import io.moorage.hosting.PluginZip;
import io.moorage.hosting.UnpackedZips;
import io.moorage.master.plugins.status.PluginSource;
import java.util.Map;
import java.util.function.Consumer;

/** A bundled zip, whose classes run in this process. */
record ZipSource(PluginZip zip, UnpackedZips unpacked, Map<String, String> settings) implements PluginSource {
    @Override
    public boolean bundled() {
        return true;
    }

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
        var loaded = LoadedPlugin.load(zip, ExtensionKind.SCHEDULER, settings, LoadedPlugin.Origin.BUNDLED, unpacked);
        return new Opened(
                zip.version(), loaded.extensions(SchedulerFactory.class).getFirst(), loaded);
    }
}

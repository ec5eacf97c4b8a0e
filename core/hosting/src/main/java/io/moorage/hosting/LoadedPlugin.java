package io.moorage.hosting;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The configured extensions of a zip, in their own class loader. Masters, plugin processes and agents all load this way. */
public final class LoadedPlugin implements Closeable {
    private final UnpackedZips unpacked;
    private final Path folder;
    private final Origin origin;
    private final SoloPf4j pf4j;
    private List<Object> extensions = List.of();

    /** Where a zip comes from, which decides how it is checked and cached. */
    public enum Origin {
        /** Part of Moorage. Its unpacked files are kept for the next start. */
        BUNDLED,
        /** Installed, and allowed to start processes and load native code. */
        TRUSTED,
        /** Installed, and rejected if it has a call that terminates or leaves the process. */
        RESTRICTED;

        public static Origin of(boolean bundled, boolean trusted) {
            if (bundled) {
                return BUNDLED;
            }
            return trusted ? TRUSTED : RESTRICTED;
        }
    }

    private LoadedPlugin(UnpackedZips unpacked, Path folder, Origin origin) {
        this.unpacked = unpacked;
        this.folder = folder;
        this.origin = origin;
        this.pf4j = new SoloPf4j(
                folder, origin == Origin.BUNDLED && HostJars.ofThisProcess().includeAllOf(folder));
    }

    /** Loads the extensions of one kind. Runs the plugin's code on this thread, so it may block or throw anything. */
    public static LoadedPlugin load(
            PluginZip zip, ExtensionKind kind, Map<String, String> settings, Origin origin, UnpackedZips unpacked)
            throws IOException, PluginRefusedException {
        SpiVersions.check(zip.requires());
        var plugin = new LoadedPlugin(unpacked, unpacked.take(zip), origin);
        try {
            var index = plugin.pf4j.index();
            var risky = origin == Origin.RESTRICTED ? RiskyCalls.in(plugin.folder) : Optional.<String>empty();
            if (risky.isPresent()) {
                throw new PluginRefusedException(
                        "%s, which can terminate or escape its process. Fix the plugin, or allow it with --trust %s."
                                .formatted(risky.get(), zip.id().value()));
            }
            plugin.pf4j.start();
            plugin.extensions = index.create(kind, settings);
            return plugin;
        } catch (Throwable e) {
            plugin.close();
            throw e;
        }
    }

    /** Returns the extensions of a type, sorted by class name. */
    public <T> List<T> extensions(Class<T> type) {
        return extensions.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Closes the class loader. The extensions must no longer be in use. */
    @Override
    public void close() throws IOException {
        try {
            pf4j.close();
        } finally {
            unpacked.giveBack(folder, origin == Origin.BUNDLED);
        }
    }
}

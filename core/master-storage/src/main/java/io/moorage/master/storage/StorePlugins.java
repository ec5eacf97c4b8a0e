package io.moorage.master.storage;

import io.moorage.api.PluginId;
import io.moorage.api.store.ObjectStore;
import io.moorage.hosting.PluginFolder;
import io.moorage.master.stores.StoreConfig;
import io.moorage.master.stores.StorePurpose;
import io.moorage.master.stores.StoreZips;
import io.moorage.master.stores.UnusableStoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The plugins of a master's stores. Each location is opened once, and stays open because calls may still use it. Thread-safe. */
public final class StorePlugins implements AutoCloseable {
    /** The default store's directory in a master's data. */
    public static final String DEFAULT_DIRECTORY = "store";

    final Path data;

    /** The stores that a release without records of stores has used on this master. */
    final Set<StorePurpose> usedEarlier;

    private final Set<PluginId> ids = new HashSet<>();
    private final Path installed;
    private final List<Path> shipped;
    private final Function<String, Path> unpacked;
    private final Map<Opening, StoreZips> opened = new HashMap<>();

    private record Opening(StorePurpose purpose, String location, Map<PluginId, Map<String, String>> settings) {}

    /** Reads the zips, but loads none. {@code unpacked} returns a directory for a name. */
    public StorePlugins(
            Path data,
            Path installed,
            List<Path> shipped,
            Function<String, Path> unpacked,
            Set<StorePurpose> usedEarlier) {
        this.data = data;
        this.installed = installed;
        this.shipped = List.copyOf(shipped);
        this.unpacked = unpacked;
        this.usedEarlier = Set.copyOf(usedEarlier);
        Stream.concat(Stream.of(installed), shipped.stream())
                .map(PluginFolder::quiet)
                .forEach(folder -> {
                    folder.look(false);
                    folder.all().forEach(zip -> ids.add(zip.id()));
                });
    }

    /** Returns the IDs of the plugins that this master had at its start. */
    public Set<PluginId> ids() {
        return Set.copyOf(ids);
    }

    /** Returns whether it had any, which {@code MOOR_PLUGINS} can prevent. */
    public boolean any() {
        return !ids.isEmpty();
    }

    /** Opens the stores that have a location, and throws if one is invalid. */
    public void load(StoreConfig config) throws IOException {
        for (var purpose : StorePurpose.values()) {
            if (config.location(purpose).isPresent()) {
                open(purpose, config);
            }
        }
    }

    synchronized ObjectStore open(StorePurpose purpose, StoreConfig config) throws IOException {
        // Without its settings, a plugin could turn to another server or account.
        var settings = config.plugins()
                .orElseThrow(
                        () -> new UnusableStoreException(
                                "This master cannot decrypt the setting 'store-settings' yet. If that lasts, ask an operator to set it again."));
        var opening = new Opening(purpose, config.location(purpose).orElseThrow(), settings);
        var zips = opened.get(opening);
        if (zips == null) {
            zips = StoreZips.open(opening.location(), installed, shipped, unpacked.apply(purpose.setting()), settings);
            opened.put(opening, zips);
        }
        return zips.store();
    }

    StoreZips openDefault(String directory, StoreConfig config) throws IOException {
        return StoreZips.open(
                directory,
                installed,
                shipped,
                unpacked.apply("default"),
                config.plugins().orElse(Map.of()));
    }

    @Override
    public synchronized void close() {
        opened.values().forEach(StoreZips::close);
    }
}

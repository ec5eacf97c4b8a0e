package io.moorage.master.storage;

import io.moorage.master.DataDirectory;
import io.moorage.master.MasterConfig;
import io.moorage.master.backup.BackupConfig;
import io.moorage.master.settings.PluginKeys;
import io.moorage.master.settings.Setting;
import io.moorage.master.stores.StoreConfig;
import io.moorage.master.stores.StoreLocations;
import io.moorage.master.stores.StorePurpose;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads what a master's flags say about its stores. */
record StoreFlags(MasterConfig master) {
    StorePlugins storePlugins(DataDirectory data) {
        var shipped = master.plugins().bundled().stream()
                .map(directory -> directory.resolve("stores"))
                .toList();
        var usedEarlier = Stream.of(StorePurpose.values())
                .filter(purpose -> data.hasEarlierStorePlugin(purpose.earlierPlugin()))
                .collect(Collectors.toSet());
        return new StorePlugins(master.dataDir(), data.stores(), shipped, data::unpackedStore, usedEarlier);
    }

    /** Returns {@link MasterConfig#settings}, with what {@code --set} says of the stores' plugins. */
    Map<String, String> settingFlags(StorePlugins stores) {
        var ofStores = new HashMap<>(master.plugins().settings());
        ofStores.keySet().retainAll(stores.ids());
        var flags = new HashMap<>(master.settings());
        if (!ofStores.isEmpty()) {
            flags.putIfAbsent(Setting.STORE_SETTINGS.name(), PluginKeys.format(ofStores));
        }
        return flags;
    }

    /** The flags name the stores in force, because a restore and a joining host need them before they have a registry. */
    BackupConfig backups(StoreConfig stores) {
        var flags = new HashMap<>(master.sharedFlags().values());
        stores.archive().ifPresent(location -> flags.put(Setting.ARCHIVE.name(), location));
        stores.backups().ifPresent(location -> flags.put(Setting.BACKUPS.name(), location));
        stores.bundles().ifPresent(location -> flags.put(Setting.BUNDLES.name(), location));
        stores.plugins().ifPresent(inForce -> {
            var replaced = new HashMap<>(master.plugins().settings());
            replaced.keySet().retainAll(inForce.keySet());
            PluginKeys.flatten(replaced).keySet().forEach(name -> flags.remove("plugin." + name));
            PluginKeys.flatten(inForce).forEach((name, value) -> flags.put("plugin." + name, value));
        });
        var own = StoreLocations.normalized(
                master.dataDir().resolve(StorePlugins.DEFAULT_DIRECTORY).toString());
        return new BackupConfig(
                stores.backups().or(stores::archive).orElse(own),
                flags,
                master.sharedFlags().files(),
                stores.backups().isEmpty());
    }
}

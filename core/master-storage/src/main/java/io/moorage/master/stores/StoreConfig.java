package io.moorage.master.stores;

import io.moorage.api.PluginId;
import io.moorage.master.settings.Setting;
import io.moorage.master.settings.Settings;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that say where a cluster's stores are. A location is {@link StoreLocations#normalized}.
 *
 * @param plugins the settings of the stores' plugins; absent while this master cannot decrypt them
 */
public record StoreConfig(
        Optional<String> archive,
        Optional<String> backups,
        Optional<String> bundles,
        Optional<Map<PluginId, Map<String, String>>> plugins) {
    /** Returns nothing for a main store that is the default one, and for another purpose that shares the main store. */
    public Optional<String> location(StorePurpose purpose) {
        return switch (purpose) {
            case MAIN -> archive;
            case BACKUPS -> backups.filter(any -> !backups.equals(archive));
            case BUNDLES -> bundles;
        };
    }

    /** Returns whether the setting for backups names the archive. */
    public boolean backsUpToArchive() {
        return backups.isPresent() && backups.equals(archive);
    }

    public boolean backsUpToBundleStore() {
        return bundles.isPresent()
                ? bundles.equals(backups)
                : location(StorePurpose.BACKUPS).isEmpty();
    }

    /** Omits the plugins' settings, which can hold credentials. */
    @Override
    public String toString() {
        return "StoreConfig";
    }

    public static StoreConfig of(Settings settings) {
        return new StoreConfig(
                settings.find(Setting.ARCHIVE).map(StoreLocations::normalized),
                settings.find(Setting.BACKUPS).map(StoreLocations::normalized),
                settings.find(Setting.BUNDLES).map(StoreLocations::normalized),
                settings.isUnreadable(Setting.STORE_SETTINGS)
                        ? Optional.empty()
                        : Optional.of(settings.find(Setting.STORE_SETTINGS).orElse(Map.of())));
    }
}

package io.moorage.master.bundles;

import io.moorage.master.settings.Setting;
import io.moorage.master.settings.Settings;

/**
 * The limits of uploads.
 *
 * @param quotaBytes the size of all bundles and images of one tenant
 */
public record BundleConfig(long bundleBytesMax, long quotaBytes) {
    public static BundleConfig of(Settings settings) {
        return new BundleConfig(settings.get(Setting.BUNDLE_MAX), settings.get(Setting.BUNDLE_QUOTA));
    }
}

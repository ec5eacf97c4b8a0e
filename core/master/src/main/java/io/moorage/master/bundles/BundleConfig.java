package io.moorage.master.bundles;

import java.util.Optional;

/**
 * The settings of bundles.
 *
 * @param location an absolute path or {@code SCHEME://...}; absent for the archive's store, or else the master's own directory
 * @param bundleBytesMax the limit for a directory; an image is limited by the quota
 * @param quotaBytes the limit for each tenant
 */
public record BundleConfig(Optional<String> location, long bundleBytesMax, long quotaBytes) {
    public static final BundleConfig DEFAULT = new BundleConfig(Optional.empty(), 1L << 30, 50L << 30);
}

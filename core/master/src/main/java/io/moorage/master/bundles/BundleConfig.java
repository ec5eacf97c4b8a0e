package io.moorage.master.bundles;

/**
 * The limits of uploads.
 *
 * @param quotaBytes the size of all bundles and images of one tenant
 */
public record BundleConfig(long bundleBytesMax, long quotaBytes) {}

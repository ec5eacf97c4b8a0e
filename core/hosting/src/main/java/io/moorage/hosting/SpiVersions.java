package io.moorage.hosting;

import java.util.List;
import org.pf4j.DefaultVersionManager;

/**
 * The versions of the plugin SPI that this build implements. A release only adds to the SPI, so it also implements every
 * earlier version.
 */
public final class SpiVersions {
    /** Oldest first. Add a version with the first type or method whose {@code since} names it. */
    private static final List<String> ALL = List.of("0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0");

    public static final String CURRENT = ALL.getLast();

    private SpiVersions() {}

    /** Checks that a {@code plugin.requires} value accepts one of the versions. A bare x.y.z is a minimum. */
    public static void check(String requires) throws PluginRefusedException {
        var constraint = constraint(requires);
        var versions = new DefaultVersionManager();
        try {
            if (ALL.stream().anyMatch(version -> versions.checkVersionConstraint(version, constraint))) {
                return;
            }
        } catch (RuntimeException e) {
            throw new PluginRefusedException(
                    "The plugin.requires value '%s' is not a valid version.".formatted(requires), e);
        }
        throw new PluginRefusedException(
                "The plugin requires version %s of the plugin SPI, but this host has %s. Use a compatible version of the plugin, or upgrade Moorage."
                        .formatted(requires, CURRENT));
    }

    /** Translates spellings that PF4J rejects: a leading v, Maven's -SNAPSHOT, and a comma or space between bounds. */
    private static String constraint(String requires) {
        var plain = requires.replaceAll("v(?=[0-9])|-SNAPSHOT", "").replaceAll("(?<=[0-9])[ ,]+(?=[<>])", " & ");
        return plain.matches("[0-9]+\\.[0-9]+\\.[0-9]+") ? ">=" + plain : plain;
    }

    /** Returns whether a version is newer than {@link #CURRENT}, or is not a valid version. */
    public static boolean isUnknown(String version) {
        try {
            return new DefaultVersionManager().compareVersions(version, CURRENT) > 0;
        } catch (RuntimeException e) {
            return true;
        }
    }
}

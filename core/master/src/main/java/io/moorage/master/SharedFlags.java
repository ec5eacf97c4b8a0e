package io.moorage.master;

import java.nio.file.Path;
import java.util.Map;

/**
 * The flags of a master that are no settings, but also apply on another host. Backups include them.
 *
 * @param values by their keys in a config file
 * @param files the files that those flags name, by the same keys
 */
public record SharedFlags(Map<String, String> values, Map<String, Path> files) {
    public static final SharedFlags NONE = new SharedFlags(Map.of(), Map.of());

    public SharedFlags {
        values = Map.copyOf(values);
        files = Map.copyOf(files);
    }

    /** Omits the flags, which can hold credentials. */
    @Override
    public String toString() {
        return "SharedFlags";
    }
}

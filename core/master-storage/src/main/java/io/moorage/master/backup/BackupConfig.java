package io.moorage.master.backup;

import java.nio.file.Path;
import java.util.Map;

/**
 * The location of automatic backups, and the flags that they include.
 *
 * @param location an absolute path, or {@code SCHEME://...}
 * @param flags the master's flags that also apply on another host, by their keys in a config file
 * @param files the files that those flags name, by the same keys
 * @param byDefault whether no setting names the location, so that backups go to the main store
 */
public record BackupConfig(String location, Map<String, String> flags, Map<String, Path> files, boolean byDefault) {
    public BackupConfig {
        flags = Map.copyOf(flags);
        files = Map.copyOf(files);
    }

    /** Omits the flags, which can hold credentials. */
    @Override
    public String toString() {
        return "BackupConfig";
    }
}

package io.moorage.master.backup;

import io.moorage.api.ClusterId;
import io.moorage.codec.RecordCodec;
import io.moorage.link.Capabilities;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/**
 * The first entry of a backup file.
 *
 * @param capabilities those of the master that wrote it; a reader that lacks one could drop state silently
 * @param plugins the IDs of the included plugin zips
 * @param missingPlugins installed plugins whose zip the master did not have
 */
public record BackupManifest(
        int version,
        ClusterId clusterId,
        Instant takenAt,
        List<String> capabilities,
        List<String> plugins,
        List<String> missingPlugins) {
    static final int VERSION = 1;
    static final RecordCodec<BackupManifest> CODEC = RecordCodec.json(BackupManifest.class);

    public BackupManifest {
        capabilities = List.copyOf(capabilities);
        plugins = List.copyOf(plugins);
        missingPlugins = List.copyOf(missingPlugins);
    }

    /** Rejects a backup that this version cannot restore completely. */
    public void checkSupported() throws IOException {
        if (version > VERSION || !Capabilities.MASTER.containsAll(capabilities)) {
            throw new IOException(
                    "The backup was written by a newer version of Moorage. Restore it with that version.");
        }
    }
}

package io.moorage.master.backup;

import io.moorage.api.ClusterId;
import io.moorage.codec.RecordCodec;
import io.moorage.link.Capabilities;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;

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

    /** The capabilities that stored backups list, and that every master now has without advertising them. Never remove one. */
    private static final List<String> BUILT_IN = List.of("""
            agent-unregister archive bundles capabilities config-files connection-counts devices disk-account
            drain-moves exec executors file-updates health-checks image-users key-rotation membership mesh
            mesos-images models named-volumes networks notify plugin-settings port-forward protect-monitoring
            protect-services reclaim registry-position renewed-tokens restore rules secret-updates secrets
            stored-images task-files task-groups task-usage temporary-mounts unmasked-frames withdrawals
            """.split("\\s+", 0));

    public BackupManifest {
        capabilities = List.copyOf(capabilities);
        plugins = List.copyOf(plugins);
        missingPlugins = List.copyOf(missingPlugins);
    }

    /** Rejects a backup that this version cannot restore completely. */
    public void checkSupported() throws IOException {
        if (version > VERSION
                || !BUILT_IN.containsAll(Capabilities.missing(Set.copyOf(capabilities), Capabilities.MASTER))) {
            throw new IOException(
                    "The backup was written by a newer version of Moorage. Restore it with that version.");
        }
    }
}

package io.moorage.master.backup;

import io.moorage.api.ClusterId;
import io.moorage.codec.RecordCodec;
import io.moorage.master.DataDirectory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The table of contents of a backup in a store. It is written last, so a backup is complete or absent.
 *
 * @param location the store that it was written to
 * @param flags as in {@link BackupConfig}
 * @param warnings what the master could not include
 */
public record BackupIndex(
        Summary summary, String location, Map<String, String> flags, List<Entry> entries, List<String> warnings) {
    /** The path of the {@link BackupFile}. */
    public static final String STATE = "state";

    public static final String CLUSTER_SECRET = "cluster.secret";

    /** The directory of the store's keys, also in a master's data. */
    public static final String STORE_KEYS = DataDirectory.STORE_KEYS;

    /** The prefix of batches of task records. Paths not named here are relative to the data directory. */
    public static final String HISTORY = "history/";

    public static final String USAGE = "usage/";
    public static final String UPLOADS = "store/";

    /** The prefix of the files that flags name, which is followed by the flag. */
    public static final String FLAG_FILES = "restored/";

    static final RecordCodec<BackupIndex> CODEC = RecordCodec.json(BackupIndex.class);

    /**
     * The facts that a leader keeps in memory.
     *
     * @param commit the index of the registry's last commit
     * @param bytes the size before compression
     * @param bundles the keys of the manifests of the bundles that it needs from the same store
     */
    public record Summary(ClusterId clusterId, long commit, Instant takenAt, long bytes, List<String> bundles) {
        public Summary {
            bundles = List.copyOf(bundles);
        }
    }

    /** A file, with the IDs of its chunks in order. */
    public record Entry(String path, long bytes, List<String> chunks) {
        public Entry {
            chunks = List.copyOf(chunks);
        }
    }

    public BackupIndex {
        flags = Map.copyOf(flags);
        entries = List.copyOf(entries);
        warnings = List.copyOf(warnings);
    }

    /** Returns whether a cluster cannot be restored without the file. Backups share no such file, so damage to it costs only one. */
    public static boolean isEssential(String path) {
        return Stream.of(HISTORY, USAGE, UPLOADS).noneMatch(path::startsWith);
    }

    /** Omits the flags, which can hold credentials. */
    @Override
    public String toString() {
        return summary.toString();
    }
}

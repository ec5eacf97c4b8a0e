package io.moorage.server.backup;

import io.moorage.master.backup.BackupIndex;
import io.moorage.master.stores.StoreLocations;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The config file of a restored master: the old flags, adapted to the new host.
 *
 * @param store where the backup was found, which may be a copy of the old store
 * @param overrides the settings that were needed to read it
 */
record RestoredConfig(Path data, Path clusterSecret, String store, Map<String, String> overrides) {
    private static final List<String> STORE_FLAGS = List.of("backups", "archive", "bundles");

    String text(BackupIndex backup) {
        var flags = new TreeMap<>(backup.flags());
        flags.putAll(overrides);
        STORE_FLAGS.forEach(flag -> flags.replace(flag, StoreLocations.normalized(backup.location()), store));
        for (var entry : backup.entries()) {
            if (entry.path().startsWith(BackupIndex.FLAG_FILES)) {
                flags.put(
                        entry.path().substring(BackupIndex.FLAG_FILES.length()),
                        data.resolve(entry.path()).toString());
            } else if (entry.path().equals(BackupIndex.CLUSTER_SECRET)) {
                flags.put("cluster-secret", clusterSecret.toString());
            }
        }
        var text = new StringBuilder("# The leader's flags at %s, without those of its host.\n"
                .formatted(backup.summary().takenAt()));
        flags.forEach(
                (key, value) -> text.append(escaped(key, "._-/") + "=" + escaped(value, "._-/:,=@+*?&%|;{}[]") + "\n"));
        return text.toString();
    }

    private static String escaped(String text, String plain) {
        return text.chars()
                .mapToObj(c -> (c < 128 && Character.isLetterOrDigit(c)) || plain.indexOf(c) >= 0
                        ? Character.toString(c)
                        : "\\u%04x".formatted(c))
                .collect(Collectors.joining());
    }
}

package io.moorage.master.backup;

import io.moorage.api.cluster.ClusterLineage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Selects the backup to restore. It never falls back to an older one by itself, because that loses changes. */
public final class BackupChoice {
    private BackupChoice() {}

    /** Returns the backup with this name or number, or else the newest. */
    public static BackupName of(BackupRepository repository, Optional<String> wanted) throws IOException {
        var names = repository.names();
        if (names.isEmpty()) {
            throw new IOException(
                    "The store has no backups in '%s'. Check its location, and that the recovery key is that of this cluster."
                            .formatted(repository.directory()));
        }
        if (wanted.isPresent()) {
            return names.stream()
                    .filter(name ->
                            List.of(name.text(), Long.toString(name.number())).contains(wanted.get()))
                    .findFirst()
                    .orElseThrow(() -> new IOException(
                            "Backup '%s' does not exist. Add --list to see all.".formatted(wanted.get())));
        }
        var newest = names.getFirst();
        var other = names.stream()
                .filter(name -> !name.series().equals(newest.series()))
                .findFirst();
        if (other.isPresent()
                && (other.get().number() >= newest.series().first() || !isOfRestoredCluster(repository, newest))) {
            throw new IOException(
                    "The store has backups of several clusters with one secret. '%s' is the newest, but its cluster may have started empty. '%s' is the last of another. Choose one with --backup NAME."
                            .formatted(newest.text(), other.get().text()));
        }
        return newest;
    }

    /** Returns the error for a damaged backup, which names the next older one. */
    public static IOException damaged(BackupRepository repository, BackupName name, DamagedBackupException cause)
            throws IOException {
        var advice = repository.names().stream()
                .filter(other -> other.number() < name.number())
                .findFirst()
                .map(older -> "To use the previous one, add --backup %s.".formatted(older.text()))
                .orElse("There is no older one.");
        return new IOException(
                "Backup '%s' is damaged. %s %s".formatted(name.text(), cause.getMessage(), advice), cause);
    }

    private static boolean isOfRestoredCluster(BackupRepository repository, BackupName name) throws IOException {
        try {
            return ClusterLineage.restoredAt(repository.index(name).summary().clusterId())
                    .isPresent();
        } catch (DamagedBackupException e) {
            throw damaged(repository, name, e);
        }
    }
}

package io.moorage.master.restore;

import io.moorage.api.ClusterId;
import io.moorage.codec.DiskFiles;
import io.moorage.engine.change.IssuedToken;
import io.moorage.master.DataDirectory;
import io.moorage.master.backup.BackupChoice;
import io.moorage.master.backup.BackupIndex;
import io.moorage.master.backup.BackupName;
import io.moorage.master.backup.BackupRepository;
import io.moorage.master.backup.DamagedBackupException;
import io.moorage.master.backup.StoredRevocations;
import io.moorage.master.bundles.BundleObjects;
import io.moorage.master.storage.StorePlugins;
import io.moorage.master.storecopy.CopiedStore;
import io.moorage.master.stores.EncryptedStore;
import io.moorage.master.stores.ObjectStream;
import io.moorage.master.stores.StoreDirectory;
import io.moorage.master.taskhistory.HistoryConfig;
import io.moorage.master.taskhistory.HistoryExport;
import io.moorage.master.taskhistory.TaskHistory;
import io.moorage.trust.ClusterSecret;
import io.moorage.trust.Keyring;
import io.moorage.trust.RecoveryKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Fills a master's data directory from a backup in a store, which it only reads. For one use; blocks. */
public final class StoreRestore {
    /** The config file with the old flags, relative to the data directory. */
    public static final String CONFIG = BackupIndex.FLAG_FILES + "master.properties";

    private final BackupRepository repository;
    private final BackupName name;
    private final boolean skipDamaged;
    private final Optional<Path> from;
    private final boolean trial;
    private final List<String> warnings = new ArrayList<>();
    private long damagedRecords;

    /** The backup that was restored, the ID of the new cluster, and what is missing. */
    public record Restored(BackupIndex backup, ClusterId clusterId, List<String> warnings) {}

    /**
     * Reads nothing yet.
     *
     * @param from the repository's directory, if it is one
     * @param skipDamaged whether damaged history, usage and uploads cause a warning instead of a failure
     * @param trial whether to leave out the objects of a store, which can be far larger than the backup
     */
    public StoreRestore(
            BackupRepository repository, Optional<Path> from, BackupName name, boolean skipDamaged, boolean trial) {
        this.from = from;
        this.trial = trial;
        this.repository = repository;
        this.name = name;
        this.skipDamaged = skipDamaged;
    }

    /**
     * Restores into a missing or empty directory. After a failure the directory is still empty.
     *
     * @param config returns the text of {@link #CONFIG}
     */
    public Restored into(Path directory, Path secretFile, Function<BackupIndex, String> config, Instant now)
            throws IOException, InterruptedException {
        DataRestore.requireEmpty(directory);
        var staging = createPrivate(directory.resolve(DataDirectory.RESTORING));
        try {
            var index = repository.index(name);
            warnings.addAll(index.warnings());
            var data = staging.resolve("data");
            var files = new ArrayList<BackupIndex.Entry>();
            for (var entry : index.entries()) {
                if (List.of(BackupIndex.STATE, BackupIndex.CLUSTER_SECRET).contains(entry.path())) {
                    download(entry, staging);
                } else {
                    files.add(entry);
                }
            }
            var secret = secretToWrite(staging.resolve(BackupIndex.CLUSTER_SECRET), secretFile);
            var restored = DataRestore.restore(staging.resolve(BackupIndex.STATE), data, now, endedTokens());
            restoreFiles(files, data);
            takeOverStore(index, data);
            if (damagedRecords > 0) {
                warnings.add("Unreadable records were left out of the task history: %d.".formatted(damagedRecords));
            }
            checkBundles(index, Keyring.ofStore(repository.key(), data.resolve(BackupIndex.STORE_KEYS)));
            Files.writeString(createFile(data, CONFIG), config.apply(index));
            DiskFiles.syncTree(data);
            if (secret.isPresent()) {
                secret.get().writeTo(secretFile);
            }
            try (var parts = Files.list(data)) {
                for (var part : parts.toList()) {
                    Files.move(part, directory.resolve(data.relativize(part)));
                }
            }
            return new Restored(index, restored.clusterId(), List.copyOf(warnings));
        } catch (DamagedBackupException e) {
            throw BackupChoice.damaged(repository, name, e);
        } finally {
            DiskFiles.deleteTree(staging);
            DiskFiles.sync(directory);
        }
    }

    private Optional<ClusterSecret> secretToWrite(Path downloaded, Path target) throws IOException {
        if (!Files.exists(downloaded)) {
            return Optional.empty();
        }
        if (!Files.exists(target)) {
            return Optional.of(ClusterSecret.read(downloaded));
        }
        if (!RecoveryKey.of(ClusterSecret.read(target))
                .text()
                .equals(repository.key().text())) {
            throw new IOException(
                    "'%s' holds the secret of another cluster. Move it aside, or specify another file with --cluster-secret."
                            .formatted(target));
        }
        return Optional.empty();
    }

    private Optional<List<IssuedToken>> endedTokens() throws IOException {
        var revocations = new StoredRevocations(repository);
        var markers = new ArrayList<IssuedToken>();
        for (var key : revocations.keys()) {
            try {
                markers.addAll(revocations.read(key));
            } catch (DamagedBackupException e) {
                skip("A list of revoked tokens is damaged, so confirming the restore revokes every token.", e);
                return Optional.empty();
            }
        }
        return Optional.of(markers);
    }

    private void restoreFiles(List<BackupIndex.Entry> entries, Path data) throws IOException {
        try (var history = new TaskHistory(
                data.resolve("history"), () -> HistoryConfig.DEFAULT, () -> false, InstantSource.system())) {
            for (var entry : entries) {
                try {
                    if (entry.path().startsWith(BackupIndex.HISTORY)) {
                        var batch = new ByteArrayOutputStream();
                        repository.copy(name, entry, batch);
                        history.add(HistoryExport.decode(batch.toByteArray(), () -> damagedRecords++));
                    } else {
                        download(entry, data);
                    }
                } catch (DamagedBackupException e) {
                    if (BackupIndex.isEssential(entry.path())) {
                        throw e;
                    }
                    Files.deleteIfExists(data.resolve(entry.path()));
                    skip("'%s' cannot be restored. %s".formatted(entry.path(), e.getMessage()), e);
                }
            }
        }
    }

    /** A copy and a default store cannot be used where they are, so their objects become the new master's default store. */
    private void takeOverStore(BackupIndex index, Path data) throws IOException {
        List<StoreDirectory.Stored> objects = List.of();
        if (repository.store() instanceof CopiedStore copy) {
            warnings.addAll(copy.warnings());
            objects = copy.all();
        } else if (!index.flags().containsKey("archive") && !index.flags().containsKey("backups") && from.isPresent()) {
            objects = new StoreDirectory(from.get()).listWithLogs();
        }
        for (var object : trial ? List.<StoreDirectory.Stored>of() : objects) {
            var path = StorePlugins.DEFAULT_DIRECTORY + "/" + object.key();
            Files.deleteIfExists(data.resolve(path));
            try (var out = Files.newOutputStream(createFile(data, path))) {
                new ObjectStream(repository.store(), object.key(), 0, Long.MAX_VALUE).transferTo(out);
            } catch (DamagedBackupException e) {
                Files.delete(data.resolve(path));
                skip("The copy of '%s' is damaged.".formatted(object.key()), e);
            }
        }
    }

    private void checkBundles(BackupIndex index, Keyring keys) throws IOException {
        var objects = new BundleObjects(new EncryptedStore(repository.store(), keys));
        var intact = new HashSet<String>();
        for (var manifest : index.summary().bundles()) {
            try {
                for (var key : objects.keys(manifest)) {
                    if (!intact.contains(key)) {
                        objects.read(key);
                        intact.add(key);
                    }
                }
            } catch (NoSuchFileException e) {
                skip(BundleObjects.describeLoss(manifest), e);
            }
        }
    }

    private void skip(String loss, IOException cause) throws IOException {
        if (!skipDamaged) {
            throw new IOException(
                    "Backup '%s' is damaged. %s Add --skip-damaged to restore the rest, or choose another with --backup."
                            .formatted(name.text(), loss),
                    cause);
        }
        warnings.add(loss);
    }

    private void download(BackupIndex.Entry entry, Path directory) throws IOException {
        try (var out = Files.newOutputStream(createFile(directory, entry.path()))) {
            repository.copy(name, entry, out);
        }
    }

    static Path createFile(Path directory, String path) throws IOException {
        var file = directory.resolve(path).normalize();
        if (!file.startsWith(directory.normalize())) {
            throw new IOException("The backup has the invalid path '%s'.".formatted(path));
        }
        createPrivate(file.resolveSibling(""));
        return Files.createFile(
                file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    private static Path createPrivate(Path directory) throws IOException {
        Files.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return directory;
    }
}

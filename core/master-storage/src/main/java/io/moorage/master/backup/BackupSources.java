package io.moorage.master.backup;

import io.moorage.engine.state.ClusterState;
import io.moorage.master.bundles.BundleObjects;
import io.moorage.master.bundles.BundleReferences;
import io.moorage.master.bundles.Bundles;
import io.moorage.master.taskhistory.TaskHistory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The places from which a leader collects a backup.
 *
 * @param data the master's data directory
 * @param bundlesInStore whether bundles are in the store of the backups, which then need no copy of them
 * @param commit the index of the registry's last commit
 */
public record BackupSources(
        Path data,
        BackupKeys keys,
        TaskHistory history,
        Bundles bundles,
        BooleanSupplier bundlesInStore,
        LongSupplier commit) {
    private static final List<String> ZIP_DIRECTORIES = List.of("stores", "node-providers", "secret-stores");

    /** Files that a repeated attempt can reuse come first. */
    void addTo(BackupWriter writer, BackupConfig config, ClusterState state, Instant now) throws IOException {
        history.export((number, batch) -> writer.add(BackupIndex.HISTORY + number, batch))
                .ifPresent(writer::warn);
        addFiles(writer, "usage", "*.zip");
        addBundles(writer, state);
        addState(writer, state, now);
        for (var key : keys.read().entrySet()) {
            writer.add(key.getKey(), key.getValue());
        }
        for (var directory : ZIP_DIRECTORIES) {
            addFiles(writer, directory, "*.zip");
        }
        for (var flag : config.files().entrySet()) {
            var file = flag.getValue();
            if (!Files.isRegularFile(file)
                    || !Files.isReadable(file)
                    || !addFile(writer, BackupIndex.FLAG_FILES + flag.getKey(), file)) {
                writer.warn(
                        "The backup lacks '%s' of --%s, which is not a readable file.".formatted(file, flag.getKey()));
            }
        }
    }

    private void addState(BackupWriter writer, ClusterState state, Instant now) throws IOException {
        var file = data.resolve("store-backup.tmp");
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            BackupFile.write(state, data.resolve("plugins"), now, file);
            BackupFile.verify(file)
                    .missingPlugins()
                    .forEach(id ->
                            writer.warn("The backup lacks the zip of plugin '%s'. Install it again.".formatted(id)));
            try (var in = Files.newInputStream(file)) {
                writer.add(BackupIndex.STATE, in);
            }
        } finally {
            Files.delete(file);
        }
    }

    private void addBundles(BackupWriter writer, ClusterState state) throws IOException {
        if (bundles.hasNone()) {
            return;
        }
        var objects = new BundleObjects(bundles.store());
        var manifests = objects.manifests(BundleReferences.in(state));
        if (bundlesInStore.getAsBoolean()) {
            writer.needBundles(manifests);
            return;
        }
        var added = new HashSet<String>();
        for (var manifest : manifests) {
            try {
                for (var key : objects.keys(manifest)) {
                    if (added.add(key) && !writer.reuse(BackupIndex.UPLOADS + key)) {
                        writer.add(BackupIndex.UPLOADS + key, objects.read(key));
                    }
                }
            } catch (NoSuchFileException lost) {
                writer.warn(BundleObjects.describeLoss(manifest));
            }
        }
    }

    private void addFiles(BackupWriter writer, String directory, String glob) throws IOException {
        if (Files.isDirectory(data.resolve(directory))) {
            try (var files = Files.newDirectoryStream(data.resolve(directory), glob)) {
                for (var file : files) {
                    addFile(writer, data.relativize(file).toString(), file);
                }
            }
        }
    }

    /** Returns false if the file has just been deleted, as old usage files are. */
    private static boolean addFile(BackupWriter writer, String path, Path file) throws IOException {
        InputStream in;
        try {
            in = Files.newInputStream(file);
        } catch (NoSuchFileException deleted) {
            return false;
        }
        try (in) {
            writer.add(path, in);
        }
        return true;
    }
}

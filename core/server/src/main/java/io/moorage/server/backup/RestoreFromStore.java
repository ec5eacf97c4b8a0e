package io.moorage.server.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.PluginId;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.UserFile;
import io.moorage.cli.command.Verb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.codec.DiskFiles;
import io.moorage.master.backup.BackupChoice;
import io.moorage.master.backup.BackupRepository;
import io.moorage.master.backup.DamagedBackupException;
import io.moorage.master.restore.StoreRestore;
import io.moorage.master.storage.StorePlugins;
import io.moorage.master.storecopy.CopiedStore;
import io.moorage.master.stores.StoreLocations;
import io.moorage.master.stores.StoreZips;
import io.moorage.server.options.ConfigFile;
import io.moorage.server.process.BundledPlugins;
import io.moorage.trust.RecoveryKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The work of {@code moor restore --from}. */
record RestoreFromStore(Verb verb, StoreRestoreOptions options, Map<PluginId, Map<String, String>> settings) {
    private static final Path SERVICE_DATA = Path.of("/var/lib/moorage/master");
    private static final Path SERVICE_SECRET = Path.of("/etc/moor/cluster.secret");

    void run(Optional<Path> data) throws InterruptedException {
        if (options.from.orElse("").isBlank() || options.recoveryKey.isEmpty()) {
            throw usage("A restore from a store needs --from STORE and --recovery-key FILE.");
        }
        if (data.isEmpty() && !options.trial && !options.list && !"root".equals(System.getProperty("user.name"))) {
            throw usage("Specify --data DIR, or run the command as root.");
        }
        var key = readKey(options.recoveryKey.get());
        var copy = StoreLocations.directory(location()).filter(CopiedStore::isCopy);
        try (var scratch = new Scratch(verb.invocation());
                var zips = open(scratch.directory)) {
            var repository =
                    new BackupRepository(copy.isPresent() ? new CopiedStore(copy.get(), key) : zips.store(), key);
            if (options.list) {
                list(repository);
            } else if (options.trial) {
                verb.answer(restore(
                        repository, scratch.directory.resolve("data"), scratch.directory.resolve("cluster.secret")));
                verb.say("The backup can be restored. The trial has changed nothing.");
            } else {
                restoreForUse(
                        repository, data.orElse(SERVICE_DATA).toAbsolutePath().normalize());
            }
        } catch (IOException e) {
            throw BackupVerb.failed("Cannot restore from '%s'.".formatted(location()), e);
        }
    }

    private void restoreForUse(BackupRepository repository, Path data) throws IOException, InterruptedException {
        var secret = options.clusterSecret
                .orElse(
                        data.equals(SERVICE_DATA)
                                ? SERVICE_SECRET
                                : verb.invocation().moorHome().resolve("cluster.secret"))
                .toAbsolutePath()
                .normalize();
        var config = data.resolve(StoreRestore.CONFIG);
        var result = restore(repository, data, secret);
        // 'moor setup' rejects a cluster without a cluster secret.
        var next = data.equals(SERVICE_DATA) && secret.equals(SERVICE_SECRET) && Files.exists(secret)
                ? "moor setup master"
                : "moor master --data %s --config %s --http ADDRESS:5050".formatted(data, config);
        verb.answer(result.put("data", data.toString())
                .put("config", config.toString())
                .put("next", next));
        verb.say("Restored into '%s'. The old flags are in '%s'.".formatted(data, config));
        verb.say("1. Make sure that no old master is running.");
        verb.say("2. Start this master at an address that the agents know: " + next);
        verb.say("3. Run 'moor restore --status'. Nothing is killed, launched or deleted until you confirm.");
    }

    private ObjectNode restore(BackupRepository repository, Path data, Path secret)
            throws IOException, InterruptedException {
        var name = BackupChoice.of(repository, options.backup);
        verb.say("Reading backup '%s'.".formatted(name.text()));
        var store = repository.store() instanceof CopiedStore
                ? data.resolve(StorePlugins.DEFAULT_DIRECTORY).toString()
                : location();
        var config = new RestoredConfig(data, secret, store, ConfigFile.pluginKeys(settings));
        var restored = new StoreRestore(
                        repository, StoreLocations.directory(location()), name, options.skipDamaged, options.trial)
                .into(data, secret, config::text, verb.now());
        var summary = restored.backup().summary();
        verb.say("It was taken %s and has %s."
                .formatted(Words.relative(summary.takenAt(), verb.now()), LocalBundle.size(summary.bytes())));
        restored.warnings().forEach(verb::warn);
        var json = Json.object()
                .put("backup", name.text())
                .put("backupTakenAt", summary.takenAt().toString())
                .put("trial", options.trial);
        restored.warnings().forEach(json.putArray("warnings")::add);
        return options.trial ? json : json.put("clusterId", restored.clusterId().value());
    }

    private void list(BackupRepository repository) throws IOException {
        var table = new Table("NAME", "TAKEN", "SIZE");
        var json = Json.object();
        var rows = json.putArray("backups");
        for (var name : repository.names()) {
            var row = rows.addObject().put("name", name.text());
            try {
                var summary = repository.index(name).summary();
                row.put("takenAt", summary.takenAt().toString()).put("bytes", summary.bytes());
                table.row(
                        name.text(), Words.relative(summary.takenAt(), verb.now()), LocalBundle.size(summary.bytes()));
            } catch (DamagedBackupException e) {
                table.row(name.text(), "damaged", "-");
            }
        }
        verb.answer(json);
        verb.say(table.isEmpty() ? "The store has no backups for this recovery key.\n" : table);
    }

    private StoreZips open(Path scratch) throws IOException {
        var installed = Files.createDirectory(scratch.resolve("stores"));
        if (options.plugin.isPresent()) {
            Files.copy(options.plugin.get(), installed.resolve("store.zip"));
        }
        var shipped = BundledPlugins.directories(verb.invocation()).stream()
                .map(directory -> directory.resolve(location().startsWith("s3://") ? "optional" : "stores"))
                .toList();
        return StoreZips.open(
                location(),
                installed,
                shipped,
                scratch.resolve("unpacked"),
                settings,
                "Specify its plugin with --store-plugin ZIP.");
    }

    private String location() {
        return StoreLocations.normalized(options.from.orElseThrow());
    }

    static RecoveryKey readKey(String file) {
        if (file.matches("moorage-recovery-\\d+-[\\p{XDigit}-]{16,}")) {
            throw usage("--recovery-key takes a file, or - for standard input, and not the key itself.");
        }
        try {
            return UserFile.read(file, RecoveryKey::parse);
        } catch (IllegalArgumentException e) {
            throw FailedException.usage(
                    "Cannot read the recovery key in '%s'.".formatted(file),
                    String.valueOf(e.getMessage()),
                    "Compare the file with your copy of the key.");
        }
    }

    private static FailedException usage(String cause) {
        return FailedException.usage(
                "Invalid arguments for 'moor restore'.", cause, "Run 'moor restore --help' for usage.");
    }

    /** A private directory that is also deleted on Ctrl-C, because a trial puts the cluster's keys into it. */
    private static final class Scratch implements AutoCloseable {
        private final Path directory;
        private final Thread hook = new Thread(this::deleteAtExit);

        Scratch(Invocation invocation) throws IOException {
            directory = Files.createTempDirectory(
                    Path.of(invocation.variable("TMPDIR").orElse(System.getProperty("java.io.tmpdir")))
                            .toAbsolutePath(),
                    "moor-restore-");
            Runtime.getRuntime().addShutdownHook(hook);
        }

        private void deleteAtExit() {
            try {
                // The restore is still running, and must not add files during the deletion.
                DiskFiles.deleteTree(Files.move(directory, Path.of(directory + ".deleted")));
                DiskFiles.deleteTree(directory);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            DiskFiles.deleteTree(directory);
            Runtime.getRuntime().removeShutdownHook(hook);
        }
    }
}

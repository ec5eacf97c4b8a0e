package io.moorage.server.backup;

import io.moorage.cli.client.ApiRequest;
import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Invocation;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Outage;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Table;
import io.moorage.cli.text.Words;
import io.moorage.cli.workdir.LocalBundle;
import io.moorage.codec.DiskFiles;
import io.moorage.link.previous.PreviousRelease;
import io.moorage.master.backup.BackupFile;
import io.moorage.master.backup.BackupManifest;
import io.moorage.master.backup.EncryptedBackup;
import io.moorage.protocol.api.BackupApi;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        description = "Back up the running cluster to the masters' store, or its state and plugins to a file.",
        footer = {
            "",
            "Backups from before a restore are never deleted. To free one series, delete backups/*/*SERIES in the store, where SERIES is the end of their names, such as 9f3a61c0-1.",
            "",
            "Backups are encrypted. Keep the key that 'moor cluster recovery-key' prints outside the cluster."
        })
public final class BackupVerb extends AskingVerb {
    private static final int ATTEMPTS_MAX = 3;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final Duration OUTAGE_MAX = Duration.ofMinutes(1);

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "the file to write; replaced only by a complete backup (default: the store)")
    private Optional<Path> destination = Optional.empty();

    @Option(names = "--list", description = "list the backups in the store")
    private boolean list;

    public BackupVerb(Invocation invocation) {
        super(invocation);
    }

    @Override
    protected ExitCode run() {
        if (list && destination.isPresent()) {
            throw FailedException.usage(
                    "Invalid arguments for 'moor backup'.", "--list takes no file.", "Omit one of them.");
        }
        return list ? list() : destination.map(this::toFile).orElseGet(this::toStore);
    }

    private ExitCode toStore() {
        var status = call(
                ApiRequest.of(BackupApi.STORE_BACKUP).takingMinutes(),
                "Cannot back up to the store.",
                "Fix the error above, or write a file with 'moor backup FILE'.");
        status.backups().stream()
                .filter(BackupApi.StoredBackup::own)
                .findFirst()
                .ifPresent(backup -> say("Saved backup '%s' to '%s'."
                        .formatted(backup.name(), status.store().orElse(""))));
        status.problem().ifPresent(this::warn);
        return ExitCode.OK;
    }

    private ExitCode list() {
        var status = call(
                ApiRequest.of(BackupApi.LIST_BACKUPS), "Cannot list the backups.", "Fix the error above and retry.");
        if (!status.enabled()) {
            say("Automatic backups are off. Start the masters with --backups STORE.");
        } else if (status.backups().isEmpty()) {
            say(status.newestAt()
                    .map(at -> "The newest backup was taken %s.".formatted(Words.relative(at, now())))
                    .orElse("There is no backup yet."));
        } else {
            var table = new Table("NAME", "TAKEN", "SIZE", "CLUSTER");
            status.backups()
                    .forEach(backup -> table.row(
                            backup.name(),
                            backup.takenAt()
                                    .map(at -> Words.relative(at, now()))
                                    .orElse("damaged"),
                            backup.bytes().map(LocalBundle::size).orElse("-"),
                            backup.own() ? "this" : "earlier"));
            say(table);
        }
        status.problem().ifPresent(this::warn);
        return ExitCode.OK;
    }

    private ExitCode toFile(Path file) {
        var failure = "Cannot back up to '%s'.".formatted(file);
        var target = file.toAbsolutePath();
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw FailedException.refused(failure, "It is not a regular file.", "Specify a file name.");
        }
        try {
            var manifest = download(target, failure);
            manifest.missingPlugins()
                    .forEach(id -> warn(
                            "The backup lacks the zip of plugin '%s', which the master does not have.".formatted(id)));
            var note = keyAdvice(target);
            var json = Json.object()
                    .put("file", target.toString())
                    .put("bytes", Files.size(target))
                    .put("clusterId", manifest.clusterId().value())
                    .put("takenAt", manifest.takenAt().toString())
                    .put("note", note);
            manifest.plugins().forEach(json.putArray("plugins")::add);
            answer(json);
            say("Saved cluster '%s' and %s to '%s'."
                    .formatted(
                            manifest.clusterId().value(),
                            Words.count(manifest.plugins().size(), "installed plugin"),
                            file));
            say(note);
            return ExitCode.OK;
        } catch (IOException e) {
            throw failed(failure, e);
        }
    }

    private String keyAdvice(Path backup) throws IOException {
        var id = EncryptedBackup.keyId(backup);
        if (id.isEmpty()) {
            return PreviousRelease.UNENCRYPTED_BACKUP;
        }
        return new LocalRecoveryKeys(invocation())
                .save(id.get())
                .map("A restore needs the recovery key in '%s'. Keep a copy on another host."::formatted)
                .orElse(
                        "A restore needs the recovery key. On the leader's host, 'moor cluster recovery-key' prints it. Keep a copy on another host.");
    }

    /** The master does not keep a backup, so a download that breaks off starts again with a new one. */
    private BackupManifest download(Path target, String failure) throws IOException {
        var master = master();
        Supplier<InputStream> request =
                () -> master.download(BackupApi.CREATE_BACKUP.url(), failure, "Fix the error above and retry.");
        var partial = Files.createTempFile(target.resolveSibling("").toRealPath(), ".backup-", ".tmp");
        try {
            var in = request.get();
            for (int attempt = 1; !copy(in, partial); attempt++) {
                if (attempt == ATTEMPTS_MAX) {
                    throw new IOException("The connection to the master broke %d times.".formatted(attempt));
                }
                warn("The connection to the master broke. Starting again.");
                in = new Outage(master, OUTAGE_MAX, line -> warn(line.strip())).bridge(request);
            }
            var manifest = BackupFile.verify(partial);
            DiskFiles.replaceWith(partial, target);
            return manifest;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Returns false if the connection breaks. */
    private static boolean copy(InputStream in, Path file) throws IOException {
        try (in;
                var out = Files.newOutputStream(file)) {
            var buffer = new byte[BUFFER_BYTES];
            while (true) {
                int count;
                try {
                    count = in.read(buffer);
                } catch (IOException broken) {
                    return false;
                }
                if (count < 0) {
                    return true;
                }
                out.write(buffer, 0, count);
            }
        }
    }

    static FailedException failed(String action, IOException error) {
        var cause = switch (error) {
            case NoSuchFileException e -> "'%s' does not exist.".formatted(e.getFile());
            case AccessDeniedException e -> "Permission denied for '%s'.".formatted(e.getFile());
            case FileAlreadyExistsException e -> "The file '%s' already exists.".formatted(e.getFile());
            default -> String.valueOf(error.getMessage());
        };
        return FailedException.refused(action, cause, "Fix the error above and retry.");
    }
}

package io.moorage.server.backup;

import io.moorage.cli.client.ExitCode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.cli.text.Words;
import io.moorage.codec.DiskFiles;
import io.moorage.master.backup.BackupFile;
import io.moorage.master.backup.BackupManifest;
import io.moorage.protocol.api.BackupApi;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        description = "Save the cluster's state and plugins to a file, without stopping it.",
        footer = {"", BackupVerb.KEYS})
public final class BackupVerb extends AskingVerb {
    static final String KEYS =
            "A backup omits the keys for stored secrets, tokens and TLS. Keep a separate copy of the cluster secret, and of 'secret' and 'secret-keys' if the master's data directory has them.";

    @Parameters(paramLabel = "FILE", description = "the file to write; replaced only by a complete backup")
    private Path file = Path.of("");

    public BackupVerb(Surroundings surroundings) {
        super(surroundings);
    }

    @Override
    protected ExitCode run() {
        var failure = "Cannot back up to '%s'.".formatted(file);
        var target = file.toAbsolutePath();
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw FailedException.refused(failure, "It is not a regular file.", "Specify a file name.");
        }
        try (var in = master().download(BackupApi.CREATE_BACKUP.url(), failure, "Fix the error above and retry.")) {
            var manifest = save(in, target);
            manifest.missingPlugins()
                    .forEach(id -> warn(
                            "The backup lacks the zip of plugin '%s', which the master does not have.".formatted(id)));
            var json = Json.object()
                    .put("file", target.toString())
                    .put("bytes", Files.size(target))
                    .put("clusterId", manifest.clusterId().value())
                    .put("takenAt", manifest.takenAt().toString())
                    .put("note", KEYS);
            manifest.plugins().forEach(json.putArray("plugins")::add);
            answer(json);
            say("Saved cluster '%s' and %s to '%s'."
                    .formatted(
                            manifest.clusterId().value(),
                            Words.count(manifest.plugins().size(), "installed plugin"),
                            file));
            say(KEYS);
            return ExitCode.OK;
        } catch (IOException e) {
            throw failed(failure, e);
        }
    }

    private static BackupManifest save(InputStream in, Path target) throws IOException {
        var directory = target.resolveSibling("").toRealPath();
        var partial = Files.createTempFile(directory, ".backup-", ".tmp");
        try {
            try (var out = Files.newOutputStream(partial)) {
                in.transferTo(out);
            }
            var manifest = BackupFile.verify(partial);
            DiskFiles.replaceWith(partial, target);
            return manifest;
        } finally {
            Files.deleteIfExists(partial);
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

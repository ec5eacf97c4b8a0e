package io.moorage.cli.volumes.named;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.AskingVerb;
import io.moorage.codec.DiskFiles;
import io.moorage.codec.Sha256;
import io.moorage.protocol.api.StoreApi;
import io.moorage.protocol.json.RecordWriter;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;

/** Downloads a volume's snapshots as a plain restic repository. It skips the files that an earlier export has left there. */
public record VolumeDownload(AskingVerb verb, NamedVolumeClient volume, Path directory) {
    private static final String CONFIG = "config";

    /** The result, for {@code --output json}. */
    public record Exported(String repository, String passwordFile, String snapshotId, Instant snapshotAt, long bytes) {}

    public void run() {
        var export = volume.export();
        try {
            prepare(export.password());
            var master = volume.master().bearing(export.grant());
            master.prepareForTransfer();
            var damaged = new ArrayList<String>();
            // Snapshots come last, so that an interrupted export has none without its data.
            for (var file : export.files().stream()
                    .sorted(Comparator.comparing(StoreApi.RepositoryFile::path))
                    .toList()) {
                if (!download(master, file)) {
                    damaged.add(file.path());
                }
            }
            if (export.files().stream().noneMatch(file -> file.path().equals("snapshots/" + export.snapshotId()))) {
                damaged.add("snapshots/" + export.snapshotId());
            }
            DiskFiles.syncTree(directory);
            if (!damaged.isEmpty()) {
                throw FailedException.refused(
                        failure(),
                        "Files are damaged or missing in the store (%d), such as '%s'. The others were exported."
                                .formatted(damaged.size(), damaged.getFirst()),
                        "Tell an operator. 'restic check' shows which snapshots of the export are complete.");
            }
        } catch (IOException e) {
            throw FailedException.refused(
                    failure(), e.toString(), "Fix the cause, and run the command again to continue.");
        }
        report(export);
    }

    private void prepare(String password) throws IOException {
        if (Files.exists(passwordFile())
                && Files.readString(passwordFile()).strip().equals(password)) {
            return;
        }
        try (var entries = Files.list(Files.createDirectories(directory))) {
            if (entries.findAny().isPresent()) {
                throw occupied();
            }
        }
        // Only its owner can read a temporary file.
        DiskFiles.replaceWith(
                Files.writeString(Files.createTempFile(directory, "password", ""), password + "\n"), passwordFile());
    }

    /** Returns false if the content does not match its name. */
    private boolean download(MasterClient master, StoreApi.RepositoryFile file) throws IOException {
        if (!StoreApi.RepositoryFile.isPath(file.path())) {
            throw new IOException("The master listed a file that is not part of a repository.");
        }
        var target = repository().resolve(file.path().replaceFirst("^data/(..)", "data/$1/$1"));
        boolean config = file.path().equals(CONFIG);
        if (!config && Files.exists(target) && Files.size(target) == file.bytes()) {
            return true;
        }
        var draft = Files.createDirectories(target.resolveSibling("")).resolve(".download");
        try (var in = master.fileStream(
                        StoreApi.READ_SNAPSHOT_OBJECT.url(file.path()),
                        0,
                        failure(),
                        "Run the command again to continue.")
                .data()) {
            if (Files.copy(in, draft, StandardCopyOption.REPLACE_EXISTING) != file.bytes()) {
                throw new EOFException("The download was interrupted.");
            }
            // A store that was lost gets a new repository with the same password.
            if (config && Files.exists(target) && Files.mismatch(draft, target) >= 0) {
                throw occupied();
            }
            boolean intact = config || target.endsWith(Sha256.of(draft));
            if (intact) {
                DiskFiles.replaceWith(draft, target);
            }
            return intact;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private void report(StoreApi.VolumeExport export) {
        long bytes = export.files().stream()
                .mapToLong(StoreApi.RepositoryFile::bytes)
                .sum();
        verb.answer(RecordWriter.write(new Exported(
                repository().toString(), passwordFile().toString(), export.snapshotId(), export.snapshotAt(), bytes)));
        verb.say("Exported the snapshots of volume '%s' to '%s'. The newest is from %s."
                .formatted(volume.name(), directory, export.snapshotAt().truncatedTo(ChronoUnit.SECONDS)));
        verb.say(
                "The file 'password' decrypts them, so keep it private. To restore into TARGET/data, run in that directory:");
        verb.say("  restic -r repository -p password restore %.8s --sparse --target TARGET"
                .formatted(export.snapshotId()));
    }

    private FailedException occupied() {
        return FailedException.refused(
                failure(),
                "'%s' has other files than an export of this repository.".formatted(directory),
                "Choose a new or empty directory.");
    }

    private String failure() {
        return "Cannot export volume '%s'.".formatted(volume.name());
    }

    private Path repository() {
        return directory.resolve("repository");
    }

    private Path passwordFile() {
        return directory.resolve("password");
    }
}

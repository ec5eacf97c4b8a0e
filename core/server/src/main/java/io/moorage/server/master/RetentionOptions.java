package io.moorage.server.master;

import io.moorage.cli.client.FailedException;
import io.moorage.master.RetentionConfig;
import io.moorage.master.archive.ArchiveConfig;
import io.moorage.master.backup.BackupConfig;
import io.moorage.master.storage.StorePlugins;
import io.moorage.server.options.HostVerb;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags of the stores for the archive and for bundles. */
final class RetentionOptions {
    @Option(
            names = "--archive",
            paramLabel = "DIR|s3://BUCKET/PREFIX",
            description =
                    "keep the logs and outputs of tasks and the snapshots of volumes here; the same on all masters (default: logs only on agents, snapshots in DATA/store)")
    private Optional<String> archive = Optional.empty();

    @Option(
            names = "--archive-wait",
            paramLabel = "SECONDS",
            description = "how long the return of a machine waits for its uploads (default: ${DEFAULT-VALUE})")
    private int wait = (int) ArchiveConfig.DRAIN_WAIT.toSeconds();

    @Option(
            names = "--bundles",
            paramLabel = "DIR|s3://BUCKET/PREFIX",
            description =
                    "keep uploaded directories here; the same on all masters (default: --archive, or else DATA/store)")
    private Optional<String> bundles = Optional.empty();

    String mainStore(Path data) {
        return absolute(
                "--archive",
                archive.orElse(data.resolve(StorePlugins.DEFAULT_DIRECTORY).toString()));
    }

    boolean hasArchive() {
        return archive.isPresent();
    }

    RetentionConfig config(BackupConfig backups) {
        return new RetentionConfig(
                archive.map(location ->
                        new ArchiveConfig(absolute("--archive", location), HostVerb.seconds("--archive-wait", wait))),
                bundles.map(location -> absolute("--bundles", location)),
                Optional.of(backups));
    }

    static String absolute(String flag, String location) {
        if (location.isBlank()) {
            throw FailedException.usage(
                    "Invalid value for %s: it is empty.".formatted(flag),
                    "Expected a directory or s3://BUCKET/PREFIX.",
                    "Example: %s /srv/moorage-archive".formatted(flag));
        }
        return location.contains("://")
                ? location
                : Path.of(location).toAbsolutePath().normalize().toString();
    }
}

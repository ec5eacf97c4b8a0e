package io.moorage.server.backup;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The flags of a restore from a store. */
final class StoreRestoreOptions {
    @Option(
            names = "--from",
            paramLabel = "STORE",
            description =
                    "restore from the masters' store or another host's copy of it, which is only read; give an S3 store its settings with --set")
    Optional<String> from = Optional.empty();

    @Option(
            names = "--recovery-key",
            paramLabel = "FILE",
            description =
                    "the file with the recovery key, or - for standard input (default for FILE: the key on this host)")
    Optional<String> recoveryKey = Optional.empty();

    @Option(
            names = "--cluster-secret",
            paramLabel = "FILE",
            description =
                    "for --from: where to write the cluster secret (default: /etc/moor/cluster.secret, or ~/.moor/cluster.secret with another --data)")
    Optional<Path> clusterSecret = Optional.empty();

    @Option(
            names = "--backup",
            paramLabel = "NAME",
            description = "for --from: the name or number of the backup (default: the newest)")
    Optional<String> backup = Optional.empty();

    @Option(
            names = "--store-plugin",
            paramLabel = "ZIP",
            description = "for --from: the plugin of a store that does not come with Moorage")
    Optional<Path> plugin = Optional.empty();

    @Option(names = "--list", description = "for --from: only list the backups")
    boolean list;

    @Option(
            names = "--trial",
            description =
                    "for --from: verify the whole backup by restoring it into a temporary directory (in TMPDIR), which is then deleted")
    boolean trial;

    @Option(
            names = "--skip-damaged",
            description = "for --from: leave out damaged parts of the history, usage and uploads")
    boolean skipDamaged;

    boolean isUsed() {
        return list
                || trial
                || skipDamaged
                || Stream.of(from, clusterSecret, backup, plugin).anyMatch(Optional::isPresent);
    }
}

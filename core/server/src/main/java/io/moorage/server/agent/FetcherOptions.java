package io.moorage.server.agent;

import io.moorage.agent.runtime.fetch.FetchSettings;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.FlagUnits;
import io.moorage.server.options.ByteSize;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The options of an agent for the fetcher cache and the Hadoop client. */
final class FetcherOptions {
    /** Parses a size that may be zero. */
    static final class CacheSize implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return text.matches("(?i)0+ ?([KMGT]I?)?B?") ? 0 : new ByteSize().convert(text);
        }
    }

    @Option(
            names = "--fetcher-cache-size",
            paramLabel = "SIZE",
            converter = CacheSize.class,
            description = "size of the cache for URIs with cache=true; 0 turns it off (default: 2GiB)")
    private long cacheBytes = 2L << 30;

    @Option(
            names = "--fetcher-cache-dir",
            paramLabel = "DIR",
            description =
                    "directory in which to create that cache; tenants must not be able to write it (default: the agent's data directory)")
    private Optional<Path> cacheParent = Optional.empty();

    @Option(
            names = "--hadoop-home",
            paramLabel = "DIR",
            description = "Hadoop installation that fetches hdfs:// and s3a:// URIs (default: HADOOP_HOME, or PATH)")
    private Optional<Path> hadoopHome = Optional.empty();

    @Option(
            names = "--hadoop-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description = "time limit of one run of the Hadoop client (default: ${DEFAULT-VALUE}s)")
    private long hadoopTimeout = 1800;

    /** Checks the options, and returns the settings of the agent with a given data directory. */
    Function<Path, FetchSettings> settings(Duration stall) {
        if (hadoopTimeout < 1 || hadoopTimeout > Duration.ofDays(1).toSeconds()) {
            throw FailedException.usage(
                    "Invalid value for --hadoop-timeout: %d.".formatted(hadoopTimeout),
                    "It must be between 1 and 86400 seconds.",
                    "Example: --hadoop-timeout 600");
        }
        return data -> new FetchSettings(
                stall,
                cacheDirectory(data.toAbsolutePath().normalize()),
                cacheBytes,
                absolute(hadoopHome),
                Duration.ofSeconds(hadoopTimeout));
    }

    /** The cache is cleared at each start, so it is a subdirectory that holds no files of operators or other agents. */
    private Path cacheDirectory(Path data) {
        var agent = UUID.nameUUIDFromBytes(data.toString().getBytes(StandardCharsets.UTF_8));
        return absolute(cacheParent)
                .map(parent -> parent.resolve("moorage-" + agent))
                .orElse(data.resolve("fetcher-cache"));
    }

    /** Mesos' start scripts often pass an empty value. */
    private static Optional<Path> absolute(Optional<Path> path) {
        return path.filter(given -> !given.toString().isEmpty()).map(Path::toAbsolutePath);
    }
}

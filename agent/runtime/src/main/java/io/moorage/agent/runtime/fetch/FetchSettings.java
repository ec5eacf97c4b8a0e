package io.moorage.agent.runtime.fetch;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The fetcher's configuration.
 *
 * @param stall the time after which a silent server fails a download
 * @param cacheDirectory a directory that belongs to this agent alone, because its content is deleted
 * @param cacheBytes the size of the cache; 0 turns it off
 * @param hadoopHome the Hadoop installation, or empty to search {@code HADOOP_HOME} and {@code PATH}
 * @param hadoopTimeout the time limit of one run of the Hadoop client
 */
public record FetchSettings(
        Duration stall, Path cacheDirectory, long cacheBytes, Optional<Path> hadoopHome, Duration hadoopTimeout) {}

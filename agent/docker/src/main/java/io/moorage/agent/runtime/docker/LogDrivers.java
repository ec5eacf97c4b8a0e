package io.moorage.agent.runtime.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.model.LogConfig;
import java.util.Set;

/**
 * Chooses a container's log so that the agent can copy it to the sandbox, which gets the output even with the driver
 * {@code none}, as in Mesos.
 *
 * @param file the driver for a log on the host. Unlike {@code json-file}, {@code local} preserves bytes that are not
 *     UTF-8, but it takes fewer options and Podman lacks it
 * @param siteDefault whether tasks use the engine's default driver, because it sends their output elsewhere
 * @param fileBytesMax the size of a log file that suits the disk, which applies if it is below the configured one
 */
record LogDrivers(String file, boolean siteDefault, long fileBytesMax) {
    private static final String LOCAL = "local";
    private static final String JSON_FILE = "json-file";

    /** Docker serves the log of any driver from this major version. */
    private static final int CACHE_SINCE = 20;

    private LogDrivers(String file, boolean siteDefault) {
        this(file, siteDefault, Long.MAX_VALUE);
    }

    LogDrivers limitedTo(long bytes) {
        return new LogDrivers(file, siteDefault, bytes);
    }

    static LogDrivers of(JsonNode info) {
        if (info.isMissingNode()) {
            return new LogDrivers(LOCAL, false);
        }
        if (info.at("/Plugins/Log")
                .valueStream()
                .noneMatch(name -> name.asText().equals(LOCAL))) {
            return new LogDrivers(JSON_FILE, false);
        }
        var major = info.path("ServerVersion").asText().replaceFirst("\\D.*", "");
        boolean caches = major.isEmpty() || Long.parseLong(major) >= CACHE_SINCE;
        var configured = info.path("LoggingDriver").asText();
        return new LogDrivers(
                LOCAL, caches && !Set.of("", "none", LOCAL, JSON_FILE).contains(configured));
    }

    LogConfig choose(DockerParameters parameters, DockerConfig config) {
        var options = parameters.pairs("log-opt");
        var given = parameters.last("log-driver", !options.isEmpty() ? JSON_FILE : siteDefault ? "" : file);
        var driver = given.equals("none") ? file : given;
        // Docker serves the log of a remote driver from a cache.
        var prefix = driver.equals(LOCAL) || driver.equals(JSON_FILE) ? "" : "cache-";
        if (!prefix.isEmpty()) {
            options.putIfAbsent("cache-disabled", "false");
        }
        options.putIfAbsent(prefix + "compress", "false");
        options.putIfAbsent(prefix + "max-size", Long.toString(Math.min(fileBytesMax, config.logBytesMax())));
        options.putIfAbsent(prefix + "max-file", Integer.toString(config.logFilesMax()));
        // The empty name has no type, for which the engine uses its default driver with that driver's options.
        return new LogConfig(LogConfig.LoggingType.fromValue(driver), options);
    }
}

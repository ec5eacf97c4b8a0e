package io.moorage.server.options;

import io.moorage.cli.command.FlagUnits;
import io.moorage.zookeeper.LeaderDetector;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The ZooKeeper session timeout of a master or an agent. */
public final class ZooKeeperTimeoutOption {
    @Option(
            names = "--zk-session-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "session timeout to request from ZooKeeper (default: ${DEFAULT-VALUE}s)")
    private int seconds = (int) LeaderDetector.SESSION_TIMEOUT.toSeconds();

    public Duration timeout() {
        return HostVerb.seconds("--zk-session-timeout", seconds);
    }
}

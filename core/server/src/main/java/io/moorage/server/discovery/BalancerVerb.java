package io.moorage.server.discovery;

import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.LearnedMasters;
import io.moorage.cli.client.RotatingMasters;
import io.moorage.cli.client.Surroundings;
import io.moorage.cli.command.AskingVerb;
import io.moorage.server.options.HostVerb;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Set;
import picocli.CommandLine.Option;

/** A command that runs a load balancer, which follows the masters. */
abstract class BalancerVerb extends AskingVerb {
    static final int PORT_MAX = 65_535;

    /** The service framework waits no longer than this. */
    private static final int DRAIN_SECONDS_MAX = 300;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    @Option(
            names = "--group",
            paramLabel = "NAME",
            split = ",",
            description = "serve only apps with one of these values in the label HAPROXY_GROUP (default: all apps)")
    Set<String> groups = Set.of();

    @Option(
            names = "--drain-timeout",
            paramLabel = "SECONDS",
            description =
                    "how long open requests and connections delay the stop of an instance (default: ${DEFAULT-VALUE})")
    private int drainTimeout = 60;

    @FunctionalInterface
    interface Start<T> {
        T run() throws IOException;
    }

    BalancerVerb(Surroundings surroundings) {
        super(surroundings);
    }

    Duration drainTimeout() {
        return HostVerb.seconds("--drain-timeout", drainTimeout, DRAIN_SECONDS_MAX);
    }

    RotatingMasters masters() {
        return RotatingMasters.following(new LearnedMasters(allMasters(), surroundings()));
    }

    /** Waits for masters that are starting, slow or electing a leader. */
    <T> T start(String failure, Start<T> start) throws InterruptedException {
        long began = System.nanoTime();
        for (int attempt = 0; ; attempt++) {
            try {
                return start.run();
            } catch (IOException e) {
                boolean temporary = e instanceof RotatingMasters.UnavailableException
                        || (e.getCause() instanceof FailedException failed
                                && (failed.getCause() instanceof SocketTimeoutException
                                        || failed.getCause() instanceof ConnectException));
                if (!temporary || System.nanoTime() - began > START_TIMEOUT.toNanos()) {
                    throw e.getCause() instanceof FailedException unreachable
                            ? unreachable
                            : FailedException.refused(
                                    failure, String.valueOf(e.getMessage()), "Fix the error above and retry.");
                }
                if (attempt == 0) {
                    warn("%s Retrying for %d s.".formatted(e.getMessage(), START_TIMEOUT.toSeconds()));
                }
                Thread.sleep(RETRY_INTERVAL);
            }
        }
    }
}

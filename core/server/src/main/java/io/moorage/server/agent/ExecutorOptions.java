package io.moorage.server.agent;

import io.moorage.agent.engine.ExecutorTimeouts;
import io.moorage.cli.client.FailedException;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options of an agent for custom executors. */
final class ExecutorOptions {
    @Option(
            names = "--executor-registration-timeout",
            paramLabel = "SECONDS",
            description = "time for a new executor to subscribe (default: ${DEFAULT-VALUE})")
    private long registration = ExecutorTimeouts.DEFAULT.registration().toSeconds();

    @Option(
            names = "--executor-reregistration-timeout",
            paramLabel = "SECONDS",
            description = "time for an executor to reconnect (default: ${DEFAULT-VALUE})")
    private long reregistration = ExecutorTimeouts.DEFAULT.reregistration().toSeconds();

    @Option(
            names = "--executor-shutdown-grace-period",
            paramLabel = "SECONDS",
            description = "time from SHUTDOWN to SIGKILL, unless the executor sets its own (default: ${DEFAULT-VALUE})")
    private long shutdownGracePeriod =
            ExecutorTimeouts.DEFAULT.shutdownGracePeriod().toSeconds();

    @Option(
            names = "--recovery-timeout",
            paramLabel = "SECONDS",
            description = "how long executors wait for a stopped agent (default: ${DEFAULT-VALUE})")
    private long recovery = ExecutorTimeouts.DEFAULT.recovery().toSeconds();

    ExecutorTimeouts timeouts() {
        try {
            return new ExecutorTimeouts(
                    Duration.ofSeconds(registration),
                    Duration.ofSeconds(reregistration),
                    Duration.ofSeconds(shutdownGracePeriod),
                    Duration.ofSeconds(recovery));
        } catch (IllegalArgumentException e) {
            throw FailedException.usage(
                    "Invalid executor options.",
                    String.valueOf(e.getMessage()),
                    "Example: --executor-registration-timeout 300");
        }
    }
}

package io.moorage.server.agent;

import io.moorage.agent.engine.ExecutorTimeouts;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.command.FlagUnits;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options of an agent for custom executors. */
final class ExecutorOptions {
    @Option(
            names = "--executor-registration-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description = "time for a new executor to subscribe (default: ${DEFAULT-VALUE}s)")
    private long registration = ExecutorTimeouts.DEFAULT.registration().toSeconds();

    @Option(
            names = "--executor-reregistration-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description = "time for an executor to reconnect (default: ${DEFAULT-VALUE}s)")
    private long reregistration = ExecutorTimeouts.DEFAULT.reregistration().toSeconds();

    @Option(
            names = "--executor-shutdown-grace-period",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description =
                    "time from SHUTDOWN to SIGKILL, unless the executor sets its own (default: ${DEFAULT-VALUE}s)")
    private long shutdownGracePeriod =
            ExecutorTimeouts.DEFAULT.shutdownGracePeriod().toSeconds();

    @Option(
            names = "--recovery-timeout",
            paramLabel = "TIME",
            converter = FlagUnits.LongSeconds.class,
            description = "how long executors wait for a stopped agent (default: ${DEFAULT-VALUE}s)")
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

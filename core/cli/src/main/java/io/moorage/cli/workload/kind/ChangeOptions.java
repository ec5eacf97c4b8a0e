package io.moorage.cli.workload.kind;

import java.time.Duration;
import picocli.CommandLine.Option;

/** The options of a command that changes a workload and follows its progress. */
public final class ChangeOptions {
    @Option(names = "--detach", description = "submit and return without waiting")
    private boolean detach;

    @Option(names = "--force", description = "override a deployment in progress")
    private boolean force;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "stop waiting after this long without progress (default: ${DEFAULT-VALUE})")
    private int timeoutSeconds = 60;

    /** Returns the same options without {@code --detach}. */
    public ChangeOptions waiting() {
        var copy = new ChangeOptions();
        copy.force = force;
        copy.timeoutSeconds = timeoutSeconds;
        return copy;
    }

    public boolean detach() {
        return detach;
    }

    public boolean force() {
        return force;
    }

    public Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds);
    }
}

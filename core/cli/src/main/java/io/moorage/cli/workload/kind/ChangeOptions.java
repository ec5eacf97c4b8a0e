package io.moorage.cli.workload.kind;

import io.moorage.cli.command.FlagUnits;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of a command that changes a workload and follows its progress. */
public final class ChangeOptions {
    @Option(names = "--detach", description = "submit and return without waiting")
    private boolean detach;

    @Option(names = "--force", description = "override a deployment in progress")
    private boolean force;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = FlagUnits.Seconds.class,
            description = "stop waiting after this long without progress (default: 60s)")
    private Optional<Integer> timeoutSeconds = Optional.empty();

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
        return Duration.ofSeconds(timeoutSeconds.orElse(60));
    }

    /** Returns options that wait until the master has judged an update by this deadline, unless the user has set a timeout. */
    public ChangeOptions outlasting(Duration deadline) {
        var copy = waiting();
        copy.detach = detach;
        copy.timeoutSeconds = timeoutSeconds.or(
                () -> Optional.of((int) deadline.plus(timeout()).toSeconds()));
        return copy;
    }
}

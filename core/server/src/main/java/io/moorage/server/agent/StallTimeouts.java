package io.moorage.server.agent;

import io.moorage.agent.runtime.docker.DockerConfig;
import java.time.Duration;

/** How long an image pull and a download may make no progress before their task fails. */
public record StallTimeouts(Duration pull, Duration fetch) {
    /** That of downloads is Mesos' default. */
    public static final StallTimeouts DEFAULT =
            new StallTimeouts(DockerConfig.PULL_STALL_TIMEOUT, Duration.ofMinutes(1));

    public StallTimeouts {
        check("--pull-stall-timeout", pull);
        check("--fetcher-stall-timeout", fetch);
    }

    private static void check(String flag, Duration timeout) {
        if (timeout.toSeconds() < 1 || timeout.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(
                    "%s must be between 1 and 86400 seconds; got %d.".formatted(flag, timeout.toSeconds()));
        }
    }
}

package io.moorage.service.engine.stored;

import io.moorage.framework.state.Required;
import io.moorage.service.model.AppDefinition.BackoffSeconds;
import io.moorage.workload.launch.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How long a failing configuration waits before its next launch.
 *
 * @param configVersion another one starts without delay
 */
public record LaunchDelay(
        Instant configVersion,
        @Required long millis,
        Instant notBefore,
        @Required int failures) {
    private LaunchDelay(Instant configVersion, Backoff backoff) {
        this(configVersion, backoff.delay().toMillis(), backoff.notBefore(), backoff.failures());
    }

    public static LaunchDelay afterFailure(
            Optional<LaunchDelay> before, BackoffSeconds policy, Instant configVersion, Instant now) {
        var current = before.filter(b -> b.configVersion.equals(configVersion) && !b.forgotten(policy, now))
                .map(LaunchDelay::backoff);
        return new LaunchDelay(configVersion, Backoff.afterFailure(current, policy.toPolicy(), now));
    }

    public LaunchDelay afterLaunch(Instant now) {
        return new LaunchDelay(configVersion, backoff().afterLaunch(now));
    }

    public boolean forgotten(BackoffSeconds policy, Instant now) {
        return backoff().forgotten(policy.toPolicy(), now);
    }

    public Backoff backoff() {
        return new Backoff(Duration.ofMillis(millis), notBefore, failures);
    }
}

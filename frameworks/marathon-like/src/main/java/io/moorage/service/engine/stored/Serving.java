package io.moorage.service.engine.stored;

import io.moorage.api.CheckStatus;
import io.moorage.framework.state.Required;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.ReadinessCheck;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of an instance's way into and out of discovery. It holds the settings that it needs, because an instance can
 * outlive its version and its app.
 *
 * @param awaitedStatuses the responses that pass the readiness check; empty while it is ready, or without a check
 * @param continuousStatuses the responses that keep the instance ready; empty if passing once is enough
 * @param lastStatus the latest response to the readiness check
 * @param lastBody the body of that response, with {@code preserveLastResponse}; present together with its content type
 * @param workingSince when the instance last began to work
 * @param stopping whether the instance has left discovery in order to be killed; undone only if it was scaled down
 * @param killAt the earliest time of the kill, until the kill is sent
 * @param warmingSince present while the instance passes its checks but gets no traffic yet
 * @param scaledDown whether it is stopping only because demand fell, and has not been killed yet
 */
public record Serving(
        List<Integer> awaitedStatuses,
        List<Integer> continuousStatuses,
        Optional<Integer> lastStatus,
        Optional<String> lastContentType,
        Optional<String> lastBody,
        Optional<Instant> workingSince,
        int shutdownDelaySeconds,
        @Required boolean stopping,
        Optional<Instant> killAt,
        Optional<Instant> warmingSince,
        boolean scaledDown) {
    public Serving {
        awaitedStatuses = List.copyOf(awaitedStatuses);
        continuousStatuses = List.copyOf(continuousStatuses);
    }

    /** Returns the state of a new instance. */
    public static Serving of(AppDefinition app) {
        var rollout = app.lifecycle().rollout();
        return new Serving(
                rollout.readiness().map(ReadinessCheck::readyStatuses).orElse(List.of()),
                rollout.readiness()
                        .filter(ReadinessCheck::continuous)
                        .map(ReadinessCheck::readyStatuses)
                        .orElse(List.of()),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                rollout.shutdownDelaySeconds(),
                false,
                Optional.empty(),
                Optional.empty(),
                false);
    }

    public boolean ready() {
        return awaitedStatuses.isEmpty();
    }

    /** Returns whether the instance has served, but does not pass its continuous readiness check now. */
    public boolean noLongerReady() {
        return !ready() && workingSince.isPresent() && !stopping;
    }

    public boolean killed() {
        return stopping && killAt.isEmpty();
    }

    public Serving checked(Optional<CheckStatus> result) {
        var passing = ready() ? continuousStatuses : awaitedStatuses;
        if (passing.isEmpty() || !(result.orElse(null) instanceof CheckStatus.Http(var status, var body))) {
            return this;
        }
        return new Serving(
                status.filter(passing::contains).isPresent() ? List.of() : passing,
                continuousStatuses,
                status,
                body.map(CheckStatus.Body::contentType),
                body.map(CheckStatus.Body::text),
                workingSince,
                shutdownDelaySeconds,
                stopping,
                killAt,
                warmingSince,
                scaledDown);
    }

    public Serving working(Instant since) {
        return new Serving(
                awaitedStatuses,
                continuousStatuses,
                lastStatus,
                lastContentType,
                lastBody,
                Optional.of(since),
                shutdownDelaySeconds,
                stopping,
                killAt,
                warmingSince,
                scaledDown);
    }

    public Serving warming(Optional<Instant> since) {
        return new Serving(
                awaitedStatuses,
                continuousStatuses,
                lastStatus,
                lastContentType,
                lastBody,
                workingSince,
                shutdownDelaySeconds,
                stopping,
                killAt,
                since,
                scaledDown);
    }

    public Serving stopped(Optional<Instant> pendingKill) {
        return new Serving(
                awaitedStatuses,
                continuousStatuses,
                lastStatus,
                lastContentType,
                lastBody,
                workingSince,
                shutdownDelaySeconds,
                true,
                pendingKill,
                Optional.empty(),
                false);
    }

    /** Marks a pending kill as caused by low demand, or cancels such a kill. */
    public Serving withScaledDown(boolean down) {
        return new Serving(
                awaitedStatuses,
                continuousStatuses,
                lastStatus,
                lastContentType,
                lastBody,
                workingSince,
                shutdownDelaySeconds,
                down,
                killAt.filter(any -> down),
                warmingSince,
                down);
    }
}

package io.moorage.service.engine.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.CheckStatus;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.ReadinessCheck;
import io.moorage.workload.state.StoredJson;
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
 * @param lastBody the body of that response, with {@code preserveLastResponse}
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
        Optional<CheckStatus.Body> lastBody,
        Optional<Instant> workingSince,
        int shutdownDelaySeconds,
        boolean stopping,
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
                body,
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
                lastBody,
                workingSince,
                shutdownDelaySeconds,
                down,
                killAt.filter(any -> down),
                warmingSince,
                down);
    }

    void write(ObjectNode json) {
        json.put("stopping", stopping);
        awaitedStatuses.forEach(
                status -> json.withArrayProperty("awaitedStatuses").add(status));
        continuousStatuses.forEach(
                status -> json.withArrayProperty("continuousStatuses").add(status));
        lastStatus.ifPresent(status -> json.put("lastStatus", status));
        lastBody.ifPresent(
                body -> json.put("lastContentType", body.contentType()).put("lastBody", body.text()));
        workingSince.ifPresent(at -> StoredJson.time(json, "workingSince", at));
        warmingSince.ifPresent(at -> StoredJson.time(json, "warmingSince", at));
        killAt.ifPresent(at -> StoredJson.time(json, "killAt", at));
        if (scaledDown) {
            json.put("scaledDown", true);
        }
        if (shutdownDelaySeconds != 0) {
            json.put("shutdownDelaySeconds", shutdownDelaySeconds);
        }
    }

    static Serving read(JsonNode json) {
        return new Serving(
                json.path("awaitedStatuses")
                        .valueStream()
                        .map(JsonNode::intValue)
                        .toList(),
                json.path("continuousStatuses")
                        .valueStream()
                        .map(JsonNode::intValue)
                        .toList(),
                json.optional("lastStatus").map(JsonNode::intValue),
                json.optional("lastBody")
                        .map(text -> new CheckStatus.Body(
                                json.path("lastContentType").asText(), text.asText())),
                StoredJson.optionalTime(json, "workingSince"),
                json.path("shutdownDelaySeconds").intValue(),
                json.get("stopping").booleanValue(),
                StoredJson.optionalTime(json, "killAt"),
                StoredJson.optionalTime(json, "warmingSince"),
                json.path("scaledDown").booleanValue());
    }
}

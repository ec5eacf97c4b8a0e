package io.moorage.master.agents;

import io.moorage.engine.state.DrainInfo;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.Optional;

/** How far the draining of an agent is, and whom it waits for. */
public final class DrainJson {
    private DrainJson() {}

    static JsonObject of(DrainInfo drain, Optional<LiveAgent> agent, long namedVolumes) {
        var json = new JsonObject()
                .put("state", drain.state().name())
                .put("since", drain.since().toString())
                .put("markGone", drain.config().markGone());
        drain.config()
                .maxGracePeriod()
                .ifPresent(grace -> json.put("maxGracePeriodSeconds", grace.toMillis() / 1000.0));
        drain.moveUntil().ifPresent(at -> json.put("movingUntil", at.toString()));
        agent.filter(known -> drain.state() == DrainInfo.State.DRAINING)
                .flatMap(DrainJson::waitsFor)
                .ifPresent(sentence -> json.put("waitsFor", sentence));
        if (namedVolumes > 0) {
            json.put("namedVolumes", namedVolumes).put("waitsFor", "its named volumes to move");
        }
        return json;
    }

    /** Lists the tasks that a drain stops but cannot move, because they use a persistent volume on the agent. */
    public static JsonArray tasksWithVolumes(LiveAgent agent) {
        return new JsonArray(agent.tasks().values().stream()
                .filter(task -> !task.latest().terminal() && agent.usesVolume(task))
                .map(task -> task.key().taskId().value())
                .sorted()
                .toList());
    }

    /** Tasks that run still, and once none does, frameworks that have not heard of an end. */
    private static Optional<String> waitsFor(LiveAgent agent) {
        return agent.tasks().values().stream()
                .min(Comparator.<LiveTask, Boolean>comparing(
                                task -> task.latest().terminal())
                        .thenComparing(task -> task.key().taskId().value()))
                .map(task -> (task.latest().terminal()
                                ? "framework '%s' to acknowledge the terminal status of task '%s'"
                                : "framework '%s', whose task '%s' has not terminated")
                        .formatted(
                                task.key().frameworkId().value(),
                                task.key().taskId().value()));
    }
}

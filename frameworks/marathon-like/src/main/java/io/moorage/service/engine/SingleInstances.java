package io.moorage.service.engine;

import io.moorage.api.ExecutorId;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.task.CutOffStop;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a service with one instance from running twice. An agent that is cut off kills the instance, and its replacement waits
 * for that. A task has its {@link CutOffStop} as a label; a change of the count or of {@code lostAfter} restarts nothing, so
 * messages then correct the label.
 */
final class SingleInstances {
    private static final Duration REPEAT = Duration.ofMinutes(1);

    private final Map<AppId, Map<TaskId, Sent>> corrections = new HashMap<>();

    private record Sent(CutOffStop stop, Instant at) {}

    /**
     * Returns until when an unreachable instance may be running, although its agent will kill it. An agent counts only time
     * with a leader, so the wait begins again after a failover.
     */
    static Optional<Instant> heldUntil(App app, Instance instance, Instant leadingSince) {
        return instance.unreachableSince()
                .flatMap(since -> app.definition()
                        .cutOffStop()
                        .delay()
                        .map(delay -> Collections.max(List.of(since, leadingSince))
                                .plus(instance.stopping() ? Duration.ZERO : delay)
                                .plus(CutOffStop.WAIT)));
    }

    /** Sends the corrections that are due, and returns when the next one is. */
    Instant correct(Turn turn, App app, List<Instance> instances) {
        var wanted = app.definition().cutOffStop();
        var earlier = corrections.getOrDefault(app.id(), Map.of());
        var sent = new HashMap<TaskId, Sent>();
        for (var instance : instances) {
            var last = earlier.get(instance.taskId());
            if (instance.stopping() || (last == null && instance.cutOffStop().equals(wanted))) {
                continue;
            }
            if (last == null
                    || !last.stop.equals(wanted)
                    || Duration.between(last.at, turn.now()).abs().compareTo(REPEAT) >= 0) {
                last = new Sent(wanted, turn.now());
                for (var task : instance.taskIds()) {
                    turn.call(new SchedulerCall.MessageExecutor(
                            instance.agentId(), new ExecutorId(task.value()), wanted.message()));
                }
            }
            sent.put(instance.taskId(), last);
        }
        corrections.compute(app.id(), (id, any) -> sent.isEmpty() ? null : sent);
        return sent.values().stream()
                .map(one -> one.at.plus(REPEAT))
                .min(Instant::compareTo)
                .orElse(Instant.MAX);
    }

    void remove(AppId id) {
        corrections.remove(id);
    }
}

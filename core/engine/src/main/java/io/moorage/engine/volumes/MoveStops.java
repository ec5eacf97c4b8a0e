package io.moorage.engine.volumes;

import io.moorage.api.TaskKey;
import io.moorage.api.scheduler.SchedulerEvent.StopRequested;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.LiveTask;
import io.moorage.link.volume.NamedVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Holds back the last pass of a move until the schedulers that want to be asked have stopped their tasks. A new leader asks again. */
final class MoveStops {
    private static final Duration REPEAT_AFTER = Duration.ofSeconds(2);

    /** A move that is still waiting asks in every round. */
    private static final Duration FORGET_AFTER = Duration.ofMinutes(1);

    private final Map<TaskKey, Asked> asked = new HashMap<>();
    private final Map<TaskKey, StopRequested> unsent = new LinkedHashMap<>();

    private record Asked(Instant first, Instant last) {}

    boolean anyAsked() {
        return !asked.isEmpty();
    }

    /** Returns whether the volumes' tasks may be stopped, and asks about those that may not. */
    boolean mayStop(View view, List<NamedVolume> members, Instant now) {
        var holder = members.getFirst().holder().flatMap(view.decided()::agent);
        var drainDeadline = holder.filter(agent -> agent.drain().isPresent())
                .map(agent -> agent.moveUntil().orElse(now));
        var tasks = members.stream()
                .flatMap(member -> VolumeFacts.tasks(view.state(), member))
                .filter(task -> "true".equals(task.info().labels().get(StopRequested.LABEL)))
                .map(LiveTask::key)
                .filter(task -> !view.decided().killIntents().containsKey(task))
                .toList();
        boolean free = true;
        for (var task : tasks) {
            var before = Optional.ofNullable(asked.get(task));
            var first = before.map(Asked::first).orElse(now);
            var deadline = drainDeadline.orElse(first.plus(StopRequested.WAIT_MAX));
            free &= !now.isBefore(deadline);
            if (before.stream().allMatch(old -> VolumeFacts.elapsed(REPEAT_AFTER, old.last(), now))) {
                asked.put(task, new Asked(first, now));
                unsent.put(task, new StopRequested(task.taskId(), deadline));
            }
        }
        return free;
    }

    /** Sends the requests of this turn. */
    void send(Supplier<View> views, Consumer<Result.Outcome> apply, Instant now) {
        asked.values().removeIf(old -> VolumeFacts.elapsed(FORGET_AFTER, old.last(), now));
        if (!unsent.isEmpty()) {
            var draft = new Result.Draft();
            unsent.forEach((task, request) -> Outbox.send(views.get(), draft, task.frameworkId(), request));
            unsent.clear();
            apply.accept(draft.build());
        }
    }
}

package io.moorage.engine.command.tasks;

import io.moorage.api.StatusReason;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.engine.command.Outbox;
import io.moorage.engine.command.Result;
import io.moorage.engine.command.View;
import io.moorage.engine.state.LiveAgent;
import io.moorage.engine.state.LiveTask;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What becomes of the tasks of an agent that is given up. */
public final class LostTasks {
    private LostTasks() {}

    /** Tells each framework of its tasks that were not over. */
    public static void tell(
            View view,
            Result.Draft draft,
            LiveAgent agent,
            TaskState state,
            StatusReason reason,
            String sentence,
            Instant now) {
        for (var task : notOver(agent).toList()) {
            var frameworkId = task.key().frameworkId();
            // Mesos reports TASK_LOST for a removed agent that was not marked gone, even to partition-aware frameworks.
            boolean removed = state == TaskState.TASK_GONE_BY_OPERATOR && reason == StatusReason.AGENT_REMOVED;
            boolean aware = view.partitionAware(frameworkId) && !(removed && view.usesMesosApi(frameworkId));
            var awareReason = removed ? StatusReason.AGENT_REMOVED_BY_OPERATOR : reason;
            Outbox.update(
                    view,
                    draft,
                    frameworkId,
                    Statuses.of(
                            task.key().taskId(),
                            Statuses.legacy(state, aware),
                            aware ? awareReason : StatusReason.AGENT_REMOVED, // the one that older frameworks know
                            sentence,
                            Optional.of(agent.id()),
                            now));
        }
    }

    /** Those of which {@link #tell} tells somebody: who is not connected hears nothing. */
    public static List<TaskKey> told(View view, LiveAgent agent) {
        return notOver(agent)
                .map(LiveTask::key)
                .filter(task -> view.connected(task.frameworkId()))
                .toList();
    }

    private static Stream<LiveTask> notOver(LiveAgent agent) {
        return agent.tasks().values().stream().filter(task -> !task.latest().terminal());
    }
}

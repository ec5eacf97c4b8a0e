package io.moorage.master.history;

import io.moorage.api.AgentId;
import io.moorage.api.Blob;
import io.moorage.api.CommandInfo;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.Role;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskSettings;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.master.reclaim.Lending;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A task as operators are told of it. Of one that is over it is not kept what it ran, so that many of them take little room.
 *
 * @param statuses the oldest first, of each state in a row the newest; at most {@link #STATUSES_MAX}
 */
public record RecordedTask(
        TaskKey key, TaskInfo info, Role role, AgentId agentId, TaskState state, List<TaskStatus> statuses) {
    /** Of those before only a task that comes and goes with its agent has more. */
    static final int STATUSES_MAX = 20;

    /** Each text of a task that is over, in characters: longer messages are cut, longer descriptions left out. */
    static final int TEXT_MAX = 2_000;

    private static final CommandInfo FORGOTTEN = new CommandInfo(false, "", List.of(), new TreeMap<>());

    static RecordedTask of(TaskKey key, TaskInfo info, Role role, AgentId agentId, TaskState state) {
        return new RecordedTask(key, info, role, agentId, state, List.of());
    }

    public String name() {
        return info.name();
    }

    RecordedTask with(TaskState latest, Optional<TaskStatus> status) {
        return new RecordedTask(key, info, role, agentId, latest, with(status));
    }

    private List<TaskStatus> with(Optional<TaskStatus> status) {
        if (status.isEmpty()) {
            return statuses;
        }
        int kept = statuses.size();
        if (kept > 0 && statuses.get(kept - 1).state() == status.get().state()) {
            kept--;
        }
        var all = new ArrayList<>(statuses.subList(kept >= STATUSES_MAX ? 1 : 0, kept));
        all.add(status.get().withoutPayload());
        return List.copyOf(all);
    }

    /** What is kept of it once it is over. */
    RecordedTask over() {
        int characters = info.labels().entrySet().stream()
                .mapToInt(label -> label.getKey().length() + label.getValue().length())
                .sum();
        var kept = info.toBuilder()
                .command(FORGOTTEN)
                .container(info.container().filter(RecordedTask::isShort))
                .healthChecks(info.healthCheck().filter(RecordedTask::isShort).stream()
                        .toList())
                .check(Optional.empty())
                .labels(characters > TEXT_MAX ? new TreeMap<>() : info.labels())
                .discovery(info.discovery().filter(RecordedTask::isShort))
                .executor(info.executor()
                        .map(executor -> ExecutorInfo.process(executor.executorId(), executor.resources(), FORGOTTEN)))
                .data(Blob.EMPTY)
                .volumes(List.of())
                .python(Optional.empty())
                .models(List.of())
                .settings(TaskSettings.NONE)
                .files(Optional.empty())
                .submission(Optional.empty())
                .configFiles(new TreeMap<>())
                .build();
        return new RecordedTask(
                key,
                kept,
                role,
                agentId,
                state,
                statuses.stream().map(RecordedTask::cut).toList());
    }

    private static boolean isShort(Record description) {
        return description.toString().length() <= TEXT_MAX;
    }

    private static TaskStatus cut(TaskStatus status) {
        return status.message().length() <= TEXT_MAX
                ? status
                : status.with(status.state(), status.reason(), status.message().substring(0, TEXT_MAX));
    }

    /** Returns whether the status is the first to report that this task was evicted. Agents repeat statuses. */
    boolean isNewEviction(TaskStatus status) {
        return status.preempted()
                && Lending.revocable(info)
                && statuses.stream().noneMatch(TaskStatus::preempted);
    }

    /** The newest that an agent sent and wants acknowledged. */
    public Optional<TaskStatus> newestOfAgent() {
        return statuses.reversed().stream()
                .filter(status -> status.uuid().isPresent())
                .findFirst();
    }

    /** Returns the statuses without the one that the master added when it lost the agent. */
    List<TaskStatus> statusesWhileReachable() {
        return statuses.stream()
                .filter(status -> status.state() != TaskState.TASK_UNREACHABLE && status.state() != TaskState.TASK_LOST)
                .toList();
    }
}

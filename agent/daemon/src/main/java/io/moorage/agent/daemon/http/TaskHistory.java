package io.moorage.agent.daemon.http;

import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.HeldTask;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskStatus;
import io.moorage.endpoints.logging.TaskStateLog;
import io.moorage.link.ToMaster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What this life of the agent has told of its tasks, which it forgets itself once that is acknowledged: the statuses of those that run, and
 * the newest of those that are over. May be used from any thread.
 */
public final class TaskHistory {
    /** Tasks that are over, of all frameworks. */
    static final int COMPLETED_MAX = Math.max(1, Integer.getInteger("moorage.history.maxTasks", 1_000));

    private static final int RUNNING_MAX = 10_000;

    private final Map<TaskKey, List<TaskStatus>> told = bounded(RUNNING_MAX);
    private final Map<TaskKey, TaskView> completed = bounded(COMPLETED_MAX);

    private static <V> Map<TaskKey, V> bounded(int max) {
        return new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<TaskKey, V> eldest) {
                return size() > max;
            }
        };
    }

    /**
     * Notes what is sent to a master, for the first time or again.
     *
     * @param image in which the tasks still are
     */
    public synchronized void told(AgentImage image, ToMaster message) {
        if (message instanceof ToMaster.StatusUpdates updates) {
            updates.updates().forEach(update -> told(image, update));
        }
    }

    private void told(AgentImage image, ToMaster.StatusUpdate update) {
        var key = new TaskKey(update.frameworkId(), update.status().taskId());
        var before = told.getOrDefault(key, List.of());
        if (before.stream()
                .noneMatch(status -> status.uuid().equals(update.status().uuid()))) {
            told.put(key, append(before, update.status()));
            TaskStateLog.log("agent", update.frameworkId(), update.status());
        }
        if (update.status().state().terminal()) {
            var statuses = told.remove(key);
            image.task(key.frameworkId(), key.taskId())
                    .ifPresent(held -> completed.put(
                            key, new TaskView(held.withoutPayload(), statuses == null ? List.of() : statuses)));
        }
    }

    /** Records a terminated task whose remaining statuses are not sent. */
    public synchronized void abandoned(HeldTask held) {
        var key = new TaskKey(held.frameworkId(), held.taskId());
        var statuses =
                view(held).statuses().stream().map(TaskStatus::withoutPayload).toList();
        told.remove(key);
        completed.put(key, new TaskView(held.withoutPayload(), statuses));
    }

    /** The first and the newest are those that people look for. */
    private static List<TaskStatus> append(List<TaskStatus> before, TaskStatus status) {
        var statuses = new ArrayList<>(before);
        if (statuses.size() >= HeldTask.PENDING_MAX) {
            statuses.remove(1);
        }
        statuses.add(status.withoutPayload());
        return List.copyOf(statuses);
    }

    /** Those that the agent holds, sorted by framework and task. */
    synchronized List<TaskView> held(AgentImage image) {
        return image.heldTasks().map(held -> view(held)).toList();
    }

    private TaskView view(HeldTask held) {
        var key = new TaskKey(held.frameworkId(), held.taskId());
        var over = completed.get(key);
        var known = over != null && held.state().terminal() ? over.statuses() : told.getOrDefault(key, List.of());
        var untold = held.pending().stream()
                .filter(status -> known.stream().noneMatch(other -> other.uuid().equals(status.uuid())));
        return new TaskView(held, Stream.concat(known.stream(), untold).toList());
    }

    /** Those that are over and that the agent does not hold any more, the oldest first. */
    synchronized List<TaskView> completed(AgentImage image) {
        return completed.values().stream()
                .filter(view -> image.task(
                                view.held().frameworkId(), view.held().taskId())
                        .isEmpty())
                .toList();
    }

    /** Returns the sandbox of a current or recent task that ran in a custom executor or a task group. */
    public synchronized Optional<Path> sandbox(AgentImage image, TaskKey key) {
        return image.task(key.frameworkId(), key.taskId())
                .or(() -> Optional.ofNullable(completed.get(key)).map(TaskView::held))
                .filter(held -> held.executorKey().isPresent())
                .flatMap(HeldTask::container)
                .map(container -> Path.of(container.sandbox()));
    }
}

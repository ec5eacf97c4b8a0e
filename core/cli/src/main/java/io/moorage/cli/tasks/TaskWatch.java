package io.moorage.cli.tasks;

import io.moorage.cli.client.MasterClient;
import io.moorage.cli.tasks.client.PastTasks;
import io.moorage.cli.tasks.client.PlacedTask;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.tasks.client.TaskEnding;
import io.moorage.cli.workload.kind.FollowedWorkload;
import io.moorage.protocol.api.HistoryApi;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Finds the tasks that start and end while {@code moor logs -f} runs. It uses the task history, which also has the tasks
 * that lived only between two polls. A master without a history reveals no new tasks.
 */
final class TaskWatch {
    /** How far each query overlaps the previous one, because the history records a task with a delay. */
    private static final Duration OVERLAP = Duration.ofSeconds(30);

    private static final int KNOWN_MAX = 4 * HistoryApi.LIMIT_MAX;

    private final FollowedWorkload workload;
    private final PastTasks history;
    private final SequencedSet<String> known = new LinkedHashSet<>();
    private final boolean withLaterTasks;
    private boolean kept;
    private List<TaskRun> listed = List.of();
    private long listedAt = System.nanoTime();

    /** Create it before choosing the first tasks, so that none falls between the two. */
    TaskWatch(FollowedWorkload workload, PastTasks history, boolean withLaterTasks) {
        this.workload = workload;
        this.history = history;
        this.withLaterTasks = withLaterTasks;
        list(OVERLAP.multipliedBy(2));
        listed.stream().filter(run -> run.end().isPresent()).forEach(run -> add(history.sandbox(run)));
    }

    /** Returns whether the task is new. */
    boolean add(Sandbox task) {
        if (known.size() == KNOWN_MAX) {
            known.removeFirst();
        }
        var key = task.taskId() + " " + task.logPrefix();
        boolean isNew = !known.contains(key);
        known.addLast(key);
        return isNew;
    }

    /** Adds the agent, which a master without a history cannot find once the task has ended. */
    Sandbox located(Sandbox task) {
        return kept || task.agentId().isPresent()
                ? task
                : new Sandbox(
                        task.master(),
                        task.frameworkId(),
                        task.taskId(),
                        PlacedTask.find(task.master(), task.taskId()).map(PlacedTask::agentId));
    }

    /** Reads the history again. */
    void refresh() {
        list(OVERLAP.plusNanos(System.nanoTime() - listedAt));
    }

    /** Returns the tasks that have appeared since the last call, the oldest first. */
    List<Sandbox> newTasks() {
        var tasks = new ArrayList<Sandbox>();
        if (findsTasks() && workload.target().sharesSandboxes()) {
            tasks.addAll(workload.target().sandboxes());
        } else if (findsTasks()) {
            listed.stream()
                    .sorted(Comparator.comparing(TaskRun::launchedAt))
                    .forEach(run -> tasks.add(history.sandbox(run)));
        }
        return tasks.stream().filter(this::add).toList();
    }

    /** Returns a sentence on how the task has ended, or empty if it has not. */
    Optional<String> ending(Sandbox task) {
        var run = listed.stream()
                .filter(one -> one.id().equals(task.taskId()))
                .findFirst()
                .or(() -> new PastTasks(task.master()).find(task));
        return run.isPresent()
                ? TaskEnding.of(run.get())
                : Optional.of(TaskEnding.unexplained(task)).filter(any -> !isLive(task));
    }

    /** Returns whether tasks may follow those that are known. */
    boolean findsTasks() {
        return withLaterTasks && kept;
    }

    /** Returns why the workload will start no more tasks, or empty if it may. */
    Optional<String> whyOver() {
        return workload.whyOver();
    }

    private void list(Duration window) {
        long start = System.nanoTime();
        var page = history.with("running", true)
                .with("since", window.toSeconds() + "s")
                .with("limit", HistoryApi.LIMIT_MAX)
                .pageIfKept();
        kept = page.isPresent();
        listed = page.map(HistoryApi.TaskRunPage::tasks).orElse(List.of());
        listedAt = start;
    }

    private boolean isLive(Sandbox task) {
        var answer = task.master().get("/tasks?task_id=" + MasterClient.query(task.taskId()));
        if (kept && !answer.ok()) {
            return true; // The history will record the task.
        }
        return answer.orFail("Cannot read the state of task '%s'.".formatted(task.taskId()), "Retry without --follow.")
                .json()
                .path("tasks")
                .valueStream()
                .anyMatch(one ->
                        one.path("state").asText().matches("TASK_(STAGING|STARTING|RUNNING|KILLING|UNREACHABLE)"));
    }
}

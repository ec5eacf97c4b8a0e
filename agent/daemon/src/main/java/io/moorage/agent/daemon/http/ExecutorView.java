package io.moorage.agent.daemon.http;

import io.moorage.agent.engine.AgentImage;
import io.moorage.agent.engine.HeldExecutor;
import io.moorage.api.ContainerId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.FrameworkId;
import io.moorage.api.Resources;
import io.moorage.api.TaskInfo;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LaunchTerms;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An executor as the agent's endpoints show it. A command task appears as an executor with that one task.
 *
 * @param info empty for a command task
 * @param pid present while its container runs
 */
record ExecutorView(
        FrameworkId frameworkId,
        String id,
        String name,
        String source,
        Optional<ExecutorInfo> info,
        LaunchTerms terms,
        String containerId,
        String directory,
        Optional<Long> pid,
        Resources resources,
        Map<String, String> labels,
        boolean completed,
        List<TaskView> tasks,
        List<TaskView> completedTasks) {

    /** Returns the current and recent executors that the caller may see. */
    static List<ExecutorView> all(ThisAgent agent, AgentImage image) {
        var held = byExecutor(agent.held(image));
        var past = byExecutor(agent.completed(image));
        var all = new LinkedHashMap<String, ExecutorView>();
        for (var executor : image.heldExecutors()) {
            if (agent.shown().test(executor.key().frameworkId())) {
                var run = executor.containerId().value();
                all.put(run, of(executor, held.getOrDefault(run, List.of()), past.getOrDefault(run, List.of())));
            }
        }
        held.forEach((run, tasks) ->
                all.putIfAbsent(run, of(tasks.getFirst(), tasks, past.getOrDefault(run, List.of()))));
        past.forEach((run, tasks) -> all.putIfAbsent(run, of(tasks.getFirst(), List.of(), tasks)));
        return List.copyOf(all.values());
    }

    static SortedMap<String, List<ExecutorView>> byFramework(List<ExecutorView> executors) {
        return executors.stream()
                .collect(Collectors.groupingBy(
                        executor -> executor.frameworkId().value(), TreeMap::new, Collectors.toList()));
    }

    static List<ExecutorView> select(List<ExecutorView> executors, boolean completed) {
        return executors.stream()
                .filter(executor -> executor.completed() == completed)
                .toList();
    }

    /** Returns when the newest task started. */
    Instant since() {
        return Stream.concat(tasks.stream(), completedTasks.stream())
                .flatMap(task -> task.held().since().stream())
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
    }

    /** Returns the running containers in that of a built-in executor, which has no process itself. */
    List<ExecutorView> members() {
        return info.map(ExecutorInfo::custom).orElse(true) || parentId().isPresent()
                ? List.of()
                : tasks.stream()
                        .map(task -> of(task, Optional.empty(), List.of(task), List.of()))
                        .filter(member -> member.pid().isPresent())
                        .toList();
    }

    /** Returns the ID of the executor's container if this entry is a member of a task group. */
    Optional<ContainerId> parentId() {
        return tasks.stream()
                .findFirst()
                .flatMap(ExecutorView::parent)
                .map(ContainerConfig.Parent::containerId)
                .filter(parent -> !parent.value().equals(containerId));
    }

    private static Optional<ContainerConfig.Parent> parent(TaskView task) {
        return task.held().container().flatMap(ContainerConfig::parent);
    }

    private static String run(TaskView task) {
        return parent(task)
                .map(parent -> parent.containerId().value())
                .orElse(task.containerId().isEmpty() ? task.frameworkId() + "/" + task.id() : task.containerId());
    }

    private static Map<String, List<TaskView>> byExecutor(List<TaskView> tasks) {
        return tasks.stream()
                .collect(Collectors.groupingBy(ExecutorView::run, LinkedHashMap::new, Collectors.toList()));
    }

    private static ExecutorView of(HeldExecutor executor, List<TaskView> tasks, List<TaskView> past) {
        var info = executor.info();
        return new ExecutorView(
                executor.key().frameworkId(),
                info.executorId().value(),
                info.name(),
                info.source(),
                Optional.of(info),
                executor.terms(),
                executor.containerId().value(),
                executor.container().sandbox(),
                Optional.of(executor.pid()).filter(pid -> pid != 0),
                executor.used(),
                info.labels(),
                false,
                tasks,
                past);
    }

    /** Describes a command task's executor, or an executor that has exited, by one of its tasks. */
    private static ExecutorView of(TaskView task, List<TaskView> tasks, List<TaskView> past) {
        return of(task, parent(task), tasks, past);
    }

    private static ExecutorView of(
            TaskView task, Optional<ContainerConfig.Parent> parent, List<TaskView> tasks, List<TaskView> past) {
        var held = task.held();
        var info = held.task().flatMap(TaskInfo::executor);
        return new ExecutorView(
                held.frameworkId(),
                task.executorId(),
                info.map(ExecutorInfo::name).orElseGet(task::executorName),
                info.map(ExecutorInfo::source).orElseGet(task::id),
                info,
                held.terms(),
                parent.map(owner -> owner.containerId().value()).orElseGet(task::containerId),
                parent.map(ContainerConfig.Parent::sandbox).orElseGet(task::directory),
                held.pid().filter(pid -> held.live()),
                info.filter(executor -> executor.custom() || parent.isPresent())
                        .map(ExecutorInfo::resources)
                        .orElseGet(task::resources),
                info.isPresent() ? info.get().labels() : task.labels(),
                tasks.isEmpty(),
                tasks,
                past);
    }
}

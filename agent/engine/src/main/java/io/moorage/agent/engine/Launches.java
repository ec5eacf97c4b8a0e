package io.moorage.agent.engine;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LaunchUnits;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Starts tasks, each at most once, and only what fits. */
final class Launches {
    private final AgentConfig config;
    private final TaskList taskList;
    private final Streams streams;
    private final EndedTasks ended;
    private final ExecutorTasks executorTasks;
    private final ExecutorLifecycle lifecycle;
    private final ContainerConfigs containers;

    Launches(
            AgentConfig config,
            TaskList taskList,
            Streams streams,
            EndedTasks ended,
            ExecutorTasks executorTasks,
            ExecutorLifecycle lifecycle) {
        this.lifecycle = lifecycle;
        this.executorTasks = executorTasks;
        containers = new ContainerConfigs(config);
        this.config = config;
        this.taskList = taskList;
        this.streams = streams;
        this.ended = ended;
    }

    void launch(Turn turn, Session session, ToAgent.Launch launch) {
        var accepted = new ArrayList<TaskId>();
        for (var unit : LaunchUnits.split(launch.tasks())) {
            var fresh = new ArrayList<TaskInfo>();
            for (var task : unit) {
                var key = new TaskKey(launch.frameworkId(), task.taskId());
                var known = turn.image().task(key);
                if (known.isPresent()) {
                    known.flatMap(HeldTask::container).ifPresent(config -> accepted.add(task.taskId()));
                    streams.sendHead(turn, session, key);
                } else {
                    fresh.add(task);
                }
            }
            if (fresh.size() < unit.size()) {
                drop(
                        turn,
                        session,
                        launch,
                        fresh,
                        new Refusal(
                                StatusReason.TASK_GROUP_INVALID,
                                "Cannot launch the task group: one of its IDs is in use on the agent."));
            } else if (start(turn, session, launch, unit)) {
                unit.forEach(task -> accepted.add(task.taskId()));
            }
        }
        for (var id : launch.newExecutors()) {
            var key = new ExecutorKey(launch.frameworkId(), id);
            if (turn.image().executor(key).isEmpty()) {
                // All its tasks were rejected, so the master must free what it allocated to the executor.
                session.correct(turn, new ToMaster.ExecutorExited(key, new ExitStatus.Unknown()));
            }
        }
        if (!accepted.isEmpty()) {
            session.send(turn, new ToMaster.LaunchAccepted(launch.frameworkId(), accepted));
        }
    }

    /** Starts a task, or says why not; returns whether it will run. */
    private boolean start(Turn turn, Session session, ToAgent.Launch launch, List<TaskInfo> unit) {
        var first = unit.getFirst();
        var once = unit.stream()
                .flatMap(task ->
                        saidOnce(turn, session, new TaskKey(launch.frameworkId(), task.taskId()), unit.size()).stream())
                .findFirst()
                .or(() -> executorRefusal(turn, launch, first))
                .or(() -> sizeRefusal(turn, launch, unit));
        if (once.isPresent()) {
            drop(turn, session, launch, unit, once.get());
            return false;
        }
        var needed =
                Resources.sum(unit.stream().map(TaskInfo::resources).toList()).withSharedOnce();
        var lack = lack(
                turn,
                launch.agentVersion(),
                first,
                newExecutor(turn, launch, first)
                        .map(info -> info.resources().plus(needed))
                        .orElse(needed));
        if (lack.isPresent()) {
            for (var task : unit) {
                var status =
                        Statuses.dropped(turn, task.taskId(), StatusReason.INVALID_OFFERS, lack.orElseThrow(), true);
                turn.journal(new JournalRecord.LaunchRefused(launch.frameworkId(), task, status));
                streams.sendHead(turn, session, new TaskKey(launch.frameworkId(), task.taskId()));
            }
            return false;
        }
        if (first.executor().isPresent()) {
            startInExecutor(turn, launch, unit);
        } else {
            startContainer(turn, launch, containers.ofTask(turn, launch, first));
        }
        return true;
    }

    private static void startContainer(Turn turn, ToAgent.Launch launch, ContainerConfig container) {
        turn.journal(new JournalRecord.LaunchAccepted(container, launch.terms()));
        turn.order(new AgentOutput.Launch(container));
    }

    private static void drop(Turn turn, Session session, ToAgent.Launch launch, List<TaskInfo> tasks, Refusal refusal) {
        for (var task : tasks) {
            var status = Statuses.dropped(turn, task.taskId(), refusal.reason(), refusal.sentence(), false);
            boolean aware = launch.terms()
                    .framework()
                    .map(FrameworkInfo::partitionAware)
                    .orElse(true);
            if (refusal.reason() == StatusReason.TASK_INVALID) {
                status = status.with(TaskState.TASK_ERROR, status.reason(), status.message());
            } else if (!aware && task.executor().isPresent()) {
                status = status.with(TaskState.TASK_LOST, status.reason(), status.message());
            }
            session.send(
                    turn,
                    new ToMaster.StatusUpdates(
                            List.of(new ToMaster.StatusUpdate(launch.frameworkId(), status, status.state()))));
        }
    }

    private record Refusal(StatusReason reason, String sentence) {}

    /** Refusals that no stream keeps: there is no room for one, or nobody to acknowledge it. */
    private Optional<Refusal> saidOnce(Turn turn, Session session, TaskKey key, int count) {
        var task = key.taskId().value();
        if (!session.registered() || turn.agentId().isEmpty()) {
            return Optional.of(new Refusal(
                    StatusReason.INVALID_OFFERS,
                    "Cannot launch task '%s': the agent is not registered with this master.".formatted(task)));
        }
        if (turn.image().drain().isPresent()) {
            return Optional.of(new Refusal(
                    StatusReason.AGENT_DRAINING,
                    "Cannot launch task '%s': the agent is draining. Wait for an offer from another agent."
                            .formatted(task)));
        }
        if (turn.image().shuttingDown().contains(key.frameworkId())) {
            return Optional.of(new Refusal(
                    StatusReason.FRAMEWORK_REMOVED,
                    "Cannot launch task '%s': framework '%s' is being shut down."
                            .formatted(task, key.frameworkId().value())));
        }
        if (ended.recently(key, turn.now())) {
            return Optional.of(new Refusal(
                    StatusReason.INVALID_OFFERS,
                    "Cannot launch task '%s': a task with the same ID terminated less than %d s ago. Use a unique ID for each task."
                            .formatted(task, EndedTasks.KEPT.toSeconds())));
        }
        if (turn.image().taskCount() + count > config.tasksMax()) {
            return Optional.of(new Refusal(
                    StatusReason.INVALID_OFFERS,
                    "Cannot launch task '%s': this agent has reached its task limit (%d)."
                            .formatted(task, config.tasksMax())));
        }
        return Optional.empty();
    }

    private Optional<Refusal> sizeRefusal(Turn turn, ToAgent.Launch launch, List<TaskInfo> unit) {
        var task = unit.getFirst().taskId().value();
        long bytes = taskList.bytes(launch.frameworkId(), unit);
        if (bytes > TaskList.BYTES_MAX) {
            var message = LaunchUnits.tooLarge(unit, bytes, TaskList.BYTES_MAX);
            turn.note(message);
            return Optional.of(new Refusal(StatusReason.TASK_INVALID, message));
        }
        return taskList.reserve(turn.image(), bytes)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        StatusReason.INVALID_OFFERS,
                        "Cannot launch task '%s': the task list of this agent would exceed its size limit of %d bytes."
                                .formatted(task, TaskList.BYTES_MAX)));
    }

    private Optional<String> lack(Turn turn, long agentVersion, TaskInfo task, Resources needed) {
        var image = turn.image();
        var id = task.taskId().value();
        if (!turn.agentId().equals(Optional.of(task.agentId()))) {
            return Optional.of("Cannot launch task '%s': it is assigned to agent '%s'."
                    .formatted(id, task.agentId().value()));
        }
        if (agentVersion != image.agentVersion()) {
            return Optional.of(
                    "Cannot launch task '%s': the agent resources changed after the offer was made (version %d, now %d). Wait for a new offer."
                            .formatted(id, agentVersion, image.agentVersion()));
        }
        return Capacity.lack(image.total(), image.used(), needed)
                .map(lack -> "Cannot launch task '%s': %s. Wait for another offer.".formatted(id, lack));
    }

    private void startInExecutor(Turn turn, ToAgent.Launch launch, List<TaskInfo> unit) {
        var first = unit.getFirst();
        newExecutor(turn, launch, first).ifPresent(info -> {
            var container = containers.ofExecutor(turn, launch, unit);
            turn.journal(new JournalRecord.ExecutorHeld(HeldExecutor.launched(container, launch.terms())));
            if (info.custom()) {
                turn.order(new AgentOutput.Launch(container));
            }
        });
        var executor = executor(turn, launch, first).orElseThrow();
        if (!executor.info().custom()) {
            var members = containers.ofGroup(turn, executor, unit);
            members.forEach(member -> turn.journal(new JournalRecord.LaunchAccepted(member, launch.terms())));
            var held = turn.image().task(launch.frameworkId(), first.taskId()).orElseThrow();
            lifecycle.groups().launch(turn, TaskGroups.members(turn, held));
            return;
        }
        var shared = executor.container().withEnvironment(new TreeMap<>());
        unit.forEach(task -> turn.journal(new JournalRecord.LaunchAccepted(shared.withTask(task), launch.terms())));
        executorTasks.launch(turn, executor(turn, launch, first).orElseThrow(), unit);
    }

    /** Rejects a task whose executor has exited since the offer: the master allocated nothing to a new one. */
    private Optional<Refusal> executorRefusal(Turn turn, ToAgent.Launch launch, TaskInfo task) {
        return task.executor()
                .filter(info -> !executor(turn, launch, task)
                        .map(running -> running.killDeadline().isEmpty()
                                && !lifecycle.isDestroying(running.containerId())
                                && running.info().matches(info))
                        .orElseGet(() -> launch.newExecutors().contains(info.executorId())))
                .map(info -> new Refusal(
                        StatusReason.EXECUTOR_TERMINATED,
                        "Cannot launch task '%s': executor '%s' is terminating. Launch the task again."
                                .formatted(
                                        task.taskId().value(), info.executorId().value())));
    }

    private static Optional<HeldExecutor> executor(Turn turn, ToAgent.Launch launch, TaskInfo task) {
        return task.executor()
                .flatMap(info -> turn.image().executor(new ExecutorKey(launch.frameworkId(), info.executorId())));
    }

    private static Optional<ExecutorInfo> newExecutor(Turn turn, ToAgent.Launch launch, TaskInfo task) {
        return task.executor().filter(info -> executor(turn, launch, task).isEmpty());
    }
}

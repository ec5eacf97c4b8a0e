package io.moorage.agent.engine;

import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.link.ToAgent;
import io.moorage.link.ToMaster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Starts tasks, each at most once, and only what fits. */
final class Launches {
    private final AgentConfig config;
    private final Streams streams;
    private final EndedTasks ended;
    private final ExecutorTasks executorTasks;
    private final ContainerConfigs containers;

    Launches(AgentConfig config, Streams streams, EndedTasks ended, ExecutorTasks executorTasks) {
        this.executorTasks = executorTasks;
        containers = new ContainerConfigs(config);
        this.config = config;
        this.streams = streams;
        this.ended = ended;
    }

    void launch(Turn turn, Session session, ToAgent.Launch launch) {
        var accepted = new ArrayList<TaskId>();
        for (var task : launch.tasks()) {
            var key = new TaskKey(launch.frameworkId(), task.taskId());
            var known = turn.image().task(key);
            if (known.isPresent()) {
                known.flatMap(HeldTask::container).ifPresent(config -> accepted.add(task.taskId()));
                streams.sendHead(turn, session, key);
            } else if (start(turn, session, launch, task)) {
                accepted.add(task.taskId());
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
    private boolean start(Turn turn, Session session, ToAgent.Launch launch, TaskInfo task) {
        var key = new TaskKey(launch.frameworkId(), task.taskId());
        var once = saidOnce(turn, session, key, task).or(() -> executorRefusal(turn, launch, task));
        if (once.isPresent()) {
            var status = Statuses.dropped(
                    turn,
                    task.taskId(),
                    once.orElseThrow().reason(),
                    once.orElseThrow().sentence(),
                    false);
            session.send(
                    turn,
                    new ToMaster.StatusUpdates(
                            List.of(new ToMaster.StatusUpdate(launch.frameworkId(), status, TaskState.TASK_DROPPED))));
            return false;
        }
        var lack = lack(
                turn,
                launch.agentVersion(),
                task,
                newExecutor(turn, launch, task)
                        .map(info -> info.resources().plus(task.resources()))
                        .orElse(task.resources()));
        if (lack.isPresent()) {
            var status = Statuses.dropped(turn, task.taskId(), StatusReason.INVALID_OFFERS, lack.orElseThrow(), true);
            turn.journal(new JournalRecord.LaunchRefused(launch.frameworkId(), task, status));
            streams.sendHead(turn, session, key);
            return false;
        }
        if (task.executor().isPresent()) {
            startInExecutor(turn, launch, task);
            return true;
        }
        var container = containers.ofTask(turn, launch.frameworkId(), task);
        turn.journal(new JournalRecord.LaunchAccepted(container, launch.terms()));
        turn.order(new AgentOutput.Launch(container));
        return true;
    }

    private record Refusal(StatusReason reason, String sentence) {}

    /** Refusals that no stream keeps: there is no room for one, or nobody to acknowledge it. */
    private Optional<Refusal> saidOnce(Turn turn, Session session, TaskKey key, TaskInfo info) {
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
        if (turn.image().taskCount() >= config.tasksMax()) {
            return Optional.of(new Refusal(
                    StatusReason.INVALID_OFFERS,
                    "Cannot launch task '%s': this agent has reached its task limit (%d)."
                            .formatted(task, config.tasksMax())));
        }
        if (turn.image().listWeight()
                        + ListWeight.of(info)
                        + info.executor().map(ListWeight::of).orElse(0L)
                > ListWeight.MAX) {
            return Optional.of(new Refusal(
                    StatusReason.INVALID_OFFERS,
                    "Cannot launch task '%s': the task list of this agent would exceed its size limit of %d bytes."
                            .formatted(task, ListWeight.MAX)));
        }
        return Optional.empty();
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

    private void startInExecutor(Turn turn, ToAgent.Launch launch, TaskInfo task) {
        if (newExecutor(turn, launch, task).isPresent()) {
            var container = containers.ofExecutor(turn, launch, task);
            turn.journal(new JournalRecord.ExecutorHeld(HeldExecutor.launched(container, launch.terms())));
            turn.order(new AgentOutput.Launch(container));
        }
        var shared = executor(turn, launch, task).orElseThrow().container();
        turn.journal(new JournalRecord.LaunchAccepted(
                shared.withEnvironment(new TreeMap<>()).withTask(task), launch.terms()));
        executorTasks.launch(turn, executor(turn, launch, task).orElseThrow(), List.of(task));
    }

    /** Rejects a task whose executor has exited since the offer: the master allocated nothing to a new one. */
    private static Optional<Refusal> executorRefusal(Turn turn, ToAgent.Launch launch, TaskInfo task) {
        return task.executor()
                .filter(info -> !executor(turn, launch, task)
                        .map(running ->
                                running.stop().isEmpty() && running.info().equals(info))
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

package io.moorage.agent.engine;

import io.moorage.api.Blob;
import io.moorage.api.CheckStatus;
import io.moorage.api.ContainerId;
import io.moorage.api.ContainerStatus;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExecutorKey;
import io.moorage.api.FrameworkId;
import io.moorage.api.GroupMemberKind;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.VolumeMount;
import io.moorage.api.containerizer.ContainerConfig;
import io.moorage.link.LaunchTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * All that the agent knows of one task. Immutable.
 *
 * @param task absent when its launch record was lost and only a status was found
 * @param container present once the launch was accepted
 * @param terms what its launch said of its framework
 * @param state the newest; STAGING until a status says more
 * @param pid present once it ran
 * @param ip empty for the agent's own
 * @param healthy absent while no check has answered
 * @param killDeadline present once its end was asked for: when politeness ends
 * @param pending statuses not yet acknowledged, oldest first; only the first is in flight
 * @param since when it was first seen to run
 * @param timeRanOut when it had run for as long as it may, and is being ended for it; absent before
 * @param check what was last told of its check; absent while nothing was
 * @param staleFiles the files that it has reported as stale
 * @param restart present once a sidecar that restarts alone has exited
 */
public record HeldTask(
        FrameworkId frameworkId,
        TaskId taskId,
        Optional<TaskInfo> task,
        Optional<ContainerConfig> container,
        LaunchTerms terms,
        TaskState state,
        Optional<Long> pid,
        String ip,
        Optional<Boolean> healthy,
        Optional<Instant> killDeadline,
        List<TaskStatus> pending,
        Optional<Instant> since,
        Optional<Instant> timeRanOut,
        Optional<CheckStatus> check,
        List<String> staleFiles,
        Optional<SidecarRestart> restart) {
    /** How many statuses wait at most; beyond it the newest replaces the one before, the first and the last word stay. */
    public static final int PENDING_MAX = 16;

    /** By framework, then by task. */
    static final Comparator<TaskKey> BY_KEY = Comparator.comparing(
                    (TaskKey key) -> key.frameworkId().value())
            .thenComparing(key -> key.taskId().value());

    public HeldTask {
        pending = List.copyOf(pending);
        // What was journalled before there were any has none, and a codec then gives null.
        terms = terms == null ? LaunchTerms.UNSTATED : terms;
        since = since == null ? Optional.empty() : since;
        timeRanOut = timeRanOut == null ? Optional.empty() : timeRanOut;
        check = check == null ? Optional.empty() : check;
        staleFiles = staleFiles == null ? List.of() : List.copyOf(staleFiles);
        restart = restart == null ? Optional.empty() : restart;
    }

    static HeldTask unknown(FrameworkId frameworkId, TaskId taskId) {
        return new HeldTask(
                frameworkId,
                taskId,
                Optional.empty(),
                Optional.empty(),
                LaunchTerms.UNSTATED,
                TaskState.TASK_STAGING,
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    static HeldTask launched(ContainerConfig config, LaunchTerms terms) {
        return unknown(config.frameworkId(), config.task().taskId()).change(draft -> {
            draft.task = Optional.of(config.task());
            draft.container = Optional.of(config);
            draft.terms = terms;
        });
    }

    /** Whether it holds resources and a container. */
    public boolean live() {
        return container.isPresent() && !state.terminal();
    }

    /** Whether its agent is to look how it does while it runs. */
    boolean watched() {
        return task.filter(
                        info -> !info.healthChecks().isEmpty() || info.check().isPresent())
                .isPresent();
    }

    /** The status in flight or to be sent next. */
    public Optional<TaskStatus> head() {
        return pending.isEmpty() ? Optional.empty() : Optional.of(pending.get(0));
    }

    /** Returns whether a custom executor runs this task, so that {@link #container} belongs to the executor. */
    public boolean hosted() {
        return task.flatMap(TaskInfo::executor).filter(ExecutorInfo::custom).isPresent();
    }

    /** Returns the executor that the task specifies; empty for a command task. */
    public Optional<ExecutorKey> executorKey() {
        return task.flatMap(TaskInfo::executor).map(info -> new ExecutorKey(frameworkId, info.executorId()));
    }

    /** Returns the IDs of the tasks that were launched together with this one; empty outside a group. */
    List<TaskId> group() {
        return task.map(TaskInfo::group).orElse(List.of());
    }

    GroupMemberKind kind() {
        return task.map(GroupMemberKind::of).orElse(GroupMemberKind.MAIN);
    }

    String name() {
        return task.map(TaskInfo::name).filter(name -> !name.isEmpty()).orElse(taskId.value());
    }

    /** Returns the container that an accepted task runs in. */
    ContainerId containerId() {
        return container.orElseThrow().containerId();
    }

    Duration gracePeriod(AgentConfig config) {
        return task.flatMap(TaskInfo::killGracePeriod).orElse(config.killGracePeriod());
    }

    TaskKey key() {
        return new TaskKey(frameworkId, taskId);
    }

    /** Returns this task without the data exchanged with its executor, which is too large to keep in a history. */
    public HeldTask withoutPayload() {
        return !hosted()
                ? this
                : change(draft -> {
                    var info = task.orElseThrow();
                    var executor = info.executor().orElseThrow();
                    var brief = info.toBuilder()
                            .data(Blob.EMPTY)
                            .executor(Optional.of(ExecutorInfo.process(
                                    executor.executorId(), executor.resources(), executor.command())))
                            .build();
                    draft.task = Optional.of(brief);
                    draft.container = container.map(config -> config.withTask(brief));
                    draft.pending = List.of();
                });
    }

    HeldTask withTask(TaskInfo info) {
        return change(draft -> draft.task = Optional.of(info));
    }

    /** Its container runs: seen for the first time, or again under another process. */
    HeldTask started(long newPid, String newIp, Optional<Instant> at) {
        return change(draft -> {
            draft.pid = Optional.of(newPid);
            draft.ip = newIp;
            // A second record for the same process corrects the time after a step of the clock.
            draft.since = pid.equals(draft.pid) ? at.or(() -> since) : since.or(() -> at);
        });
    }

    /** Returns whether this is a sidecar whose last run has exited, and whose next run has not started. */
    boolean restarting() {
        return restart.isPresent() && pid.isEmpty();
    }

    /** Returns whether this sidecar waits for its next launch. No runtime knows its container. */
    boolean backingOff() {
        return live() && restart.filter(last -> !last.launched()).isPresent();
    }

    HeldTask awaiting(SidecarRestart next) {
        return change(draft -> {
            draft.restart = Optional.of(next);
            draft.pid = Optional.empty();
            draft.healthy = task.filter(info -> !info.healthChecks().isEmpty()).map(info -> false);
        });
    }

    HeldTask relaunched(ContainerConfig next, SidecarRestart launched) {
        return change(draft -> {
            draft.restart = Optional.of(launched);
            draft.container = Optional.of(next);
        });
    }

    HeldTask killBy(Instant deadline) {
        return change(draft -> draft.killDeadline =
                killDeadline.filter(known -> known.isBefore(deadline)).or(() -> Optional.of(deadline)));
    }

    HeldTask outOfTime(Instant at) {
        return killBy(at).change(draft -> draft.timeRanOut = Optional.of(at));
    }

    HeldTask queued(TaskStatus status) {
        var statuses = new ArrayList<>(pending);
        if (statuses.size() >= PENDING_MAX) {
            statuses.remove(statuses.size() - 1);
        }
        statuses.add(status);
        return change(draft -> {
            draft.state = status.state();
            draft.healthy = status.healthy().or(() -> healthy);
            draft.check = status.check().or(() -> check);
            draft.staleFiles =
                    status.container().map(ContainerStatus::staleFiles).orElse(staleFiles);
            draft.pending = statuses;
        });
    }

    HeldTask withStaleFiles(List<String> paths) {
        return change(draft -> draft.staleFiles = paths);
    }

    HeldTask withPending(List<TaskStatus> statuses) {
        return change(draft -> draft.pending = statuses);
    }

    private HeldTask change(Consumer<Draft> change) {
        var draft = new Draft(this);
        change.accept(draft);
        return draft.build(this);
    }

    /** What may change of a task. */
    private static final class Draft {
        private Optional<TaskInfo> task;
        private Optional<ContainerConfig> container;
        private LaunchTerms terms;
        private TaskState state;
        private Optional<Long> pid;
        private String ip;
        private Optional<Boolean> healthy;
        private Optional<Instant> killDeadline;
        private List<TaskStatus> pending;
        private Optional<Instant> since;
        private Optional<Instant> timeRanOut;
        private Optional<CheckStatus> check;
        private List<String> staleFiles;
        private Optional<SidecarRestart> restart;

        Draft(HeldTask held) {
            task = held.task;
            container = held.container;
            terms = held.terms;
            state = held.state;
            pid = held.pid;
            ip = held.ip;
            healthy = held.healthy;
            killDeadline = held.killDeadline;
            pending = held.pending;
            since = held.since;
            timeRanOut = held.timeRanOut;
            check = held.check;
            staleFiles = held.staleFiles;
            restart = held.restart;
        }

        HeldTask build(HeldTask held) {
            return new HeldTask(
                    held.frameworkId,
                    held.taskId,
                    task,
                    container,
                    terms,
                    state,
                    pid,
                    ip,
                    healthy,
                    killDeadline,
                    pending,
                    since,
                    timeRanOut,
                    check,
                    staleFiles,
                    restart);
        }
    }

    Stream<VolumeMount.Binding> volumeBindings() {
        return task().stream().flatMap(info -> info.volumes().stream()).flatMap(mount -> mount.binding().stream());
    }
}

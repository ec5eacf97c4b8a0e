package io.moorage.master.taskhistory;

import io.moorage.api.AgentId;
import io.moorage.api.ExecutorInfo;
import io.moorage.api.ExitStatus;
import io.moorage.api.Resources;
import io.moorage.api.StatusReason;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskFiles;
import io.moorage.api.TaskId;
import io.moorage.api.TaskInfo;
import io.moorage.api.TaskKey;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.api.TaskSubmission;
import io.moorage.api.Value;
import io.moorage.master.usage.UsageKey;
import io.moorage.protocol.api.HistoryApi.TaskEnd;
import io.moorage.protocol.api.HistoryApi.TaskRequest;
import io.moorage.protocol.api.HistoryApi.TaskRun;
import io.moorage.protocol.api.HistoryApi.TaskWorkload;
import io.moorage.protocol.api.TaskApi.MeasuredAmounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the leader has seen of one task. It converts to a record of the history. */
record TrackedTask(
        Launch launch,
        Optional<Instant> startedAt,
        Optional<MeasuredAmounts> peak,
        boolean unhealthy,
        Optional<End> end) {
    private static final int TEXT_LENGTH_MAX = 2_000;
    private static final Duration COMMIT_TIME = Duration.ofMillis(500);
    private static final int LIST_SIZE_MAX = 256;

    /** The facts that do not change. An {@code inherited} task was launched by an earlier leader. */
    record Launch(
            TaskKey key,
            TaskInfo info,
            UsageKey account,
            AgentId agentId,
            String hostname,
            Instant at,
            boolean inherited) {}

    /** The end of a task. Its status may arrive later than its state. */
    record End(Instant at, TaskState state, Optional<TaskStatus> status, boolean reportedByAgent) {}

    TrackedTask(Launch launch) {
        this(launch, Optional.empty(), Optional.empty(), false, Optional.empty());
    }

    /** Applies an update. {@code latest} may be ahead of the status. */
    TrackedTask updated(TaskState latest, Optional<TaskStatus> status, Instant now) {
        boolean started = latest == TaskState.TASK_RUNNING
                || status.filter(one -> one.state() == TaskState.TASK_RUNNING).isPresent();
        var nextEnd = end;
        if (end.flatMap(End::status).isEmpty() && (latest.terminal() || latest == TaskState.TASK_UNREACHABLE)) {
            var last = status.filter(one -> one.state() == latest).map(TaskStatus::withoutPayload);
            boolean presumed = last.filter(
                            one -> one.source() == StatusSource.MASTER && latest != TaskState.TASK_KILLED)
                    .isPresent();
            nextEnd = Optional.of(new End(end.map(End::at).orElse(now), latest, last, !presumed));
        }
        return new TrackedTask(
                launch,
                started && startedAt.isEmpty() ? Optional.of(now) : startedAt,
                peak,
                status.flatMap(TaskStatus::healthy).map(healthy -> !healthy).orElse(unhealthy),
                nextEnd);
    }

    TrackedTask measured(MeasuredAmounts sample) {
        return new TrackedTask(launch, startedAt, higher(peak, Optional.of(sample)), unhealthy, end);
    }

    /**
     * Returns the record.
     *
     * @param earlier what an earlier leader recorded of the same launch
     * @param archived whether the cluster has an archive
     */
    HistoryEntry.Task entry(Optional<HistoryEntry.Task> earlier, long revision, boolean archived) {
        var known = earlier.map(HistoryEntry.Task::run);
        var account = launch.account();
        var launchedAt = known.map(TaskRun::launchedAt).orElse(launch.at());
        var run = new TaskRun(
                launch.key().taskId().value(),
                launch.key().frameworkId().value(),
                new TaskWorkload(
                        account.kind(),
                        account.workload(),
                        Optional.of(account.part()).filter(part -> !part.isEmpty())),
                account.owner().role(),
                launch.agentId().value(),
                launch.hostname(),
                known.map(TaskRun::request).orElseGet(this::request),
                launchedAt,
                known.flatMap(TaskRun::startedAt).or(() -> startedAt),
                end.map(ended -> describe(ended, launchedAt)),
                higher(peak, known.flatMap(TaskRun::peak)),
                end.filter(any -> archived).map(any -> UploadState.PENDING.text()));
        return new HistoryEntry.Task(
                account.owner(),
                run,
                end.filter(End::reportedByAgent).isPresent(),
                Math.max(revision, earlier.map(one -> one.revision() + 1).orElse(0L)));
    }

    private TaskRequest request() {
        var info = launch.info();
        var submission = TaskSubmission.of(info);
        return new TaskRequest(
                scalars(info.resources()),
                info.resources().anyRevocable(),
                submission.at(),
                submission.timeLimit().or(info::maxCompletionTime).filter(Duration::isPositive),
                shortened(submission.constraints()),
                submission
                        .gang()
                        .or(() -> info.group().stream().findFirst().map(TaskId::value))
                        .map(TrackedTask::shortened),
                shortened(submission.after()),
                shortened(info.files().map(TaskFiles::outputs).orElse(List.of())),
                info.executor()
                        .filter(ExecutorInfo::custom)
                        .map(executor -> executor.executorId().value()),
                submission.priority(),
                submission.concurrency());
    }

    /** Returns why a kill counts as a failure, if it does. The scheduler's clock for a limit starts slightly before the launch. */
    private Optional<String> failure(End ended, Instant launchedAt) {
        var ran = Duration.between(launchedAt, ended.at()).plus(COMMIT_TIME);
        return TaskSubmission.of(launch.info())
                .timeLimit()
                .filter(limit -> limit.isPositive() && ran.compareTo(limit) >= 0)
                .map(limit -> "It exceeded its time limit of %d s. ".formatted(limit.toSeconds()))
                .or(() -> Optional.of("It was killed while its health check failed. ")
                        .filter(any -> unhealthy))
                .filter(any -> ended.state() == TaskState.TASK_KILLED);
    }

    private TaskEnd describe(End ended, Instant launchedAt) {
        var failure = failure(ended, launchedAt);
        var status = ended.status();
        var outcome = switch (ended.state()) {
            case TASK_FINISHED -> "finished";
            case TASK_FAILED, TASK_ERROR -> "failed";
            case TASK_KILLED -> failure.isPresent() ? "failed" : "killed";
            default -> "lost";
        };
        boolean missingOutput = status.filter(TaskFiles::unsaved).isPresent();
        return new TaskEnd(
                ended.at(),
                status.filter(TaskStatus::preempted).isPresent() ? "evicted" : outcome,
                ended.state().name(),
                status.filter(any -> !missingOutput)
                        .flatMap(TaskStatus::exit)
                        .flatMap(exit -> exit instanceof ExitStatus.Exited exited
                                ? Optional.of(exited.code())
                                : Optional.empty()),
                missingOutput
                        ? Optional.of("MISSING_OUTPUT")
                        : status.flatMap(TaskStatus::reason).map(StatusReason::name),
                failure.orElse("")
                        .concat(shortened(status.map(TaskStatus::message).orElse("")))
                        .strip());
    }

    static Map<String, Double> scalars(Resources resources) {
        var amounts = new TreeMap<String, Double>();
        resources.flattened().byName().forEach((name, value) -> {
            if (value instanceof Value.Scalar scalar) {
                amounts.put(name, scalar.units());
            }
        });
        return amounts;
    }

    private static Optional<MeasuredAmounts> higher(Optional<MeasuredAmounts> one, Optional<MeasuredAmounts> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.or(() -> other);
        }
        return Optional.of(new MeasuredAmounts(
                Math.max(one.get().cpus(), other.get().cpus()),
                Math.max(one.get().mem(), other.get().mem())));
    }

    private static List<String> shortened(List<String> texts) {
        return texts.isEmpty()
                ? texts
                : texts.stream()
                        .limit(LIST_SIZE_MAX)
                        .map(TrackedTask::shortened)
                        .toList();
    }

    private static String shortened(String text) {
        return text.length() <= TEXT_LENGTH_MAX ? text : text.substring(0, TEXT_LENGTH_MAX);
    }
}

package io.moorage.cron.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.ExitStatus;
import io.moorage.api.TaskId;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.api.tenancy.UserAcl;
import io.moorage.cron.engine.HistoryEntry.Ended;
import io.moorage.cron.engine.HistoryEntry.Outcome;
import io.moorage.cron.model.BatchWork;
import io.moorage.cron.model.JobDefinition;
import io.moorage.framework.model.ExitStatusJson;
import io.moorage.framework.model.ImageTag;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.launch.Alarms;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the work of schedules as batch jobs, and polls their results. A run and the ID of its batch job are
 * stored before the job is submitted, and a submission only creates. Repeating it after a failover therefore starts nothing twice.
 */
public final class BatchRuns {
    public static final String PATH = SchedulerDescription.WORKLOADS_PATH + "/batch";

    /** Of each schedule, the batch framework keeps the jobs of this many finished runs. */
    static final int KEPT_MAX = 5;

    private static final int IN_FLIGHT_MAX = 32;
    private static final int STARTS_PER_TURN_MAX = 200;
    private static final Duration POLL_PAUSE_MIN = Duration.ofMillis(200);
    private static final Duration POLL_PAUSE_MAX = Duration.ofSeconds(2);

    private static final Set<String> IDLE =
            Set.of(ListEntry.Status.WAITING.label(), ListEntry.Status.UNSCHEDULABLE.label());

    private final CronState state;
    private final Attempts attempts;
    private final Alarms<TaskId> nextCalls = new Alarms<>();
    private final Map<String, Action> inFlight = new HashMap<>();

    /** The runs to stop whose batch jobs were unfinished at the last poll. */
    private final Set<TaskId> removable = new HashSet<>();

    private final Map<TaskId, Report> reports = new HashMap<>();

    /** The definition that each run was last submitted with; unknown after a failover. */
    private final Map<TaskId, JobDefinition> submitted = new HashMap<>();

    /**
     * What the batch framework last reported about an active run.
     *
     * @param stall why it gets nowhere; may be empty, like the message
     */
    public record Report(String message, boolean unschedulable, String stall, Optional<RunTask> task) {
        static Report of(String message) {
            return new Report(message, false, "", Optional.empty());
        }
    }

    /** What the row of a batch job reports about its tasks. Only a job of one task has retries and an exit status. */
    record Tasks(Optional<TaskId> failed, Optional<RunTask> only, int retries, Optional<ExitStatus> exit) {
        static Tasks of(JsonNode row) {
            var details = row.path("details");
            return new Tasks(
                    details.optional("failedTask").map(id -> new TaskId(id.asText())),
                    RunTask.read(details),
                    Math.max(0, details.path("attempts").asInt() - 1),
                    ExitStatusJson.NESTED.read(details));
        }
    }

    private enum Action {
        SUBMIT,
        /** Gives a single task that waits the changed work. The batch framework rejects that if it would lose anything. */
        REPLACE,
        POLL,
        REMOVE
    }

    BatchRuns(CronState state, Attempts attempts) {
        this.state = state;
        this.attempts = attempts;
        state.batchRuns().all().forEach(run -> wake(run, Instant.EPOCH));
    }

    void settle(Turn turn) {
        for (int count = 0;
                count < STARTS_PER_TURN_MAX
                        && state.outdatedRuns().isEmpty()
                        && nextStart().filter(at -> !at.isAfter(turn.now())).isPresent();
                count++) {
            var run = state.dueForBatch().getFirst();
            var instance = Instance.inBatch(run, turn.now());
            state.remove(run);
            state.put(instance);
            wake(instance, turn.now());
        }
        for (var id = nextCalls.due(turn.now());
                id.isPresent() && inFlight.size() < IN_FLIGHT_MAX;
                id = nextCalls.due(turn.now())) {
            nextCalls.set(id.get(), Optional.empty());
            state.batchRuns().find(id.get()).ifPresent(run -> call(turn, run));
        }
    }

    Optional<Instant> wakeAt() {
        return Stream.concat(
                        nextStart().stream(), nextCalls.first().filter(any -> inFlight.size() < IN_FLIGHT_MAX).stream())
                .min(Comparator.naturalOrder());
    }

    private Optional<Instant> nextStart() {
        return state.dueForBatch().isEmpty()
                ? Optional.empty()
                : Optional.of(state.dueForBatch().getFirst().notBefore());
    }

    Report report(Instance run) {
        return reports.getOrDefault(run.taskId(), Report.of(""));
    }

    private void wake(Instance run, Instant at) {
        nextCalls.set(run.taskId(), Optional.of(at));
    }

    private void call(Turn turn, Instance run) {
        var job = state.job(run.run().job());
        var work = job.flatMap(found -> found.definition().batchWork())
                .filter(any -> !run.running() && run.stopping().isEmpty() && !fromBackup(run));
        if (work.isPresent()) {
            state.images().launch(job.orElseThrow(), run.taskId());
            submit(turn, run, Action.SUBMIT, job.orElseThrow());
        } else if (removable.remove(run.taskId())) {
            send(turn, run, Action.REMOVE, removal(run.host()));
        } else {
            send(
                    turn,
                    run,
                    Action.POLL,
                    new Request(
                            "GET",
                            PATH,
                            Map.of("view", List.of("rows"), "id", List.of(run.host())),
                            Map.of(),
                            Blob.EMPTY));
        }
    }

    private void submit(Turn turn, Instance instance, Action action, Job job) {
        var work = job.definition().batchWork().orElseThrow();
        var run = instance.run();
        var definition = work.run(
                job.definition(),
                instance.host(),
                run.due(),
                run.origin().rootTime(),
                run.attempt(),
                run.input(),
                job.progress().imageDigests());
        var query = new HashMap<>(Map.of("runOf", List.of(work.workload())));
        if (action == Action.SUBMIT) {
            query.put("revision", List.of("none"));
        }
        var request = new Request(
                "PUT",
                PATH,
                query,
                work.admitted() ? Map.of(IoCall.CallKind.ADMITTED_HEADER, "true") : Map.of(),
                Blob.utf8(definition.toString()),
                new Requester(
                        Optional.empty(),
                        work.admitted() ? List.of() : work.authorRoles(),
                        LaunchPolicy.NONE,
                        UserAcl.ANY.withSubmitter(
                                job.definition().spec().options().submitter())));
        submitted.put(instance.taskId(), job.definition());
        send(turn, instance, action, request);
    }

    /** The lost masters may have submitted such a run after the backup. */
    private boolean fromBackup(Instance run) {
        return !run.stagedAt().isAfter(state.restoredAt());
    }

    private static Request removal(String batchJob) {
        return new Request("DELETE", PATH + "/" + batchJob, Map.of(), Map.of(), Blob.EMPTY);
    }

    private void send(Turn turn, Instance run, Action action, Request request) {
        inFlight.put(run.taskId().value(), action);
        turn.io(new IoCall.CallKind(run.taskId().value(), request));
    }

    void on(Turn turn, IoEvent event) {
        var id = switch (event) {
            case IoEvent.HttpResponded responded -> responded.id();
            case IoEvent.HttpFailed failed -> failed.id();
            default -> "";
        };
        var action = inFlight.remove(id);
        if (action == null) {
            return;
        }
        var run = state.batchRuns().find(new TaskId(id)).orElseThrow();
        // A short run is polled often, so that its end is known before the next slot.
        long age = Duration.between(run.stagedAt(), turn.now()).toMillis();
        wake(run, turn.now().plusMillis(Math.clamp(age / 4, POLL_PAUSE_MIN.toMillis(), POLL_PAUSE_MAX.toMillis())));
        if (event instanceof IoEvent.HttpResponded responded) {
            responded(turn, run, action, responded.response());
        } else if (event instanceof IoEvent.HttpFailed failed && failed.cause() == IoEvent.FailureCause.NOT_ALLOWED) {
            end(turn, run, Outcome.FAILED, failed.message());
        } else {
            reports.put(run.taskId(), Report.of("The batch framework is not responding."));
        }
    }

    private void responded(Turn turn, Instance run, Action action, Response response) {
        var body = JsonText.parse(response.body().toUtf8()) instanceof Parsed.Document(var json)
                ? json
                : JsonText.object();
        int status = response.status();
        if (action == Action.POLL && status == 200) {
            polled(turn, run, body.path("workloads").path(0));
        } else if (action == Action.SUBMIT && (status < 300 || status == 412)) {
            reports.put(run.taskId(), Report.of(""));
            state.put(run.startedAt(turn.now()));
        } else if (action == Action.SUBMIT && status < 500 && status != 409) {
            var details = body.findValues("errors").stream()
                    .map(errors -> " " + errors.path(0).asText())
                    .collect(Collectors.joining());
            end(
                    turn,
                    run,
                    Outcome.FAILED,
                    "The batch framework rejected the run: "
                            + body.path("message").asText() + details);
        } else {
            reports.put(run.taskId(), Report.of(body.path("message").asText()));
        }
    }

    private void polled(Turn turn, Instance run, JsonNode row) {
        var status = row.path("status").asText();
        if (row.isMissingNode()) {
            missing(turn, run);
        } else if (status.equals(ListEntry.Status.SUCCEEDED.label())) {
            state.job(run.run().job())
                    .flatMap(job -> state.images().succeeded(job, run.taskId(), digests(row)))
                    .ifPresent(state::put);
            end(turn, run, Outcome.SUCCEEDED, "", Tasks.of(row));
        } else if (status.equals(ListEntry.Status.FAILED.label())) {
            failed(turn, run, row);
        } else {
            reports.put(
                    run.taskId(),
                    new Report(
                            row.path("message").asText(),
                            status.equals(ListEntry.Status.UNSCHEDULABLE.label()),
                            row.at("/details/stall").asText(),
                            RunTask.read(row.path("details"))));
            state.put(run.startedAt(turn.now()));
            if (run.stopping().isPresent() && !status.equals(ListEntry.Status.STOPPING.label())) {
                removable.add(run.taskId());
                wake(run, turn.now());
            } else if (run.stopping().isEmpty() && IDLE.contains(status)) {
                state.job(run.run().job()).filter(job -> isOutdated(run, job)).ifPresent(job -> {
                    nextCalls.set(run.taskId(), Optional.empty());
                    submit(turn, run, Action.REPLACE, job);
                });
            }
        }
    }

    private boolean isOutdated(Instance run, Job job) {
        var known = submitted.get(run.taskId());
        // Other work may be partly done, and a run must not mix two versions.
        return job.definition().batchWork().filter(BatchWork::isSingleTask).isPresent()
                && (known == null || !known.hasSameWorkAs(job.definition()));
    }

    private void forget(Instance run) {
        reports.remove(run.taskId());
        submitted.remove(run.taskId());
    }

    private void failed(Turn turn, Instance run, JsonNode row) {
        int used = run.run().attempt() + BatchWork.ATTEMPTS_MAX;
        if (row.at("/details/attempts").asInt() >= BatchWork.ATTEMPTS_MAX
                && run.stopping().isEmpty()
                && state.job(run.run().job())
                        .filter(job -> used <= job.policy().retries())
                        .isPresent()) {
            forget(run);
            state.remove(run);
            state.put(run.run().continued(used, turn.entropy().hex(), turn.now()));
        } else {
            var outcome = switch (row.at("/details/outcome").asText()) {
                case "timed_out" -> Outcome.TIMED_OUT;
                case "unknown" -> Outcome.LOST;
                default -> Outcome.FAILED;
            };
            end(turn, run, outcome, row.path("message").asText(), Tasks.of(row));
        }
    }

    private static Map<String, String> digests(JsonNode row) {
        return row.path("details")
                .propertyStream()
                .filter(column -> column.getKey().startsWith(ImageTag.COLUMN))
                .collect(Collectors.toMap(
                        column -> column.getKey().substring(ImageTag.COLUMN.length()),
                        column -> column.getValue().asText()));
    }

    private void missing(Turn turn, Instance run) {
        if (run.running() || run.stopping().isPresent()) {
            end(turn, run, Outcome.KILLED, run.stopping().isPresent() ? "" : "Its batch job was removed.");
        } else if (fromBackup(run)) {
            attempts.restored(turn, run);
        } else {
            // The job was rolled back to Chronos' syntax before this run was submitted.
            forget(run);
            state.remove(run);
            state.put(run.run().anew(turn.entropy().hex()));
        }
    }

    private void end(Turn turn, Instance run, Outcome outcome, String message) {
        var task = report(run).task();
        end(turn, run, outcome, message, new Tasks(Optional.empty(), task, 0, Optional.empty()));
    }

    private void end(Turn turn, Instance run, Outcome outcome, String message, Tasks tasks) {
        forget(run);
        attempts.endedInBatch(turn, run, outcome, message, tasks);
        state.history(run.run().job()).entries().stream()
                .flatMap(entry -> entry instanceof Ended ended ? ended.batchJob().stream() : Stream.empty())
                .skip(KEPT_MAX)
                .findFirst()
                .ifPresent(old -> remove(turn, old));
    }

    /** Removes the kept runs of one task with their schedule, because no list shows them. */
    static void removeFinished(Turn turn, History history) {
        history.entries().stream()
                .flatMap(entry ->
                        (entry instanceof Ended ended && ended.batchJob().isPresent())
                                ? Stream.of(ended)
                                : Stream.empty())
                .limit(KEPT_MAX)
                .filter(run -> run.batchTask().isPresent())
                .forEach(run -> remove(turn, run.host()));
    }

    private static void remove(Turn turn, String batchJob) {
        turn.io(new IoCall.CallKind("forget:" + batchJob, removal(batchJob)));
    }
}

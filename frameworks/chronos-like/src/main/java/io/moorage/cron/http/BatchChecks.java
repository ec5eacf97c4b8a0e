package io.moorage.cron.http;

import io.moorage.api.Blob;
import io.moorage.api.scheduler.IoCall;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.api.scheduler.SchedulerCall.Respond;
import io.moorage.api.scheduler.SchedulerEvent.Requested;
import io.moorage.api.tenancy.LaunchPolicy;
import io.moorage.api.tenancy.Requester;
import io.moorage.cron.engine.BatchRuns;
import io.moorage.cron.model.BatchWork;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.RunInput;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.kind.RejectedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Has the batch framework validate scheduled work at submission, with the author's rights. The submission is handled twice: the
 * first pass finds the work to check and changes nothing, and the second follows the batch framework's dry run.
 */
public final class BatchChecks {
    private static final String PREFIX = "check:";
    private static final int PENDING_MAX = 32;

    private final Map<String, Pending> pending = new HashMap<>();
    private Optional<Check> wanted = Optional.empty();
    private Optional<Check> passed = Optional.empty();

    private record Check(JobDefinition job) {
        BatchWork work() {
            return job.batchWork().orElseThrow();
        }
    }

    private record Pending(Requested requested, Check check) {}

    /** Rejects the current pass unless the batch framework has just accepted this work. */
    void require(JobDefinition job) {
        if (passed.filter(check -> check.job().name().equals(job.name())
                        && check.job().batchWork().equals(job.batchWork()))
                .isEmpty()) {
            wanted = Optional.of(new Check(job));
            throw new RejectedException(503, "Cannot validate the work of '%s' now. Try again.".formatted(job.name()));
        }
    }

    /** Responds to a request to the kind, at once or after the check. */
    public void handle(Turn turn, Requested requested, BiFunction<Turn, Request, Response> kind) {
        wanted = Optional.empty();
        var response = kind.apply(turn, requested.request());
        if (wanted.isEmpty() || pending.size() >= PENDING_MAX) {
            turn.call(new Respond(requested.requestId(), response));
            return;
        }
        var check = wanted.get();
        var id = PREFIX + turn.entropy().uuid();
        var caller = turn.caller();
        var runId = BatchWork.id(check.job().name(), turn.entropy().hex());
        var sample = check.work().run(check.job(), runId, turn.now(), Optional.empty(), 0, RunInput.NONE, Map.of());
        var roles = check.work().admitted() ? caller.roles() : check.work().authorRoles();
        pending.put(id, new Pending(requested, check));
        turn.io(new IoCall.CallKind(
                id,
                new Request(
                        "PUT",
                        BatchRuns.PATH,
                        Map.of(
                                "dryRun",
                                List.of("true"),
                                "runOf",
                                List.of(check.work().workload())),
                        Map.of(),
                        Blob.utf8(sample.toString()),
                        new Requester(caller.principal(), roles, LaunchPolicy.NONE, caller.users()))));
    }

    /** Continues the request that waits for this event, if there is one. */
    public void on(Turn turn, IoEvent event, BiFunction<Turn, Request, Response> kind) {
        if (event instanceof IoEvent.HttpFailed failed
                && pending.remove(failed.id()) instanceof Pending(var requested, var check)) {
            var message = "Cannot schedule '%s', which needs the batch framework. %s"
                    .formatted(check.job().name(), failed.message());
            turn.call(new Respond(
                    requested.requestId(),
                    Answer.message(failed.cause() == IoEvent.FailureCause.NOT_ALLOWED ? 422 : 503, message)));
        } else if (event instanceof IoEvent.HttpResponded(var id, var response) && pending.containsKey(id)) {
            var waiting = Objects.requireNonNull(pending.remove(id));
            turn.call(new Respond(
                    waiting.requested().requestId(),
                    response.status() == 200 ? resume(turn, waiting, kind) : response));
        }
    }

    /** The request needs a turn that has its caller. */
    private Response resume(Turn turn, Pending waiting, BiFunction<Turn, Request, Response> kind) {
        var own = turn.resume(waiting.requested());
        passed = Optional.of(waiting.check());
        try {
            return kind.apply(own, waiting.requested().request());
        } finally {
            passed = Optional.empty();
            own.toBatch().calls().forEach(turn::call);
        }
    }
}

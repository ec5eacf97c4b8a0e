package io.moorage.cron.http;

import io.moorage.api.scheduler.Response;
import io.moorage.api.tenancy.Requester;
import io.moorage.cron.engine.Commands;
import io.moorage.cron.engine.CronState;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.RunInput;
import io.moorage.cron.model.Trigger;
import io.moorage.cron.result.Result;
import io.moorage.workload.spec.Admission;
import io.moorage.workload.spec.ParameterProblem;
import java.util.Optional;
import java.util.function.Function;

/** Applies the roles and launch policy of one caller before a route reads or changes a job. */
record JobAccess(CronState state, Requester caller) {
    /** Continues with the job's name. Another tenant's job gets the same response as an unknown one. */
    Response withName(String text, Function<JobName, Response> then) {
        return switch (JobName.parse(text)) {
            case Result.Ok<JobName> ok ->
                caller.confined() && state.job(caller, ok.value()).isEmpty()
                        ? ChronosAnswer.done(Commands.noJob(ok.value()))
                        : then.apply(ok.value());
            case Result.Refused<JobName> refused -> ChronosAnswer.bad(refused.sentence());
        };
    }

    Response withJob(String text, Function<Job, Response> then) {
        return withName(
                text, name -> state.job(name).map(then).orElseGet(() -> ChronosAnswer.done(Commands.noJob(name))));
    }

    /** Continues with the definition to store. An unchanged task is exempt, so that a stored job can be disabled. */
    Response admit(JobDefinition given, Function<JobDefinition, Response> then) {
        return admitTask(
                given,
                job -> job.webhookViolation(caller)
                        .filter(violation -> !keepsWebhook(job))
                        .map(JobAccess::forbidden)
                        .orElseGet(() -> then.apply(job)));
    }

    private boolean keepsWebhook(JobDefinition job) {
        return state.job(job.name())
                .filter(old -> old.definition().role().equals(job.role())
                        && old.policy().webhook().equals(job.policy().webhook()))
                .isPresent();
    }

    private Response admitTask(JobDefinition given, Function<JobDefinition, Response> then) {
        if (foreign(given.name())) {
            return ChronosAnswer.error(
                    409, "Conflict", Admission.taken(given.name().value()));
        }
        if (given.trigger() instanceof Trigger.Dependent dependent
                && dependent.parents().stream().anyMatch(this::foreign)) {
            return forbidden("A parent of job '%s' is in another role. Remove that parent.".formatted(given.name()));
        }
        var stored = state.job(given.name()).map(job -> job.definition().spec());
        if (stored.equals(Optional.of(given.spec()))) {
            return then.apply(given);
        }
        var problem = ParameterProblem.find(given.spec());
        if (problem.isPresent()) {
            return ChronosAnswer.bad(problem.get().message());
        }
        var admission = Admission.of(caller, given.spec(), stored);
        // The reader treats Chronos' default "root" as no user. It stays root where the policy allows that.
        var asRoot = admission.spec().withIdentity(admission.spec().claim().role(), Optional.empty());
        if (given.labels().runAsUser().equals("root")
                && Admission.violation(caller, asRoot).isEmpty()) {
            return then.apply(given.withSpec(asRoot));
        }
        return admission
                .rejection()
                .map(JobAccess::forbidden)
                .orElseGet(() -> then.apply(given.withSpec(admission.spec())));
    }

    /** Arguments and parameters change what the job runs, so they need the right to submit that job. */
    Optional<Response> runRejection(JobName name, RunInput input) {
        return state.job(name)
                .filter(job -> !input.equals(RunInput.NONE))
                .flatMap(job -> Admission.violation(caller, job.definition().spec()))
                .map(JobAccess::forbidden);
    }

    /** Deleting a job changes the triggers of its children. */
    Optional<Response> deleteRejection(JobName name) {
        return state.children(name).stream()
                .filter(child -> foreign(child.name()))
                .findFirst()
                .map(child -> forbidden(
                        "A job of another role depends on job '%s'. Ask an operator to delete it.".formatted(name)));
    }

    private boolean foreign(JobName name) {
        return state.job(name).isPresent() && state.job(caller, name).isEmpty();
    }

    private static Response forbidden(String message) {
        return ChronosAnswer.error(403, "Forbidden", message);
    }
}

package io.moorage.cron.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Requester;
import io.moorage.cron.engine.Commands;
import io.moorage.cron.engine.CronState;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.BatchWork;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.JobWriter;
import io.moorage.cron.model.RunInput;
import io.moorage.cron.model.Trigger;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.spec.Admission;
import io.moorage.workload.spec.Confinement;
import io.moorage.workload.spec.ParameterProblem;
import io.moorage.workload.spec.TaskFields;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Applies the roles and launch policy of one caller before a route reads or changes a job. */
record JobAccess(CronState state, Requester caller) {
    private static final String VOLUMES = "/container/volumes";

    /** The fields that choose a program to run, but are not in a job's specification. */
    private static final List<String> PROGRAM_FIELDS = List.of("executor", "health", "tasks");

    /** Reads a job's name. Another tenant's job gets the same response as an unknown one. */
    JobName name(String text) {
        var name = require(JobName.parse(text));
        if (caller.confined() && state.job(caller, name).isEmpty()) {
            throw noJob(name);
        }
        return name;
    }

    Job job(String text) {
        var name = name(text);
        return state.job(name).orElseThrow(() -> noJob(name));
    }

    /** Returns the job that the rest of the path names. */
    Job job(Call call) {
        return job(String.join("/", call.rest()));
    }

    /** Reads a job in Chronos' syntax. */
    Result<JobDefinition> read(ObjectNode body, Supplier<Result<JobDefinition>> reader) {
        return JobName.parse(body.path("name").asText())
                .toOptional()
                .flatMap(name -> state.job(caller, name))
                .flatMap(stored -> ImportedEdit.apply(stored, body))
                .orElseGet(reader);
    }

    /** Returns the definition to store. An unchanged task is exempt, so that a stored job can be disabled. */
    JobDefinition admit(Turn turn, ObjectNode body, Supplier<Result<JobDefinition>> reader) {
        var volumes = body.at(VOLUMES).deepCopy();
        var problem = volumeProblem(body);
        var given = require(read(body, reader));
        checkNames(given);
        if (problem.isPresent()
                && state.job(given.name())
                        .filter(stored ->
                                JobWriter.write(stored.definition()).at(VOLUMES).equals(volumes))
                        .isEmpty()) {
            throw reject(Kind.INVALID, problem.get());
        }
        return checkRest(turn, admitTask(given));
    }

    /** Each run would lose what it writes to a volume without a source. */
    static Optional<String> volumeProblem(JsonNode job) {
        return job.at(VOLUMES)
                .valueStream()
                .filter(volume -> !volume.hasNonNull("hostPath")
                        && !volume.hasNonNull("external")
                        && !volume.hasNonNull("secret"))
                .findFirst()
                .map(volume ->
                        "A cron job cannot have a persistent volume, or another without 'hostPath', 'external' or 'secret'."
                                + " To keep a run's files, list them in 'outputs: {paths: [...]}', or use a hostPath.");
    }

    /** Like {@link #admit}. The batch framework validates the work, and admits the steps of a workflow in each run. */
    JobDefinition admitInFormat(Turn turn, JobDefinition given) {
        checkNames(given);
        var work = given.batchWork().orElseThrow();
        var stored = state.job(given.name()).map(Job::definition);
        var before = stored.map(JobDefinition::spec);
        boolean namesUser = stored.flatMap(JobDefinition::batchWork)
                .map(BatchWork::admitted)
                .orElse(true);
        // An operator's update of a team's work from release 0.5 would lose the team's user.
        if (work.isWorkflow() || (!namesUser && !work.authorRoles().equals(caller.roles()))) {
            var job = given.withSpec(given.spec().withSubmitter(caller.users().submitter()));
            boolean confined =
                    Admission.confinement(caller, given.role(), given.spec(), before) == Confinement.CONFINED;
            return checkRest(turn, confined ? job.withConfinedWork() : job);
        }
        // An unchanged task keeps the user with which it was admitted, even if that is none.
        if (namesUser
                && work.isSingleTask()
                && stored.filter(old -> task(old).equals(task(given))).isPresent()) {
            var submitter = before.flatMap(spec -> spec.options().submitter());
            return checkRest(turn, given.withAdmittedWork(given.spec().withSubmitter(submitter)));
        }
        var admission = Admission.of(caller, given.spec(), before);
        admission.rejection().ifPresent(JobAccess::forbid);
        return checkRest(turn, given.withAdmittedWork(admission.spec()));
    }

    private static ObjectNode task(JobDefinition job) {
        var json = JsonText.object();
        TaskFields.write(json, job.spec(), message -> json.put("lost", message));
        job.batchWork().ifPresent(work -> json.setAll(work.definition().retain(PROGRAM_FIELDS)));
        return json.without(List.of("source", "notify"));
    }

    private JobDefinition checkRest(Turn turn, JobDefinition job) {
        if (state.job(job.name())
                .filter(old -> old.definition().role().equals(job.role()))
                .isEmpty()) {
            caller.policy().idViolation(job.role(), job.name().value()).ifPresent(JobAccess::forbid);
        }
        Admission.notifyViolation(
                        caller,
                        job.spec(),
                        state.job(job.name()).map(old -> old.definition().spec()))
                .filter(violation -> !turn.fromForeignClient())
                .ifPresent(JobAccess::forbid);
        job.policy()
                .webhook()
                .flatMap(webhook -> webhook.violation(caller, job.role()))
                .filter(violation -> !keepsWebhook(job))
                .ifPresent(JobAccess::forbid);
        return job;
    }

    private boolean keepsWebhook(JobDefinition job) {
        return state.job(job.name())
                .filter(old -> old.definition().role().equals(job.role())
                        && old.policy().webhook().equals(job.policy().webhook()))
                .isPresent();
    }

    private void checkNames(JobDefinition given) {
        if (foreign(given.name())) {
            throw reject(Kind.CONFLICT, Admission.taken(given.name().value()));
        }
        if (given.trigger() instanceof Trigger.Dependent dependent
                && dependent.parents().stream().anyMatch(this::foreign)) {
            forbid("A parent of job '%s' is in another role. Remove that parent.".formatted(given.name()));
        }
    }

    private JobDefinition admitTask(JobDefinition given) {
        var stored = state.job(given.name()).map(job -> job.definition().spec());
        if (stored.equals(Optional.of(given.spec()))) {
            return given;
        }
        ParameterProblem.find(given.spec()).ifPresent(problem -> {
            throw reject(Kind.MALFORMED, problem.message());
        });
        var admission = Admission.of(caller, given.spec(), stored);
        // The reader treats Chronos' default "root" as no user. It stays root where the policy allows that.
        var asRoot = admission.spec().withIdentity(admission.spec().claim().role(), Optional.empty());
        if (given.labels().runAsUser().equals("root")
                && Admission.violation(caller, asRoot).isEmpty()) {
            return given.withSpec(asRoot);
        }
        admission.rejection().ifPresent(JobAccess::forbid);
        return given.withSpec(admission.spec());
    }

    /** Arguments and parameters change what the job runs, so they need the right to submit that job. */
    void checkRun(JobName name, RunInput input) {
        boolean moreRights = state.job(name)
                .flatMap(job -> job.definition().batchWork())
                .filter(work -> !work.admitted() && !work.authorRoles().equals(caller.roles()))
                .isPresent();
        if (caller.confined() && moreRights && !input.equals(RunInput.NONE)) {
            forbid("Cannot pass parameters to '%s': it runs with the rights of another token. Run it without them."
                    .formatted(name));
        }
        state.job(name)
                .filter(job -> !input.equals(RunInput.NONE))
                .flatMap(job -> Admission.violation(caller, job.definition().spec()))
                .ifPresent(JobAccess::forbid);
    }

    /** Reads the name of a job that the caller may delete. That changes the triggers of its children. */
    JobName deletable(String text) {
        var name = name(text);
        if (state.children(name).stream().anyMatch(child -> foreign(child.name()))) {
            forbid("A job of another role depends on job '%s'. Ask an operator to delete it.".formatted(name));
        }
        return name;
    }

    private boolean foreign(JobName name) {
        return state.job(name).isPresent() && state.job(caller, name).isEmpty();
    }

    private static void forbid(String message) {
        throw reject(Kind.FORBIDDEN, message);
    }

    private static RuntimeException noJob(JobName name) {
        return reject(Kind.MALFORMED, Commands.noJob(name).orElseThrow());
    }
}

package io.moorage.cron.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Role;
import io.moorage.cron.engine.Commands;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.BatchWork;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobFormatReader;
import io.moorage.cron.model.JobFormatWriter;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.JobReader;
import io.moorage.cron.model.Trigger.Scheduled;
import io.moorage.cron.schedule.RepeatingInterval;
import io.moorage.framework.http.Routes;
import io.moorage.framework.model.Syntax;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.spec.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The format {@code moorage: 1} for jobs and workflows that have a schedule.
 *
 * @param retryAfter the time before a job in Chronos' syntax is retried
 */
record CronFormat(CronEngine engine, BatchChecks checks, Duration retryAfter) implements KindFormat {
    @Override
    public List<FieldTable> tables() {
        return List.of(BundledFields.job(), BundledFields.workflow());
    }

    @Override
    public Prepared prepare(Change change, Values definition) {
        var turn = change.turn();
        var stored = job(change.id());
        var read = JobFormatReader.read(definition, authorRoles(change, stored), turn.now());
        if (read.isEmpty()) {
            return new Prepared(definition.json(), () -> {});
        }
        boolean hasStart = !definition.json().at("/schedule/at").asText().contains("//");
        var continued =
                stored.map(old -> continueSchedule(old, read.get(), hasStart)).orElseGet(read::get);
        boolean staysSuspended = stored.filter(Job::suspended).isPresent()
                && !definition.json().path("schedule").has("suspended");
        var given = staysSuspended ? continued.asDisabled() : continued;
        var admitted = Routes.inKind(() -> new JobAccess(engine.state(), turn.caller()).admitInFormat(turn, given));
        var preview = engine.commands()
                .preview(turn, admitted, Map.of())
                .orElseThrow(refusal -> new RejectedException(422, refusal.message()));
        if (neverRuns(preview, stored, turn.now())) {
            definition.invalid(
                    "schedule",
                    "Has no time in the future, so the job would never run. Correct the date. To run a job only by hand, give it a valid schedule and 'suspended: true'.");
            return new Prepared(definition.json(), () -> {});
        }
        // Stored work is exempt from a stricter policy, so that its file can still change the schedule.
        if (stored.filter(old -> old.definition().hasSameWorkAs(admitted)).isEmpty()) {
            checks.require(admitted);
        }
        return new Prepared(
                describe(preview).definition(),
                () -> store(turn, admitted),
                staysSuspended
                        ? List.of("'%1$s' stays suspended. Resume it with 'moor jobs %1$s --resume'."
                                .formatted(admitted.name()))
                        : List.of());
    }

    @Override
    public List<Instant> nextRuns(Turn turn, ObjectNode definition) {
        var values = JobFormatReader.table(definition).read(definition.deepCopy(), new Problems(Dialect.NATIVE));
        return JobFormatReader.read(values, List.of(), turn.now())
                .flatMap(job -> engine.commands().preview(turn, job, Map.of()).toOptional())
                .map(job -> job.nextSlots(JobJson.SLOTS_SHOWN))
                .orElse(List.of());
    }

    /** A stored schedule that has ended is accepted again, so that its file can still be applied. */
    private static boolean neverRuns(Job job, Optional<Job> stored, Instant now) {
        return job.definition().trigger() instanceof Scheduled given
                && given.schedule().next(now.minusMillis(1)).isEmpty()
                && stored.filter(old -> old.definition().trigger() instanceof Scheduled was
                                && was.text().equals(given.text())
                                && was.zone().equals(given.zone()))
                        .isEmpty();
    }

    private void store(Turn turn, JobDefinition job) {
        var counters = engine.state()
                .job(job.name())
                .map(old -> old.progress().counters())
                .orElse(Counters.NONE);
        engine.commands().put(turn, job, counters).ifPresent(message -> {
            throw new RejectedException(422, message);
        });
    }

    /** An operator who changes a team's work does not lend it more rights. */
    private static List<Role> authorRoles(Change change, Optional<Job> stored) {
        var caller = change.turn().caller();
        return caller.confined()
                ? caller.roles()
                : stored.map(Job::definition)
                        .filter(old -> old.role().equals(change.role()))
                        .flatMap(JobDefinition::batchWork)
                        .map(BatchWork::authorRoles)
                        .orElse(List.of());
    }

    /** Keeps the start of an interval that the file leaves open, and the end of a schedule, so that the same file runs nothing again. */
    private static JobDefinition continueSchedule(Job old, JobDefinition job, boolean hasStart) {
        if (!(old.definition().trigger() instanceof Scheduled was
                && job.trigger() instanceof Scheduled given
                && was.zone().equals(given.zone()))) {
            return job;
        }
        boolean same = hasStart
                ? was.text().equals(given.text())
                : (was.schedule() instanceof RepeatingInterval before
                        && given.schedule() instanceof RepeatingInterval after
                        && before.repetitions() == after.repetitions()
                        && before.step().equals(after.step()));
        if (!same) {
            return job;
        }
        var kept = job.with(new Scheduled(was.text(), was.zone(), was.schedule(), given.epsilon()));
        return old.finished() ? kept.asDisabled() : kept;
    }

    @Override
    public Optional<Described> describe(Turn turn, String id) {
        return job(id).map(this::describe);
    }

    /** A schedule that has ended is stored as disabled, but nobody suspended it. */
    private Described describe(Job job) {
        return describe(job.finished() ? job.definition().asEnabled() : job.definition());
    }

    private Described describe(JobDefinition job) {
        var lost = new ArrayList<String>();
        return Syntax.of(job.spec()) == Syntax.FORMAT
                ? new Described(JobFormatWriter.write(job))
                : new Described(JobFormatWriter.convert(job, retryAfter, lost::add), true, lost);
    }

    @Override
    public Optional<Origin> origin(Turn turn, String id) {
        return job(id).flatMap(job -> job.definition().spec().options().origin());
    }

    @Override
    public Map<String, String> images(Turn turn, String id) {
        return job(id).map(Commands::images).orElse(Map.of());
    }

    @Override
    public void pinImages(Change change) {
        job(change.id()).ifPresent(job -> engine.commands().pinImages(job, change.images()));
    }

    @Override
    public Optional<ObjectNode> inOlderSyntax(Turn turn, String id) {
        return job(id).map(DefinitionRoutes::editable);
    }

    /** A rollback neither suspends nor resumes a schedule. */
    @Override
    public void keepInRollback(ObjectNode current, ObjectNode earlier) {
        if (earlier.get("schedule") instanceof ObjectNode schedule) {
            schedule.remove("suspended");
        } else {
            earlier.put("disabled", current.path("disabled").asBoolean());
        }
    }

    @Override
    public Described convert(Turn turn, ObjectNode older) {
        var json = Routes.inKind(() -> DefinitionRoutes.inChronosSyntax(older));
        var schedule = json.path("schedule").asText().strip();
        var job = DefinitionRoutes.read(turn, json).orReject();
        var converted = describe(job);
        if (job.trigger() instanceof Scheduled && (schedule.isEmpty() || schedule.contains("//"))) {
            // The reader has filled in the current time as the start.
            converted
                    .definition()
                    .withObjectProperty("schedule")
                    .put("at", schedule.isEmpty() ? JobReader.ONCE : schedule);
        }
        return converted;
    }

    private Optional<Job> job(String id) {
        return JobName.parse(id).toOptional().flatMap(engine.state()::job);
    }
}

package io.moorage.batch.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.tenancy.Requester;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.EarlierGangs;
import io.moorage.batch.engine.Job;
import io.moorage.batch.model.DefinitionReader;
import io.moorage.batch.model.JobDefinition;
import io.moorage.batch.model.JobFormatReader;
import io.moorage.batch.model.JobFormatWriter;
import io.moorage.batch.model.StoredDefinition;
import io.moorage.batch.model.StoredForm;
import io.moorage.framework.model.Syntax;
import io.moorage.workload.Turn;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.format.Values;
import io.moorage.workload.format.bundled.BundledFields;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.spec.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The format {@code moorage: 1} for jobs, workflows and the stored definitions of both. */
record BatchFormat(BatchEngine engine) implements KindFormat {
    @Override
    public List<FieldTable> tables() {
        return List.of(BundledFields.job(), BundledFields.workflow());
    }

    @Override
    public Prepared prepare(Change change, Values definition) {
        var given = JobFormatReader.read(definition);
        if (!definition.isValid()) {
            return new Prepared(definition.json(), () -> {});
        }
        given.forEach(job -> job.options()
                .served()
                .ifPresent(port -> port.routes().admit(change.turn().caller(), job.role())));
        boolean stores = definition.has("parameters");
        boolean hasJob = !engine.state().members(change.id()).isEmpty();
        if (stores ? hasJob : (!hasJob && stored(change.id()).isPresent())) {
            throw new RejectedException(
                    409,
                    "Cannot change '%s': it exists %s 'parameters'. Remove it first, or choose another ID."
                            .formatted(change.id(), stores ? "without" : "with"));
        }
        if (stores) {
            Function<Boolean, StoredDefinition> put = keep -> engine.state()
                    .stored()
                    .put(change.turn().caller(), change.id(), definition.json(), keep)
                    .orReject();
            return new Prepared(StoredForm.of(put.apply(false)), () -> {
                var unused = put.apply(true);
            });
        }
        var plan = engine.submissions()
                .plan(change.turn(), change.id(), given, change.movesImages(images(change.turn(), change.id())))
                .orReject();
        return new Prepared(JobFormatWriter.EXACT.write(plan.jobs()), plan.action(), plan.warnings());
    }

    /** A job that is being removed has no definition, so that the same file is not reported as unchanged. */
    @Override
    public Optional<Described> describe(Turn turn, String id) {
        var lost = new ArrayList<String>();
        var writer = new JobFormatWriter(lost::add);
        var jobs = jobs(id);
        return jobs.isEmpty()
                ? stored(id).map(stored -> new Described(writer.write(stored), isImported(stored.jobs()), lost))
                : Optional.of(new Described(writer.write(jobs), isImported(jobs), lost));
    }

    @Override
    public Optional<Origin> origin(Turn turn, String id) {
        return jobs(id).stream()
                .findFirst()
                .or(() -> stored(id).map(stored -> stored.jobs().getFirst()))
                .flatMap(job -> job.spec().options().origin());
    }

    @Override
    public Map<String, String> images(Turn turn, String id) {
        return engine.submissions().images(id);
    }

    @Override
    public void pinImages(Change change) {
        engine.submissions().pinImages(change.id(), change.images());
    }

    @Override
    public Collection<String> unlistedIds() {
        return engine.state()
                .stored()
                .all(Requester.UNRESTRICTED)
                .map(StoredDefinition::id)
                .filter(id -> engine.state().members(id).isEmpty())
                .toList();
    }

    @Override
    public Described convert(Turn turn, ObjectNode older) {
        var body = older.deepCopy().<ObjectNode>without("kind");
        var lost = new ArrayList<String>();
        var writer = new JobFormatWriter(lost::add);
        var definition = body.has("parameters")
                ? writer.write(StoredDefinition.read(body).orReject())
                : writer.write(EarlierGangs.resubmitted(
                        DefinitionReader.read(body).orReject(),
                        jobs(body.path("id").asText())));
        return new Described(definition, true, lost);
    }

    private static boolean isImported(List<JobDefinition> jobs) {
        return Syntax.of(jobs.getFirst().spec()) == Syntax.IMPORTED;
    }

    private List<JobDefinition> jobs(String id) {
        return engine.state().members(id).stream()
                .filter(job -> !job.removing() && job.submissionId().equals(id))
                .map(Job::definition)
                .toList();
    }

    private Optional<StoredDefinition> stored(String id) {
        return engine.state().stored().get(Requester.UNRESTRICTED, id).toOptional();
    }
}

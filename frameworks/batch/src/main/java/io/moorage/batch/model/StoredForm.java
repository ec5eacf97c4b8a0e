package io.moorage.batch.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Result;
import io.moorage.framework.model.Syntax;
import io.moorage.workload.format.FieldTable;
import io.moorage.workload.spec.Origin;
import java.util.List;
import java.util.Optional;

/** Writes and reads definitions in the syntax in which they were written. */
public final class StoredForm {
    private StoredForm() {}

    /** Writes a job, or one step without its place in the workflow. */
    public static ObjectNode of(JobDefinition job) {
        return isImported(job) ? JobWriter.write(job) : JobFormatWriter.EXACT.write(List.of(job));
    }

    public static ObjectNode of(StoredDefinition stored) {
        return isImported(stored.jobs().getFirst()) ? stored.toJson() : JobFormatWriter.EXACT.write(stored);
    }

    /** Writes what a run of a stored definition submits. A folder owns the definition, but not its runs. */
    static ObjectNode ofRun(StoredDefinition stored) {
        return isImported(stored.jobs().getFirst())
                ? stored.jobsToJson()
                : JobFormatWriter.EXACT.write(stored.jobs()).without("source");
    }

    /** Writes the fields that affect the tasks of a step, under the names that the author of its correction uses. */
    public static ObjectNode tasks(JobDefinition step, JobDefinition correction) {
        return isImported(correction)
                ? JobWriter.write(step)
                        .<ObjectNode>without("notify")
                        .setAll(step.step().orElseThrow().toJson())
                : JobFormatWriter.EXACT.tasks(step);
    }

    public static Result<StoredDefinition> readStored(JsonNode json) {
        return FieldTable.selects(json)
                ? JobFormatReader.read(json, StoredDefinition::readFormat)
                : StoredDefinition.read(json);
    }

    /** Rejects a change in the older syntax to a definition in the format {@code moorage: 1}, whose other fields it would drop. */
    public static Optional<Refusal> checkEdit(String id, JobDefinition stored, JsonNode given) {
        return isImported(stored) || FieldTable.selects(given)
                ? Optional.empty()
                : Optional.of(Refusal.of(Refusal.Kind.CONFLICT, Origin.olderSyntaxError(id)));
    }

    private static boolean isImported(JobDefinition job) {
        return Syntax.of(job.spec()) == Syntax.IMPORTED;
    }
}

package io.moorage.cron.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobWriter;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Result;
import io.moorage.framework.model.Syntax;
import io.moorage.workload.spec.Origin;
import java.util.List;
import java.util.Optional;

/** Keeps a job in Chronos' syntax from dropping the fields that it cannot express. */
final class ImportedEdit {
    private static final List<String> IGNORED = List.of(
            "disabled",
            "schedule",
            "uris",
            "kind",
            JobJson.EXPLAIN,
            "successCount",
            "errorCount",
            "errorsSinceLastSuccess",
            "lastSuccess",
            "lastError");

    private ImportedEdit() {}

    /**
     * Chronos' syntax can only suspend and resume a job in the format {@code moorage: 1}. Returns empty for any other job, which the body
     * replaces.
     */
    static Optional<Result<JobDefinition>> apply(Job stored, ObjectNode body) {
        var job = stored.definition();
        if (Syntax.of(job.spec()) == Syntax.IMPORTED) {
            return Optional.empty();
        }
        return Optional.of(
                matches(stored, body)
                        ? new Result.Ok<>(body.path("disabled").asBoolean() ? job.asDisabled() : job.asEnabled())
                        : Result.refused(
                                Refusal.Kind.CONFLICT,
                                "%s",
                                Origin.olderSyntaxError(job.name().value())));
    }

    /** Returns whether the body changes nothing but {@code disabled} and the counters. */
    private static boolean matches(Job job, ObjectNode body) {
        var shown = JobJson.write(job);
        var schedule = body.path("schedule");
        return (schedule.equals(shown.path("schedule"))
                        || schedule.equals(JobWriter.write(job.definition()).path("schedule")))
                && shown.remove(IGNORED)
                        .equals(ImportedEdit::compare, body.deepCopy().remove(IGNORED));
    }

    /** A client may write 128.0 as 128. */
    private static int compare(JsonNode one, JsonNode other) {
        return one.isNumber() && other.isNumber()
                ? Double.compare(one.doubleValue(), other.doubleValue())
                : one.toString().compareTo(other.toString());
    }
}

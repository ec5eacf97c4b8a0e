package io.moorage.cron.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobWriter;
import java.util.List;

/** Recognizes a job that a client has read from Chronos' routes and sends back. */
final class ShownJob {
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

    private ShownJob() {}

    /** Returns whether the body changes nothing but {@code disabled} and the counters. */
    static boolean matches(Job job, ObjectNode body) {
        var shown = JobJson.write(job);
        var schedule = body.path("schedule");
        return (schedule.equals(shown.path("schedule"))
                        || schedule.equals(JobWriter.write(job.definition()).path("schedule")))
                && shown.remove(IGNORED)
                        .equals(ShownJob::compare, body.deepCopy().remove(IGNORED));
    }

    /** A client may write 128.0 as 128. */
    private static int compare(JsonNode one, JsonNode other) {
        return one.isNumber() && other.isNumber()
                ? Double.compare(one.doubleValue(), other.doubleValue())
                : one.toString().compareTo(other.toString());
    }
}

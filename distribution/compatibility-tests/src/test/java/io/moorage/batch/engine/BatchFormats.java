package io.moorage.batch.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Blob;
import io.moorage.api.TaskId;
import io.moorage.compatibility.Format;
import java.util.List;

/** The stored state of the batch framework. */
public final class BatchFormats {
    private BatchFormats() {}

    public static List<Format<?>> all() {
        return List.of(
                jobs(),
                Format.json("batch-course", Job.class, StateCodec::writeCourse, BatchFormats::readCourse)
                        .withJsonExamples(),
                Format.json(
                                "batch-task",
                                LiveTask.class,
                                StateCodec::writeTask,
                                json -> StateCodec.readTask("job", new TaskId("task"), json))
                        .withJsonExamples(),
                Format.of("batch-chunk", Row.class, Format.Encoding.FIXED, Row::encode, Row::decode));
    }

    private static Format<Job> jobs() {
        return Format.json("batch-job", Job.class, StateCodec::writeJob, StateCodec::readJob)
                .withJsonExamples();
    }

    private static Job readCourse(JsonNode json) {
        var job = jobs().examples().getFirst();
        StateCodec.readCourse(json, job);
        return job;
    }

    /** One task of an otherwise empty chunk. */
    record Row(Outcome outcome, int tries, int launches, int agent) {
        private static final int AT = 5;

        byte[] encode() {
            var chunk = new OutcomeChunk();
            chunk.set(AT, outcome, tries);
            chunk.launched(AT, launches, agent);
            return chunk.encode().toBytes();
        }

        static Row decode(byte[] bytes) {
            var chunk = OutcomeChunk.decode(Blob.of(bytes));
            return new Row(chunk.outcome(AT), chunk.tries(AT), chunk.launches(AT), chunk.agent(AT));
        }
    }
}

package io.moorage.batch.http;

import static io.moorage.framework.http.Routes.requireMethod;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Response;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Job;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.list.Listing;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Searches the tasks of a job or workflow, and kills single tasks. */
record TaskRoutes(BatchEngine engine) {
    static final List<String> STATUSES = List.of("failed", "running", "waiting", "succeeded", "skipped");

    private static final int PARAMETER_CHARS_MAX = 100;
    private static final Listing<Row> LISTING = new Listing<Row>(
                    "index", Comparator.comparing((Row row) -> row.job().id()).thenComparingInt(Row::ordinal))
            .search(row -> List.of(row.text()))
            .status(Row::status, STATUSES)
            .sort("index", Row::index)
            .sort("tries", Row::tries);

    Response list(Call call, String id) {
        requireMethod(call, "GET");
        return LISTING.respond(
                call.request(), rows(JobRoutes.members(engine, id)).toList(), Row::toJson);
    }

    static Stream<Row> rows(List<Job> jobs) {
        return jobs.stream()
                .flatMap(job -> IntStream.range(0, job.tasks())
                        .mapToObj(ordinal -> new Row(job, ordinal, ResultRoutes.state(job, ordinal))));
    }

    Response kill(Turn turn, Call call, String id, String taskId) {
        requireMethod(call, "DELETE");
        var task = engine.state().members(id).stream()
                .flatMap(job -> job.live().stream())
                .filter(live -> live.taskId().value().equals(taskId))
                .findFirst();
        if (task.isEmpty()) {
            return Answer.message(404, "Job '%.100s' has no active task '%.255s'.".formatted(id, taskId));
        }
        if (task.get().unreachable() || !engine.settled(task.get())) {
            return Answer.message(
                    409, "Cannot kill task '%s': its agent is not connected. Retry later.".formatted(taskId));
        }
        turn.kill(task.get());
        return Answer.message(202, "Killing task '%s'.".formatted(taskId));
    }

    record Row(Job job, int ordinal, String state) {
        String status() {
            return state.equals("live") ? "running" : state;
        }

        int index() {
            return job.definition().work().range().index(ordinal);
        }

        int tries() {
            return job.tries(ordinal) + (state.equals("live") ? 1 : 0);
        }

        int attempts() {
            return job.attempts(ordinal);
        }

        String text() {
            var text = new StringBuilder()
                    .append(index())
                    .append(' ')
                    .append(job.outcome(ordinal).sentence());
            job.definition().step().ifPresent(step -> text.append(' ').append(step.name()));
            forEachParameter(
                    (name, value) -> text.append(' ').append(name).append('=').append(value));
            return text.toString();
        }

        JsonNode toJson() {
            var json = ResultRoutes.result(job, ordinal, index(), state);
            forEachParameter(
                    (name, value) -> json.withObjectProperty("parameters").put(name, value));
            return json;
        }

        void forEachParameter(BiConsumer<String, String> action) {
            job.definition()
                    .work()
                    .parameters(ordinal)
                    .forEach((name, value) -> action.accept(
                            name,
                            value.length() > PARAMETER_CHARS_MAX
                                    ? value.substring(0, PARAMETER_CHARS_MAX) + "…"
                                    : value));
        }
    }
}

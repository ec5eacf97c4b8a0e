package io.moorage.cron.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.cron.engine.Backfill;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.JobReader;
import io.moorage.cron.model.RunInput;
import io.moorage.cron.model.Trigger.Scheduled;
import io.moorage.cron.result.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.json.Dialect;
import io.moorage.workload.json.Problems;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.function.Function;
import java.util.function.Supplier;

/** The routes for manual runs, backfills and progress reports. */
record RunRoutes(CronEngine engine) {
    /** Handles {@code POST run/NAME}. */
    Response run(Turn turn, Call call) {
        return access(turn)
                .withName(
                        String.join("/", call.rest()),
                        name -> post(call, Dialect.NATIVE, body -> {
                            var input = new RunInput(
                                    body.text("arguments", "", RunInput.LENGTH_MAX),
                                    body.textByName("parameters", RunInput.PARAMETERS_MAX));
                            return ifValid(body, () -> start(turn, name, input));
                        }));
    }

    Response start(Turn turn, JobName name, RunInput input) {
        return access(turn)
                .runRejection(name, input)
                .orElseGet(() -> ChronosAnswer.done(engine.commands().runNow(turn, name, input)));
    }

    /** Handles {@code POST} and {@code DELETE backfill/NAME}. */
    Response backfill(Turn turn, Call call) {
        return access(turn).withJob(String.join("/", call.rest()), job -> {
            if (call.method().equals("DELETE")) {
                engine.commands().cancelBackfills(job);
                return Answer.empty(204);
            }
            return post(call, Dialect.NATIVE, body -> startBackfill(turn, job, body));
        });
    }

    private Response startBackfill(Turn turn, Job job, Cursor body) {
        var zone = job.definition().trigger() instanceof Scheduled scheduled
                ? scheduled.schedule().zone()
                : ZoneOffset.UTC;
        var from = time(body, "from", zone, day -> day.atStartOfDay(zone).toInstant());
        var to = time(
                body,
                "to",
                zone,
                day -> day.plusDays(1).atStartOfDay(zone).toInstant().minusMillis(1));
        if (to.isBefore(from)) {
            body.invalidAt("to", "Must not be before 'from'.");
        }
        return ifValid(body, () -> switch (engine.commands().backfill(turn, job, from, to)) {
            case Result.Ok<Backfill> ok ->
                Answer.json(
                        200, JobJson.write(ok.value()).put("slots", ok.value().count()));
            case Result.Refused<Backfill> refused -> ChronosAnswer.bad(refused.sentence());
        });
    }

    private static Instant time(Cursor body, String field, ZoneId zone, Function<LocalDate, Instant> ofDate) {
        var text = body.requiredText(field, Cursor.NAME_LENGTH_MAX).strip().replace(' ', 'T');
        try {
            if (text.matches("\\d{4}-.*")) {
                return text.contains("T")
                        ? ZonedDateTime.parse(text, DateTimeFormatter.ISO_DATE_TIME.withZone(zone))
                                .toInstant()
                        : ofDate.apply(LocalDate.parse(text));
            }
        } catch (DateTimeException invalid) {
            // Reported below.
        }
        body.invalidAt(field, "Must be a date or time such as 2026-03-01 or 2026-03-01T12:00Z, but is '%s'.", text);
        return Instant.EPOCH;
    }

    /** Handles {@code POST job/NAME/task/ID/progress}. */
    Response progress(Turn turn, Call call, String name, String taskId) {
        return access(turn)
                .withJob(
                        name,
                        job -> post(call, Dialect.CHRONOS, body -> {
                            int elements = body.integer("numAdditionalElementsProcessed", 0, 0, Integer.MAX_VALUE);
                            return ifValid(
                                    body,
                                    () -> ChronosAnswer.done(engine.commands().reportProgress(job, taskId, elements)));
                        }));
    }

    private static Response post(Call call, Dialect dialect, Function<Cursor, Response> then) {
        if (!call.method().equals("POST")) {
            return ChronosAnswer.method(call, "POST");
        }
        return switch (Api.body(call)) {
            case Result.Ok<ObjectNode> body -> then.apply(new Cursor(body.value(), new Problems(dialect)));
            case Result.Refused<ObjectNode> refused -> ChronosAnswer.bad(refused.sentence());
        };
    }

    private static Response ifValid(Cursor body, Supplier<Response> then) {
        body.rejectUnknown();
        var problems = body.problems().all();
        return problems.isEmpty() ? then.get() : ChronosAnswer.bad(JobReader.message(problems.getFirst()));
    }

    private JobAccess access(Turn turn) {
        return new JobAccess(engine.state(), turn.caller());
    }
}

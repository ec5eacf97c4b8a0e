package io.moorage.cron.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;

import io.moorage.api.scheduler.Response;
import io.moorage.cron.engine.Backfill;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.JobReader;
import io.moorage.cron.model.RunInput;
import io.moorage.cron.model.Trigger.Scheduled;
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
import java.util.Optional;
import java.util.function.Function;

/** The routes for manual runs, backfills and progress reports. */
record RunRoutes(CronEngine engine) {
    /** Handles {@code POST run/NAME}. */
    Response run(Turn turn, Call call) {
        var name = access(turn).name(String.join("/", call.rest()));
        var body = posted(call, Dialect.NATIVE);
        var input = new RunInput(
                body.text("arguments", "", RunInput.LENGTH_MAX),
                body.textByName("parameters", RunInput.PARAMETERS_MAX));
        requireValid(body);
        return start(turn, name, input);
    }

    Response start(Turn turn, JobName name, RunInput input) {
        return ChronosAnswer.done(runNow(turn, name, input));
    }

    /** Starts a run, or returns why it cannot start. */
    Optional<String> runNow(Turn turn, JobName name, RunInput input) {
        access(turn).checkRun(name, input);
        return engine.commands().runNow(turn, name, input);
    }

    /** Handles {@code POST} and {@code DELETE backfill/NAME}. */
    Response backfill(Turn turn, Call call) {
        var job = access(turn).job(call);
        if (call.method().equals("DELETE")) {
            engine.commands().cancelBackfills(job);
            return Answer.empty(204);
        }
        var backfill = startBackfill(turn, job, posted(call, Dialect.NATIVE));
        return Answer.json(200, JobJson.write(backfill).put("slots", backfill.count()));
    }

    Backfill startBackfill(Turn turn, Job job, Cursor body) {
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
        requireValid(body);
        return require(engine.commands().backfill(turn, job, from, to));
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
    Response progress(Call call, Job job, String taskId) {
        var body = posted(call, Dialect.CHRONOS);
        int elements = body.integer("numAdditionalElementsProcessed", 0, 0, Integer.MAX_VALUE);
        requireValid(body);
        return ChronosAnswer.done(engine.commands().reportProgress(job, taskId, elements));
    }

    private static Cursor posted(Call call, Dialect dialect) {
        requireMethod(call, "POST");
        return new Cursor(require(Api.body(call)), new Problems(dialect));
    }

    private static void requireValid(Cursor body) {
        body.rejectUnknown();
        JobReader.firstProblem(body).ifPresent(refusal -> {
            throw reject(refusal);
        });
    }

    private JobAccess access(Turn turn) {
        return new JobAccess(engine.state(), turn.caller());
    }
}

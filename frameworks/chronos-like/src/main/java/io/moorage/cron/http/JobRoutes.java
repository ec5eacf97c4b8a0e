package io.moorage.cron.http;

import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.unknownEndpoint;
import static io.moorage.framework.http.Routes.wrongMethod;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.scheduler.Response;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.engine.CronState;
import io.moorage.cron.engine.Job;
import io.moorage.cron.model.JobName;
import io.moorage.cron.model.RunInput;
import io.moorage.framework.http.Routes;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.LazyJson;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code jobs} and {@code job/NAME}. */
final class JobRoutes {
    private static final int SEARCH_LIMIT = 10;
    private static final int SEARCH_LIMIT_MAX = 1000;

    private final CronEngine engine;
    private final CronState state;
    private final RunRoutes runs;

    JobRoutes(CronEngine engine) {
        this.engine = engine;
        state = engine.state();
        runs = new RunRoutes(engine);
    }

    Response list(Turn turn, Call call) {
        return switch (String.join("/", call.rest())) {
            case "" -> array(state.jobs(turn.caller()));
            case "search" -> search(turn, call);
            case "summary" ->
                Answer.json(
                        200,
                        SummaryJson.write(
                                state,
                                turn.caller(),
                                number(call, "limit", Integer.MAX_VALUE, Integer.MAX_VALUE),
                                explained(call)));
            default -> throw unknownEndpoint();
        };
    }

    private Response search(Turn turn, Call call) {
        var name = lower(call, "name");
        var command = lower(call, "command");
        var any = lower(call, "any");
        return array(state.jobs(turn.caller())
                .filter(job -> has(job.name().value(), name) && has(line(job), command))
                .filter(job -> has(job.name().value(), any) || has(line(job), any))
                .skip(number(call, "offset", 0, Integer.MAX_VALUE))
                .limit(number(call, "limit", SEARCH_LIMIT, SEARCH_LIMIT_MAX)));
    }

    private static int number(Call call, String name, int absent, int max) {
        return call.parameter(name)
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::parseInt)
                .map(value -> Math.min(value, max))
                .orElse(absent);
    }

    private static String lower(Call call, String parameter) {
        return call.parameter(parameter).orElse("").toLowerCase(Locale.ROOT);
    }

    private static boolean has(String text, String part) {
        return text.toLowerCase(Locale.ROOT).contains(part);
    }

    private static String line(Job job) {
        return job.definition().spec().command().line();
    }

    private static Response array(Stream<Job> jobs) {
        var body = JsonText.array();
        jobs.map(job -> LazyJson.of(() -> JobJson.write(job))).forEach(body::add);
        return Answer.json(200, body);
    }

    /** How long the runs of each job took. */
    Response compare(Turn turn, Call call) {
        var histories =
                state.jobs(turn.caller()).collect(Collectors.toMap(Job::name, job -> state.history(job.name())));
        return StatJson.compare(String.join("/", call.rest()), histories)
                .map(body -> Answer.json(200, body))
                .orElseThrow(Routes::unknownEndpoint);
    }

    Response handle(Turn turn, Call call) {
        var access = new JobAccess(state, turn.caller());
        var path = call.rest();
        var name = String.join("/", path);
        if (path.size() > 1 && path.get(0).equals("success")) {
            requireMethod(call, "PUT");
            return success(turn, access.name(name.substring("success/".length())));
        }
        if (path.size() > 1 && path.get(0).equals("stat")) {
            requireMethod(call, "GET");
            var job = access.job(call.from(1));
            return Answer.json(200, StatJson.write(job, state.history(job.name())));
        }
        // Only jobs in Chronos' syntax report progress, and a job itself takes no POST.
        boolean ofJob = !call.method().equals("POST")
                && JobName.parse(name)
                        .toOptional()
                        .flatMap(known -> state.job(turn.caller(), known))
                        .isPresent();
        if (!ofJob
                && path.size() == 4
                && path.get(1).equals("task")
                && path.get(3).equals("progress")) {
            return runs.progress(call, access.job(path.get(0)), path.get(2));
        }
        if (!ofJob && path.size() != 1) {
            throw unknownEndpoint();
        }
        return switch (call.method()) {
            case "GET" -> Answer.json(200, job(call, access.job(name), turn));
            case "PUT" ->
                runs.start(
                        turn,
                        access.name(name),
                        new RunInput(call.parameter("arguments").orElse(""), Map.of()));
            case "DELETE" -> ChronosAnswer.done(engine.commands().delete(turn, access.deletable(name)));
            default -> throw wrongMethod("GET, PUT or DELETE");
        };
    }

    private JsonNode job(Call call, Job job, Turn turn) {
        return explained(call) ? JobJson.explained(job, engine, turn) : JobJson.write(job);
    }

    private static boolean explained(Call call) {
        return call.parameters("embed").contains(JobJson.EXPLAIN);
    }

    private Response success(Turn turn, JobName name) {
        return engine.commands()
                .markSucceeded(turn, name)
                .map(ChronosAnswer::bad)
                .orElseGet(() -> Answer.text(200, "marked job %s as successful: true".formatted(name)));
    }
}

package io.moorage.cron.http;

import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.unknownEndpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.cron.engine.CronEngine;
import io.moorage.cron.model.Counters;
import io.moorage.cron.model.JobDefinition;
import io.moorage.cron.model.JobReader;
import io.moorage.framework.http.HttpApi;
import io.moorage.framework.model.Refusal;
import io.moorage.framework.model.Result;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Chronos' API and its extensions. */
public final class Api extends HttpApi {
    /** Those of Chronos 3 and of Chronos 2. */
    public static final List<String> PATH_PREFIXES = List.of("/v1/scheduler", "/scheduler");

    private final CronEngine engine;
    private final Map<String, String> config;
    private final JobRoutes jobs;
    private final TaskRoutes tasks;
    private final GraphRoutes graph;

    /** @param config the plugin's own settings, of which {@code leader} is shown */
    public Api(CronEngine engine, Map<String, String> config) {
        this.engine = engine;
        this.config = config;
        jobs = new JobRoutes(engine);
        tasks = new TaskRoutes(engine);
        graph = new GraphRoutes(engine.state());
    }

    /** Returns the response to a request that failed unexpectedly. */
    public static Response failure(String message) {
        return ChronosAnswer.error(500, "Internal Server Error", message);
    }

    @Override
    protected Response route(Turn turn, Call whole) {
        var call = belowPrefix(whole);
        return switch (call.resource()) {
            case "iso8601", "dependency" -> create(turn, call);
            case "dry-run" -> new DefinitionRoutes(engine).dryRun(turn, call);
            case "definition" -> new DefinitionRoutes(engine).handle(turn, call);
            case "jobs" -> get(call, turn, jobs::list);
            case "job" -> jobs.handle(turn, call);
            case "run" -> new RunRoutes(engine).run(turn, call);
            case "backfill" -> new RunRoutes(engine).backfill(turn, call);
            case "metrics" -> get(call, turn, this::metrics);
            case "task" -> tasks.handle(turn, call);
            case "stats" -> get(call, turn, jobs::compare);
            case "graph" -> get(call, turn, graph::handle);
            case "leader" -> get(call, turn, this::leader);
            default -> throw unknownEndpoint();
        };
    }

    /** Returns whether a request is a dry run, or disables a job without changing what it runs. */
    public boolean addsNothing(Turn turn, Request request) {
        var call = belowPrefix(Call.of(request));
        if (!List.of("iso8601", "dependency").contains(call.resource())
                || !(body(call) instanceof Result.Ok<ObjectNode> body)) {
            return call.resource().equals("dry-run");
        }
        return new JobAccess(engine.state(), turn.caller()).read(body.value(), () -> readJob(turn, call, body.value()))
                        instanceof Result.Ok<JobDefinition> given
                && given.value().policy().disabled()
                && engine.state()
                        .job(given.value().name())
                        .filter(job ->
                                job.definition().spec().equals(given.value().spec()))
                        .isPresent();
    }

    /** Returns the name of the job that a request creates, changes or deletes. */
    public static Optional<String> definedName(Request request) {
        var call = belowPrefix(Call.of(request));
        return switch (call.resource()) {
            case "job" ->
                Optional.of(String.join("/", call.rest()))
                        .filter(name -> !name.isEmpty() && call.method().equals("DELETE"));
            case "iso8601", "dependency", "definition" ->
                body(call)
                        .toOptional()
                        .map(job -> job.path(job.has("name") ? "name" : "id").asText());
            default -> Optional.empty();
        };
    }

    private static Call belowPrefix(Call whole) {
        return whole.from(whole.segments().indexOf("scheduler") + 1);
    }

    private Response create(Turn turn, Call call) {
        if (!call.rest().isEmpty()) {
            throw unknownEndpoint();
        }
        if (!call.method().equals("PUT")) {
            requireMethod(call, "POST");
        }
        var body = require(body(call));
        var job = new JobAccess(engine.state(), turn.caller()).admit(turn, body, () -> readJob(turn, call, body));
        return ChronosAnswer.done(engine.commands().put(turn, job, Counters.read(body)));
    }

    private static Result<JobDefinition> readJob(Turn turn, Call call, ObjectNode body) {
        return call.resource().equals("dependency")
                ? JobReader.readDependent(body)
                : JobReader.readScheduled(body, turn.now());
    }

    static Result<ObjectNode> body(Call call) {
        return switch (call.bodyAllowingDuplicateKeys()) {
            case Parsed.Malformed malformed -> Result.malformed("%s", malformed.sentence());
            case Parsed.Document document ->
                document.node() instanceof ObjectNode object
                        ? new Result.Ok<>(object)
                        : Result.malformed("The request body must be a JSON object.");
        };
    }

    private static Response get(Call call, Turn turn, BiFunction<Turn, Call, Response> read) {
        requireMethod(call, "GET");
        return read.apply(turn, call);
    }

    private Response leader(Turn turn, Call call) {
        return Answer.json(200, JsonText.object().put("leader", config.getOrDefault("leader", "localhost:5050")));
    }

    private Response metrics(Turn turn, Call call) {
        return Answer.json(200, MetricsJson.write(engine.state(), turn.caller()));
    }

    @Override
    protected String unknownEndpointMessage(Call call) {
        return "No such endpoint: %s.".formatted(call.path());
    }

    @Override
    protected String wrongMethodMessage(Call call, String allowed) {
        return "%s is not allowed on %s; use %s.".formatted(call.method(), call.path(), allowed);
    }

    @Override
    protected Response errorResponse(Refusal refusal) {
        return ChronosAnswer.refused(refusal);
    }
}

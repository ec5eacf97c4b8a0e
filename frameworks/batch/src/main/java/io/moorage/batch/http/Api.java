package io.moorage.batch.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.unknownEndpoint;

import io.moorage.api.scheduler.Request;
import io.moorage.api.scheduler.Response;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.engine.Commands;
import io.moorage.batch.model.JobDefinition;
import io.moorage.framework.http.HttpApi;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.Parsed;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The native API of batch jobs. */
public final class Api extends HttpApi {
    public static final String PATH = "/moorage/v1/batch";

    /** Of the segments of {@link #PATH}. */
    private static final int PREFIX = 3;

    private final BatchEngine engine;
    private final JobRoutes jobs;
    private final ResultRoutes results;

    public Api(BatchEngine engine) {
        this.engine = engine;
        jobs = new JobRoutes(engine);
        results = new ResultRoutes(engine);
    }

    /** Returns the ID of the job or stored definition that a request creates, changes or removes. */
    public static Optional<String> definedId(Request request) {
        var call = Call.of(request).from(PREFIX);
        var path = joinId(call.resource().equals(StoredRoutes.SEGMENT) ? call.rest() : call.segments());
        if (call.method().equals("GET") || path.size() > 1) {
            return Optional.empty();
        }
        return path.isEmpty() && call.body() instanceof Parsed.Document(var json)
                ? Optional.ofNullable(json.path("id").textValue())
                : path.stream().findFirst();
    }

    /** Joins the segments of the ID at the start of a path. A reserved word, or {@code tasks} and a task's dotted ID, may follow it. */
    private static List<String> joinId(List<String> path) {
        int size = path.size();
        if (size < 2) {
            return path;
        }
        boolean ofTask =
                size > 2 && path.get(size - 2).equals("tasks") && path.getLast().contains(".");
        int end = size - (ofTask ? 2 : JobDefinition.ROUTES.contains(path.getLast()) ? 1 : 0);
        return Stream.concat(Stream.of(String.join("/", path.subList(0, end))), path.subList(end, size).stream())
                .toList();
    }

    @Override
    protected Response route(Turn turn, Call call) {
        var below = call.from(PREFIX);
        if (below.resource().equals(StoredRoutes.SEGMENT)) {
            return new StoredRoutes(engine).handle(turn, call, joinId(below.rest()));
        }
        var rest = joinId(below.segments());
        if (!rest.isEmpty()
                && turn.caller().confined()
                && engine.state().members(rest.get(0)).stream()
                        .noneMatch(job -> turn.caller().owns(job.definition().role()))) {
            throw reject(Commands.noJob(rest.get(0)));
        }
        if (rest.size() == 3 && rest.get(1).equals("tasks")) {
            return new TaskRoutes(engine).kill(turn, call, rest.get(0), rest.get(2));
        }
        return switch (rest.size()) {
            case 0 -> jobs.handleAll(turn, call);
            case 1 -> jobs.handleOne(turn, call, rest.get(0));
            case 2 ->
                switch (rest.get(1)) {
                    case "results" -> results.handle(call, rest.get(0));
                    case "status" -> new StatusRoute(engine).handle(turn, call, rest.get(0));
                    case "tasks" -> new TaskRoutes(engine).list(call, rest.get(0));
                    case "lease" -> jobs.renewLease(turn, call, rest.get(0));
                    case "stop" -> jobs.stop(call, rest.get(0));
                    case "retry" -> jobs.handleRetry(turn, call, rest.get(0));
                    default -> throw unknownEndpoint();
                };
            default -> throw unknownEndpoint();
        };
    }

    @Override
    protected String unknownEndpointMessage(Call call) {
        return "No such endpoint: %s %.200s.".formatted(call.method(), call.path());
    }

    @Override
    protected String wrongMethodMessage(Call call, String allowed) {
        return "%s is not allowed on %.200s; use %s.".formatted(call.method(), call.path(), allowed);
    }
}

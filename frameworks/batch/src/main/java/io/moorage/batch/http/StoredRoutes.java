package io.moorage.batch.http;

import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.requireMethod;
import static io.moorage.framework.http.Routes.unknownEndpoint;
import static io.moorage.framework.http.Routes.wrongMethod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.batch.engine.BatchEngine;
import io.moorage.batch.model.StoredDefinition;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The routes that store definitions and run them by name. */
record StoredRoutes(BatchEngine engine) {
    /** No job ID starts with an underscore. */
    static final String SEGMENT = "_stored";

    Response handle(Turn turn, Call call, List<String> rest) {
        if (rest.size() == 2 && rest.get(1).equals("runs")) {
            return run(turn, call, rest.get(0));
        }
        return switch (rest.size()) {
            case 0 -> list(turn, call);
            case 1 -> handleOne(turn, call, rest.get(0));
            default -> throw unknownEndpoint();
        };
    }

    private Response list(Turn turn, Call call) {
        requireMethod(call, "GET");
        var json = JsonText.object();
        engine.state().stored().all(turn.caller()).map(StoredRoutes::summary).forEach(json.putArray("stored")::add);
        return Answer.json(200, json);
    }

    private Response handleOne(Turn turn, Call call, String id) {
        var stored = engine.state().stored();
        turn.volumes().claims().changed(id);
        return switch (call.method()) {
            case "GET" -> Answer.json(200, whole(require(stored.get(turn.caller(), id))));
            case "PUT" -> {
                boolean created = stored.get(turn.caller(), id).toOptional().isEmpty();
                boolean keep = !call.flag("dryRun", false);
                var definition = require(stored.put(turn.caller(), id, JobRoutes.body(call), keep));
                yield Answer.json(created && keep ? 201 : 200, whole(definition).put("created", created));
            }
            case "DELETE" -> Answer.json(200, JsonText.object().put("id", require(stored.remove(turn.caller(), id))));
            default -> throw wrongMethod("GET, PUT or DELETE");
        };
    }

    private Response run(Turn turn, Call call, String id) {
        requireMethod(call, "POST");
        var stored = require(engine.state().stored().get(turn.caller(), id));
        var request = call.request().body().length() == 0 ? JsonText.object() : JobRoutes.body(call);
        return new JobRoutes(engine)
                .create(
                        turn,
                        call,
                        require(stored.run(turn.entropy().hex(), request)),
                        Optional.of(id),
                        request.hasNonNull("id"));
    }

    static ObjectNode whole(StoredDefinition stored) {
        return summary(stored).set("definition", stored.toJson());
    }

    private static ObjectNode summary(StoredDefinition stored) {
        return JsonText.object()
                .put("id", stored.id())
                .put("role", stored.role().value())
                .put("usage", usage(stored))
                .set("parameters", stored.parametersToJson());
    }

    /** Returns a text such as {@code DAY=VALUE [MODE=fast]}. */
    static String usage(StoredDefinition stored) {
        return stored.parametersToJson()
                .valueStream()
                .map(parameter -> parameter.has("default")
                        ? "[%s=%s]"
                                .formatted(
                                        parameter.path("name").asText(),
                                        parameter.path("default").asText())
                        : parameter.path("name").asText() + "=VALUE")
                .collect(Collectors.joining(" "));
    }
}

package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.workload.Turn;
import io.moorage.workload.json.JsonText;
import java.util.Optional;
import java.util.stream.Stream;

/** The JSON that the CLI prints for services, which is in Marathon's format. */
record ServiceOutput(ServiceEngine engine, ServiceKind.Sources sources, Turn turn) {

    Optional<ObjectNode> ofAll(String command) {
        var json = JsonText.object();
        var view = engine.view(turn);
        switch (command) {
            case "ps" -> {
                var apps = json.putArray("apps");
                view.apps(false).forEach(app -> apps.add(info(app, false)));
            }
            case "tasks" -> {
                var tasks = json.putArray("tasks");
                view.apps(false).forEach(app -> tasks(app).forEach(tasks::add));
            }
            case "deployments" -> {
                var deployments = json.putArray("deployments");
                view.deployments()
                        .forEach(open -> deployments.add(DeploymentJson.write(engine, open)
                                .<ObjectNode>set(ProgressJson.EMBED, ProgressJson.write(engine, open))));
            }
            default -> {
                return Optional.empty();
            }
        }
        return Optional.of(json);
    }

    Optional<ObjectNode> of(App app, String command) {
        var json = JsonText.object().put("state", new ServiceProgress(engine, app).state());
        return switch (command) {
            case "run" -> Optional.of(info(app, true));
            case "tasks" -> {
                var own = JsonText.object();
                tasks(app).forEach(own.putArray("tasks")::add);
                yield Optional.of(own);
            }
            case "history" -> Optional.of(new HistoryRoutes(engine).write(turn, app));
            case "explain" ->
                Optional.of(json.put("id", app.id().value())
                        .set("explain", info(app, false).get(AppJson.EXPLAIN)));
            case "describe" -> {
                json.set("app", info(app, true));
                sources.scaling().apply(turn, app.id()).ifPresent(state -> json.set("autoscale", state));
                yield Optional.of(json.set("discovery", sources.discovery().apply(turn, app)));
            }
            default -> Optional.empty();
        };
    }

    private Stream<ObjectNode> tasks(App app) {
        return engine.state().instances(app.id()).stream().map(one -> TaskJson.task(one, app));
    }

    private ObjectNode info(App app, boolean single) {
        return new AppJson(engine, turn.now()).info(app, AppJson.EXPLAIN::equals, single);
    }
}

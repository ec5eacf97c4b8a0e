package io.moorage.service.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.App;
import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.Deployment.Step;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.model.GroupPath;
import io.moorage.service.model.GroupReader;
import io.moorage.service.model.GroupUpdate;
import io.moorage.service.model.Refusal;
import io.moorage.service.model.Result;
import io.moorage.service.model.Timestamps;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.LazyJson;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code /v2/groups}: apps as the tree that their ids make. */
final class GroupRoutes {
    private static final String LOCATION = "/v2/groups";

    private final ServiceEngine engine;

    GroupRoutes(ServiceEngine engine) {
        this.engine = engine;
    }

    Response handle(Turn turn, Call call, List<String> path) {
        var group = GroupPath.ROOT.resolve("/" + String.join("/", path));
        if (group.isEmpty()) {
            return MarathonAnswer.refused(noGroup(String.join("/", path)));
        }
        boolean force = call.flag("force", false);
        return switch (call.method()) {
            case "GET" -> get(turn, call, group.get());
            case "POST" -> withGroup(call, group.get(), update -> create(turn, update, force));
            case "PUT" ->
                withGroup(
                        call,
                        group.get(),
                        update -> call.flag("dryRun", false)
                                ? plan(turn, update)
                                : AppRoutes.together(engine.groups().update(turn, update, force)));
            case "DELETE" -> AppRoutes.together(engine.groups().delete(turn, group.get(), force));
            default -> Api.method(call, "GET, POST, PUT or DELETE");
        };
    }

    private Response get(Turn turn, Call call, GroupPath group) {
        var apps = engine.groups().apps(turn, group);
        return apps.isEmpty() && !group.equals(GroupPath.ROOT)
                ? MarathonAnswer.refused(noGroup(group.value().substring(1)))
                : Answer.json(200, write(new AppJson(engine, turn.now()), call, group, apps));
    }

    /** @param apps of the group and all below */
    private static ObjectNode write(AppJson writer, Call call, GroupPath group, List<App> apps) {
        var json = JsonText.object().put("id", group.value());
        if (embeds(call, "group.apps")) {
            var own = json.putArray("apps");
            apps.stream()
                    .filter(app -> group.holds(app.id()))
                    .forEach(app -> own.add(LazyJson.of(() -> writer.info(app, call, false))));
        }
        if (embeds(call, "group.groups")) {
            var groups = json.putArray("groups");
            apps.stream()
                    .filter(app -> !group.holds(app.id()))
                    .collect(Collectors.groupingBy(
                            app -> group.towards(app.id()), LinkedHashMap::new, Collectors.toList()))
                    .forEach((below, its) -> groups.add(write(writer, call, below, its)));
        }
        json.putArray("pods");
        json.putArray("dependencies");
        apps.stream()
                .map(App::version)
                .max(Comparator.naturalOrder())
                .ifPresent(version -> json.put("version", Timestamps.print(version)));
        return json;
    }

    /** Without any wish both; what is wished of apps implies them. */
    private static boolean embeds(Call call, String name) {
        var wishes = call.parameters("embed");
        return wishes.isEmpty() || wishes.stream().anyMatch(wish -> wish.equals(name) || wish.startsWith(name + "."));
    }

    private Response create(Turn turn, GroupUpdate group, boolean force) {
        return switch (engine.groups().create(turn, group, force)) {
            case Result.Ok<Change> ok ->
                MarathonAnswer.created(
                        MarathonAnswer.version(ok.value()),
                        ok.value().deploymentId(),
                        LOCATION + group.path().value());
            case Result.Refused<Change> refused -> MarathonAnswer.refused(refused.refusal());
        };
    }

    private Response plan(Turn turn, GroupUpdate group) {
        return switch (engine.groups().plan(turn, group)) {
            case Result.Ok<List<Step>> ok -> {
                var json = JsonText.object();
                DeploymentJson.steps(json, ok.value());
                yield Answer.json(200, json);
            }
            case Result.Refused<List<Step>> refused -> MarathonAnswer.refused(refused.refusal());
        };
    }

    private static Response withGroup(Call call, GroupPath path, Function<GroupUpdate, Response> then) {
        return AppRoutes.withBody(call, body -> switch (GroupReader.read(body, path)) {
            case Result.Ok<GroupUpdate> ok -> then.apply(ok.value());
            case Result.Refused<GroupUpdate> refused -> MarathonAnswer.refused(refused.refusal());
        });
    }

    private static Refusal noGroup(String path) {
        return Refusal.of(Refusal.Kind.NOT_FOUND, "Group '/%.200s' does not exist".formatted(path));
    }
}

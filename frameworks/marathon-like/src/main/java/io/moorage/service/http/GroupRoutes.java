package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.service.engine.App;
import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.Deployment.Step;
import io.moorage.service.engine.Group;
import io.moorage.service.engine.GroupTree;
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
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@code /v2/groups}: apps as the tree that their ids make. */
final class GroupRoutes {
    private static final String LOCATION = "/v2/groups";

    private final ServiceEngine engine;

    GroupRoutes(ServiceEngine engine) {
        this.engine = engine;
    }

    Response handle(Turn turn, Call call, List<String> path) {
        if (call.method().equals("GET")) {
            return get(turn, call, path);
        }
        var group = resolve(path);
        if (group.isEmpty()) {
            return MarathonAnswer.refused(noGroup(String.join("/", path)));
        }
        boolean force = call.flag("force", false);
        return switch (call.method()) {
            case "PATCH" -> withGroup(call, group.get(), update -> patch(turn, update));
            case "POST" -> withGroup(call, group.get(), update -> create(turn, update, force));
            case "PUT" ->
                withGroup(
                        call,
                        group.get(),
                        update -> call.flag("dryRun", false)
                                ? plan(turn, update)
                                : AppRoutes.together(engine.groups().update(turn, update, force)));
            case "DELETE" ->
                AppRoutes.together(engine.groups().delete(turn, group.get(), force, call.flag("wipe", false)));
            default -> Api.method(call, "GET, POST, PUT, PATCH or DELETE");
        };
    }

    private static Optional<GroupPath> resolve(List<String> path) {
        return GroupPath.ROOT.resolve("/" + String.join("/", path));
    }

    /** Serves a group, or else the {@code apps}, {@code versions} or {@code versions/TIME} of one. */
    private Response get(Turn turn, Call call, List<String> path) {
        var writer = new AppJson(engine, turn.now());
        int size = path.size();
        var json = find(turn, path).<JsonNode>map(tree -> write(writer, call, tree));
        if (json.isEmpty() && path.getLast().equals("apps")) {
            json = find(turn, path.subList(0, size - 1))
                    .map(tree -> apps(writer, call, tree.apps().values()));
        } else if (json.isEmpty() && path.getLast().equals("versions")) {
            json = find(turn, path.subList(0, size - 1)).map(tree -> versions(turn, tree.path()));
        } else if (json.isEmpty() && size >= 2 && path.get(size - 2).equals("versions")) {
            json = resolve(path.subList(0, size - 2))
                    .flatMap(group -> Timestamps.parse(path.getLast())
                            .flatMap(at -> engine.groups().version(turn, group, at)))
                    .map(tree -> write(writer, call, tree));
        }
        return json.map(found -> Answer.json(200, found))
                .orElseGet(() -> MarathonAnswer.refused(noGroup(String.join("/", path))));
    }

    private Optional<GroupTree> find(Turn turn, List<String> path) {
        return resolve(path).map(group -> engine.groups().tree(turn, group)).filter(GroupTree::exists);
    }

    private JsonNode versions(Turn turn, GroupPath group) {
        var json = JsonText.object().arrayNode();
        engine.groups().versions(turn, group).forEach(version -> json.add(Timestamps.print(version)));
        return json;
    }

    private static JsonNode apps(AppJson writer, Call call, Collection<App> apps) {
        var json = JsonText.object().arrayNode();
        apps.stream()
                .filter(app -> !app.definition().isPod())
                .forEach(app -> json.add(LazyJson.of(() -> writer.inGroup(app, call))));
        return json;
    }

    private static ObjectNode write(AppJson writer, Call call, GroupTree tree) {
        var json = JsonText.object().put("id", tree.path().value());
        if (embeds(call, "group.apps")) {
            json.set("apps", apps(writer, call, tree.ownApps()));
        }
        if (embeds(call, "group.groups")) {
            var groups = json.putArray("groups");
            tree.children().forEach(child -> groups.add(write(writer, call, child)));
        }
        var pods = json.putArray("pods");
        if (embeds(call, "group.pods")) {
            tree.ownApps().stream()
                    .filter(app -> app.definition().isPod())
                    .forEach(pod -> pods.add(AppJson.definition(pod)));
        }
        tree.settings().map(Group::dependencies).orElse(List.of()).forEach(json.putArray("dependencies")::add);
        tree.settings().filter(Group::enforceRole).ifPresent(group -> json.put("enforceRole", true));
        tree.version().ifPresent(version -> json.put("version", Timestamps.print(version)));
        return json;
    }

    private Response patch(Turn turn, GroupUpdate update) {
        if (!engine.groups().tree(turn, update.path()).exists()) {
            return MarathonAnswer.refused(noGroup(update.path().value().substring(1)));
        }
        if (update.changesMembers()) {
            return MarathonAnswer.refused(
                    Refusal.invalidObject("/", "PATCH changes only a group's settings. Use PUT for its members."));
        }
        return AppRoutes.together(engine.groups().update(turn, update, false));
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
        return steps(engine.groups().plan(turn, group));
    }

    static Response steps(Result<List<Step>> plan) {
        return switch (plan) {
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

package io.moorage.service.http;

import static io.moorage.framework.http.Routes.reject;
import static io.moorage.framework.http.Routes.require;
import static io.moorage.framework.http.Routes.wrongMethod;
import static io.moorage.service.http.MarathonCall.body;
import static io.moorage.service.http.MarathonCall.force;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.scheduler.Response;
import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.GroupTree;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Group;
import io.moorage.service.model.GroupPath;
import io.moorage.service.model.GroupReader;
import io.moorage.service.model.GroupUpdate;
import io.moorage.service.model.Refusals;
import io.moorage.workload.Turn;
import io.moorage.workload.http.Answer;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.LazyJson;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** {@code /v2/groups}: apps as the tree that their ids make. */
record GroupRoutes(ServiceEngine engine) {

    Response handle(Turn turn, Call call, List<String> path) {
        if (call.method().equals("GET")) {
            return get(turn, call, path);
        }
        var group = resolve(path).orElseThrow(() -> noGroup(String.join("/", path)));
        return switch (call.method()) {
            case "PATCH" -> patch(turn, read(turn, call, group));
            case "POST" -> create(turn, read(turn, call, group), force(call));
            case "PUT" ->
                call.flag("dryRun", false)
                        ? MarathonAnswer.steps(engine.groups().plan(turn, read(turn, call, group)))
                        : MarathonAnswer.changedTogether(
                                engine.groups().update(turn, read(turn, call, group), force(call)));
            case "DELETE" ->
                MarathonAnswer.changedTogether(engine.groups()
                        .delete(
                                turn,
                                group,
                                force(call),
                                MarathonCall.wipe(call, engine.state().defaults())));
            default -> throw wrongMethod("GET, POST, PUT, PATCH or DELETE");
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
            json = find(turn, path.subList(0, size - 1))
                    .map(tree -> MarathonAnswer.versions(engine.groups().versions(turn, tree.path())));
        } else if (json.isEmpty() && size >= 2 && path.get(size - 2).equals("versions")) {
            json = resolve(path.subList(0, size - 2))
                    .flatMap(group -> Timestamps.parse(path.getLast())
                            .flatMap(at -> engine.groups().version(turn, group, at)))
                    .map(tree -> write(writer, call, tree));
        }
        return Answer.json(200, json.orElseThrow(() -> noGroup(String.join("/", path))));
    }

    private Optional<GroupTree> find(Turn turn, List<String> path) {
        return resolve(path).map(group -> engine.groups().tree(turn, group)).filter(GroupTree::exists);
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
        tree.path()
                .withAbsoluteSiblings(tree.settings().map(Group::dependencies).orElse(List.of()))
                .forEach(json.putArray("dependencies")::add);
        tree.settings().filter(Group::enforceRole).ifPresent(group -> json.put("enforceRole", true));
        tree.version().ifPresent(version -> json.put("version", Timestamps.print(version)));
        return json;
    }

    private Response patch(Turn turn, GroupUpdate update) {
        if (!engine.groups().tree(turn, update.path()).exists()) {
            throw noGroup(update.path().value().substring(1));
        }
        if (update.changesMembers()) {
            throw reject(
                    Refusals.invalidObject("/", "PATCH changes only a group's settings. Use PUT for its members."));
        }
        return MarathonAnswer.changedTogether(engine.groups().update(turn, update, false));
    }

    /** Without any wish both; what is wished of apps implies them. */
    private static boolean embeds(Call call, String name) {
        var wishes = call.parameters("embed");
        return wishes.isEmpty() || wishes.stream().anyMatch(wish -> wish.equals(name) || wish.startsWith(name + "."));
    }

    private Response create(Turn turn, GroupUpdate group, boolean force) {
        var change = require(engine.groups().create(turn, group, force));
        return MarathonAnswer.created(
                MarathonAnswer.version(change),
                change.deploymentId(),
                "/v2/groups" + group.path().value());
    }

    private GroupUpdate read(Turn turn, Call call, GroupPath path) {
        return require(GroupReader.read(body(call), path, engine.view(turn).omittedCount()));
    }

    private static RuntimeException noGroup(String path) {
        return reject(Kind.NOT_FOUND, "Group '/%.200s' does not exist".formatted(path));
    }
}

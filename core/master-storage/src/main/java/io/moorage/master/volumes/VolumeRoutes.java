package io.moorage.master.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.PluginId;
import io.moorage.api.scheduler.Response;
import io.moorage.engine.volumes.VolumeAdoption;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HoldGuard;
import io.moorage.master.server.MasterContext;
import io.moorage.master.server.Routes;
import io.moorage.protocol.api.VolumeApi;
import io.moorage.workload.json.JsonText;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routes that list and adopt persistent volumes, and restore or destroy those that have no workload. */
public final class VolumeRoutes implements Feature {
    private final MasterContext master;
    private final Authority authority;
    private final VolumeIndex index;

    public VolumeRoutes(MasterContext master, VolumeIndex index) {
        this.master = master;
        this.index = index;
        authority = master.authority();
    }

    @Override
    public void mount(Routes routes) {
        routes.add(VolumeApi.PAGE_VOLUMES, this::list);
        routes.handle(
                VolumeApi.ADOPT_VOLUMES,
                call -> withSurvey(
                        call.context(),
                        survey -> adopt(
                                call.context(), survey, call.body().workload().replaceFirst("^/?", "/"))));
        routes.handle(
                VolumeApi.RESTORE_VOLUMES,
                call -> change(
                        call.context(),
                        "restore",
                        call.body().volumes(),
                        call.body().workload()));
        routes.handle(
                VolumeApi.DESTROY_KEPT_VOLUMES,
                call -> change(call.context(), "destroy", call.body().volumes(), ""));
    }

    private void list(RoutingContext context) {
        var query =
                VolumeRow.LIST.parse(new QueryStringDecoder(context.request().uri()).parameters());
        var caller = Caller.of(context);
        var sight = authority.sight(caller);
        index.survey()
                .compose(survey -> context.vertx()
                        .executeBlocking(
                                () -> {
                                    var rows = visible(caller, survey)
                                            .map(row ->
                                                    row.toJson(sight, plugin -> authority.mayUse(caller, plugin, true)))
                                            .toList();
                                    var page = query.page(rows, row -> row);
                                    var unavailable = page.putArray("unavailable");
                                    survey.unavailable().stream()
                                            .filter(plugin -> authority.mayUse(caller, plugin, true))
                                            .forEach(plugin -> unavailable.add(plugin.value()));
                                    return page;
                                },
                                false))
                .onSuccess(json -> Answers.json(context, 200, json))
                .onFailure(error -> Answers.later(context, "Cannot list the volumes: " + error.getMessage()));
    }

    private Stream<VolumeRow> visible(Caller caller, VolumeSurvey survey) {
        var sight = authority.sight(caller);
        return survey.rows().stream().filter(row -> sight.role(row.role()) && sight.owns(row.role()));
    }

    private void change(RoutingContext context, String action, List<String> ids, String workload) {
        if (ids.isEmpty() || ids.size() > VolumeApi.IDS_MAX) {
            throw new IllegalArgumentException("'volumes' must be %s.".formatted(VolumeApi.IDS));
        }
        withSurvey(context, survey -> change(context, action, survey, new HashSet<>(ids), workload));
    }

    private void withSurvey(RoutingContext context, Consumer<VolumeSurvey> action) {
        if (!HoldGuard.rejects(context, master.loop())) {
            index.updatedSurvey()
                    .onSuccess(action::accept)
                    .onFailure(error -> Answers.later(context, "Cannot read the volumes: " + error.getMessage()));
        }
    }

    private void change(RoutingContext context, String action, VolumeSurvey survey, Set<String> ids, String workload) {
        var caller = Caller.of(context);
        var rows = visible(caller, survey).filter(row -> ids.contains(row.id())).toList();
        if (rejects(context, action, survey, ids, rows)) {
            return;
        }
        var body = JsonText.object().put("workload", workload);
        var bindings = body.putArray("ids");
        rows.forEach(row -> bindings.add(row.bindingId().orElseThrow()));
        send(context, rows.getFirst().plugin().orElseThrow(), action, body);
    }

    private void adopt(RoutingContext context, VolumeSurvey survey, String workload) {
        var rows = visible(Caller.of(context), survey)
                .filter(row -> row.belongsTo(workload))
                .toList();
        var failure = "Cannot adopt the volumes of '%.200s': ".formatted(workload);
        if (rows.isEmpty() && !survey.unavailable().isEmpty()) {
            Answers.later(context, "A plugin that has volumes is not responding.");
        } else if (rows.isEmpty()) {
            Answers.refuse(
                    context,
                    404,
                    failure
                            + "it is not a service with persistent volumes, or they were already adopted. Run 'moor volume list'.");
        } else {
            var agents = rows.stream().map(row -> row.volume().agent().id()).toList();
            var body = JsonText.object().put("workload", workload);
            VolumeAdoption.problem(survey.state(), agents)
                    .ifPresentOrElse(
                            cause -> Answers.refuse(context, 409, failure + cause + "."),
                            () -> send(context, rows.getFirst().plugin().orElseThrow(), "adopt", body));
        }
    }

    private void send(RoutingContext context, PluginId plugin, String action, JsonNode body) {
        var caller = Caller.of(context);
        if (!authority.mayUse(caller, plugin, false)) {
            Answers.refuse(
                    context,
                    403,
                    "'%s' is not authorized to change these volumes. %s"
                            .formatted(caller.principal().orElse("anonymous"), caller.writeDenialAdvice()));
            return;
        }

        index.change(plugin, action, body, authority.requester(caller))
                .onSuccess(response -> respond(context, response))
                .onFailure(error -> Answers.unknown(context, "Plugin '%s' did not respond.".formatted(plugin.value())));
    }

    /** Responds and returns true unless the IDs name all volumes of some instances of one plugin. */
    private static boolean rejects(
            RoutingContext context, String action, VolumeSurvey survey, Set<String> ids, List<VolumeRow> rows) {
        var known = rows.stream().map(VolumeRow::id).collect(Collectors.toSet());
        var unknown = ids.stream().filter(id -> !known.contains(id)).findFirst();
        var unmanaged = rows.stream().filter(row -> row.plugin().isEmpty()).findFirst();
        var bindings = rows.stream().map(VolumeRow::bindingId).collect(Collectors.toSet());
        var omitted = survey.rows().stream()
                .filter(row ->
                        row.plugin().isPresent() && bindings.contains(row.bindingId()) && !ids.contains(row.id()))
                .findFirst();
        if (unknown.isPresent()) {
            Answers.refuse(context, 404, "Volume '%.200s' not found. Run 'moor volume list'.".formatted(unknown.get()));
        } else if (unmanaged.isPresent() && !survey.unavailable().isEmpty()) {
            Answers.later(context, "A plugin that has volumes is not responding.");
        } else if (unmanaged.isPresent()) {
            Answers.refuse(
                    context,
                    409,
                    "Cannot %s volume '%s': no plugin manages it. To delete it, run '%s'."
                            .formatted(
                                    action,
                                    unmanaged.get().id(),
                                    unmanaged.get().destroyCommand()));
        } else if (omitted.isPresent()) {
            Answers.refuse(
                    context,
                    409,
                    "Cannot %s only some volumes of an instance. Add volume '%s'."
                            .formatted(action, omitted.get().id()));
        } else if (rows.stream().map(VolumeRow::plugin).distinct().count() > 1) {
            Answers.refuse(context, 409, "Cannot %s the volumes of several plugins in one request.".formatted(action));
        } else {
            return false;
        }
        return true;
    }

    private static void respond(RoutingContext context, Response response) {
        var json = new JsonObject(Buffer.buffer(response.body().toBytes()));
        if (response.status() == 200) {
            Answers.json(context, 200, json);
        } else {
            Answers.refuse(context, response.status(), json.getString("message", ""));
        }
    }
}

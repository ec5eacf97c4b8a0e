package io.moorage.master.plugins.http;

import io.moorage.api.PluginId;
import io.moorage.hosting.SettingChanges;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.loop.MasterLoop;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.status.PluginActionException;
import io.moorage.master.plugins.status.PluginStatus;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HoldGuard;
import io.moorage.master.server.JsonBody;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.Routes;
import io.moorage.master.server.Sequence;
import io.moorage.master.state.AgentPluginsJson;
import io.moorage.protocol.api.PluginApi;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes that list plugins, and install, remove and restart them. A change is answered once it is committed and done. */
final class PluginRoutes implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(PluginRoutes.class);
    private static final String OUT_OF_PROCESS = "out_of_process";
    private static final String SETTINGS = "settings";

    private final Vertx vertx;
    private final MasterLoop loop;
    private final PluginHost plugins;
    private final Authority authority;

    PluginRoutes(Vertx vertx, MasterLoop loop, PluginHost plugins, Authority authority) {
        this.vertx = vertx;
        this.loop = loop;
        this.plugins = plugins;
        this.authority = authority;
    }

    @Override
    public void mount(Routes routes) {
        routes.add(PluginApi.LIST_PLUGINS, this::list);
        routes.add(PluginApi.INSTALL_PLUGIN, this::install);
        routes.add(PluginApi.REMOVE_PLUGIN, this::remove);
        routes.add(PluginApi.RESTART_PLUGIN, this::restart);
    }

    /** Those whose work one may see. */
    private void list(RoutingContext context) {
        var caller = Caller.of(context);
        var list = new JsonArray();
        plugins.list().stream()
                .filter(plugin -> authority.seesPlugin(caller, plugin.id()))
                .forEach(plugin -> list.add(json(plugin)));
        Answers.json(
                context,
                200,
                new JsonObject()
                        .put("plugins", list)
                        .put(
                                "agent_plugins",
                                "false".equals(context.request().getParam("agents"))
                                        ? new JsonArray()
                                        : AgentPluginsJson.of(loop.published().state())));
    }

    static JsonObject json(PluginStatus plugin) {
        return new JsonObject()
                .put("id", plugin.id())
                .put("version", plugin.version())
                .put("source", plugin.source())
                .put("bundled", plugin.bundled())
                .put("sha256", plugin.sha256())
                .put(OUT_OF_PROCESS, plugin.outOfProcess())
                .put("place", plugin.place())
                .put("state", plugin.state().name())
                .put("reason", plugin.reason())
                .put("paths", new JsonArray(plugin.paths()))
                .put("framework", plugin.frameworkName())
                .put("errors", plugin.errors())
                .put("mailbox", plugin.mailbox())
                .put(
                        "stops",
                        new JsonArray(
                                plugin.stops().stream().map(PluginRoutes::json).toList()));
    }

    private static JsonObject json(PluginStatus.Stop stop) {
        return new JsonObject().put("at", stop.at().toString()).put("reason", stop.reason());
    }

    private void install(RoutingContext context) {
        JsonBody.read(vertx, context, Set.of("file", "sha256", SETTINGS), body -> {
            if (body.getValue("file") instanceof String file && body.getValue("sha256") instanceof String sha256) {
                answer(context, plugins.install(file, sha256, changes(body)));
            } else {
                Answers.refuse(
                        context,
                        400,
                        "The request body must be {\"file\": NAME, \"sha256\": DIGITS}, giving a zip in the master's DATA/plugins and its SHA-256.");
            }
        });
    }

    private void remove(RoutingContext context) {
        if (HoldGuard.rejects(context, loop)) {
            return;
        }
        answer(context, plugins.remove(new PluginId(context.pathParam("pluginId"))));
    }

    private void restart(RoutingContext context) {
        var id = new PluginId(context.pathParam("pluginId"));
        JsonBody.read(vertx, context, Set.of(OUT_OF_PROCESS, SETTINGS), body -> {
            if (!(body.getValue(OUT_OF_PROCESS, false) instanceof Boolean outOfProcess)) {
                Answers.refuse(context, 400, "'out_of_process' must be true or false.");
            } else {
                answer(
                        context,
                        plugins.restart(
                                id,
                                Optional.of(outOfProcess).filter(said -> body.containsKey(OUT_OF_PROCESS)),
                                changes(body)));
            }
        });
    }

    /** Reads the settings as a JSON merge patch: null deletes a stored value. */
    private static SettingChanges changes(JsonObject body) {
        if (!(body.getValue(SETTINGS, new JsonObject()) instanceof JsonObject settings)) {
            throw new IllegalArgumentException("'settings' must be an object.");
        }
        var set = new HashMap<String, String>();
        var unset = new HashSet<String>();
        for (var key : settings.fieldNames()) {
            switch (settings.getValue(key)) {
                case null -> unset.add(key);
                case String text -> set.put(key, text);
                default ->
                    throw new IllegalArgumentException(
                            "Setting '%s' must be a string, or null to delete it.".formatted(key));
            }
        }
        return new SettingChanges(set, unset);
    }

    private void answer(RoutingContext context, CompletableFuture<PluginStatus> asked) {
        var own = vertx.getOrCreateContext();
        asked.whenComplete((status, error) -> own.runOnContext(nothing -> {
            if (error != null) {
                refuse(context, error);
            } else {
                context.response()
                        .putHeader(
                                Sequence.HEADER, Sequence.of(loop.published()).toString());
                Answers.json(context, 200, json(status));
            }
        }));
    }

    private static void refuse(RoutingContext context, Throwable error) {
        var cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (!(cause instanceof PluginActionException refused)) {
            LOG.error("A plugin operation failed.", cause);
            Answers.refuse(context, 500, "Internal error. See the master log for details.");
            return;
        }
        var sentence = String.valueOf(refused.getMessage());
        int status = PendingTickets.statusOf(refused.code());
        if (status == 503) {
            Answers.later(context, sentence);
        } else {
            Answers.refuse(context, status, sentence);
        }
    }
}

package io.moorage.master.plugins.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.PluginId;
import io.moorage.hosting.SettingChanges;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.plugins.status.PluginActionException;
import io.moorage.master.plugins.status.PluginStatus;
import io.moorage.master.server.Answers;
import io.moorage.master.server.Call;
import io.moorage.master.server.Feature;
import io.moorage.master.server.HoldGuard;
import io.moorage.master.server.PendingTickets;
import io.moorage.master.server.Routes;
import io.moorage.master.server.Sequence;
import io.moorage.master.state.AgentPluginsJson;
import io.moorage.protocol.api.PluginApi;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes that list plugins, and install, remove and restart them. A change is answered once it is committed and done. */
record PluginRoutes(PluginHost plugins) implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(PluginRoutes.class);

    @Override
    public void mount(Routes routes) {
        routes.handle(PluginApi.LIST_PLUGINS, call -> call.respond(list(call)));
        routes.handle(PluginApi.INSTALL_PLUGIN, call -> {
            var body = call.body();
            respond(call, plugins.install(body.file(), body.sha256(), changes(body.settings())));
        });
        routes.handle(PluginApi.REMOVE_PLUGIN, call -> {
            if (!HoldGuard.rejects(call.context(), call.master().loop())) {
                respond(call, plugins.remove(new PluginId(call.parameter("pluginId"))));
            }
        });
        routes.handle(PluginApi.RESTART_PLUGIN, call -> {
            var id = new PluginId(call.parameter("pluginId"));
            respond(
                    call,
                    plugins.restart(
                            id, call.body().outOfProcess(), changes(call.body().settings())));
        });
    }

    /** Returns the plugins whose work the caller may see. */
    private PluginApi.PluginList list(Call<?, ?> call) {
        var visible = plugins.list().stream()
                .filter(plugin -> call.master().authority().seesPlugin(call.caller(), plugin.id()))
                .map(PluginRoutes::describe);
        boolean agents = !call.query("agents").orElse("").equals("false");
        return new PluginApi.PluginList(
                visible.toList(), agents ? AgentPluginsJson.of(call.published().state()) : List.of());
    }

    private static PluginApi.Plugin describe(PluginStatus plugin) {
        var stops = plugin.stops().stream().map(stop -> new PluginApi.PluginStop(stop.at(), stop.reason()));
        return new PluginApi.Plugin(
                plugin.id(),
                plugin.version(),
                plugin.source(),
                plugin.bundled(),
                plugin.sha256(),
                plugin.outOfProcess(),
                plugin.place(),
                plugin.state().name(),
                plugin.reason(),
                plugin.paths(),
                plugin.frameworkName(),
                plugin.errors(),
                plugin.mailbox(),
                stops.toList());
    }

    /** Reads the settings as a JSON merge patch: null deletes a stored value. */
    private static SettingChanges changes(Optional<JsonNode> settings) {
        if (!settings.map(JsonNode::isObject).orElse(true)) {
            throw new IllegalArgumentException("'settings' must be an object.");
        }
        var set = new HashMap<String, String>();
        var unset = new HashSet<String>();
        settings.ifPresent(patch -> patch.forEachEntry((key, value) -> {
            switch (value.getNodeType()) {
                case NULL -> unset.add(key);
                case STRING -> set.put(key, value.asText());
                default ->
                    throw new IllegalArgumentException(
                            "Setting '%s' must be a string, or null to delete it.".formatted(key));
            }
        }));
        return new SettingChanges(set, unset);
    }

    private static void respond(Call<?, PluginApi.Plugin> call, CompletableFuture<PluginStatus> change) {
        var eventLoop = call.master().vertx().getOrCreateContext();
        change.whenComplete((status, error) -> eventLoop.runOnContext(nothing -> {
            if (error != null) {
                refuse(call.context(), error);
            } else {
                var sequence = Sequence.of(call.master().loop().published());
                call.context().response().putHeader(Sequence.HEADER, sequence.toString());
                call.respond(describe(status));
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

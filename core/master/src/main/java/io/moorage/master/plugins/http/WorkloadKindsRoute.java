package io.moorage.master.plugins.http;

import io.moorage.api.FrameworkId;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.master.identity.Authority;
import io.moorage.master.identity.Caller;
import io.moorage.master.plugins.PluginHost;
import io.moorage.master.server.Answers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** Lists the workload kinds and web UI tabs of the plugins that the caller may use. */
record WorkloadKindsRoute(PluginHost plugins, Authority authority) {
    void handle(RoutingContext context) {
        boolean loading = !plugins.isUnclaimed(SchedulerDescription.WORKLOADS_PATH);
        var kinds = new JsonArray();
        var pages = new JsonArray();
        for (var plugin : plugins.listings()) {
            if (authority.mayUse(Caller.of(context), plugin.id(), true)) {
                var id = plugin.id().value();
                var frameworkId = plugin.frameworkId().map(FrameworkId::value).orElse("");
                var description = plugin.description();
                description
                        .kinds()
                        .forEach(kind ->
                                kinds.add(JsonObject.of("name", kind, "plugin", id, "frameworkId", frameworkId)));
                description
                        .page()
                        .ifPresent(page -> pages.add(JsonObject.of(
                                "plugin",
                                id,
                                "title",
                                page.title(),
                                "path",
                                page.path(),
                                "paths",
                                new JsonArray(description.servedPaths()))));
            }
        }
        Answers.json(context, 200, JsonObject.of("kinds", kinds, "pages", pages, "loading", loading));
    }
}

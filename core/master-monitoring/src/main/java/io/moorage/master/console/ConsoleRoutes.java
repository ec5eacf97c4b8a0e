package io.moorage.master.console;

import io.moorage.master.server.Answers;
import io.moorage.master.server.Feature;
import io.moorage.master.server.Routes;
import io.moorage.protocol.Operation;
import io.moorage.protocol.Permission;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/** Serves the console, or an index of the API where its jar is missing. */
public record ConsoleRoutes(String version) implements Feature {
    @Override
    public void mount(Routes routes) {
        var page = WebPage.load();
        routes.add(
                Operation.external("GET", "/", Permission.PUBLIC).returns(),
                context -> page.ifPresentOrElse(loaded -> loaded.index(context), () -> index(context)));
        routes.add(
                Operation.external("GET", WebPage.FILES_PATH + "{name}", Permission.PUBLIC)
                        .returns(),
                context -> page.ifPresentOrElse(loaded -> loaded.file(context), () -> context.fail(404)));
    }

    private void index(RoutingContext context) {
        var links = new JsonObject();
        for (var name :
                "state ready plugins masters agents quota weights allocator events grid version".split(" ", -1)) {
            links.put(name, Operation.ROOT + "/" + name);
        }
        links.put("health", "/health").put("metrics", "/metrics");
        Answers.json(context, 200, JsonObject.of("name", "Moorage", "version", version, "links", links));
    }
}

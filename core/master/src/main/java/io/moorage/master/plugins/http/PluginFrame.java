package io.moorage.master.plugins.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;

/** Isolates the HTML of plugins from the origin in which the web UI keeps the user's token. */
public final class PluginFrame {
    public static final String FILE = "plugin-frame.html";
    private static final String HEADER = "content-security-policy";

    /** Gives the page an opaque origin, and lets it load nothing. */
    private static final String POLICY =
            "sandbox allow-scripts allow-forms; default-src 'none'; script-src 'unsafe-inline'; "
                    + "style-src 'unsafe-inline'; img-src data:; font-src data:; form-action 'none'; base-uri 'none'; frame-ancestors 'self'";

    private PluginFrame() {}

    /** Serves the document into which the web UI loads a plugin's page. */
    public static void serve(RoutingContext context, Buffer document) {
        context.response()
                .putHeader("content-type", "text/html; charset=utf-8")
                .putHeader("cache-control", "no-cache")
                .putHeader(HEADER, POLICY)
                .end(document);
    }

    /** Gives a plugin's response an opaque origin if a browser opens it directly, whatever headers the plugin sets. */
    static void sandbox(RoutingContext context) {
        context.addHeadersEndHandler(nothing ->
                context.response().headers().add(HEADER, "sandbox allow-scripts allow-forms allow-downloads"));
    }
}

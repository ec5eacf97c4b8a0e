package io.moorage.master.server;

import io.moorage.endpoints.HostNames;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.util.HashSet;

/**
 * Refuses a request for a name that is not this master's, see {@link HostNames}: a browser takes the master for a part of a page whose name leads
 * here, and {@link ForeignPages} sees nothing foreign.
 */
public final class ForeignNames {
    private static final int MISDIRECTED = 421; // RFC 9110, section 15.5.20

    private final HostNames own;

    /** Beyond loopback only its network knows what it is called, so without a list every name is. */
    public ForeignNames(HttpConfig config) throws IOException {
        var names = new HashSet<>(config.names());
        names.add(config.host());
        names.add(config.hostname()); // Whoever follows /redirect asks for it by that.
        this.own = new HostNames(
                names, config.reachableByOthers() && config.names().isEmpty());
    }

    void handle(RoutingContext context) {
        var host = context.request().getHeader("host");
        if (own.allows(host)) {
            context.next();
        } else {
            Answers.refuse(context, MISDIRECTED, sentence(context.request(), host));
        }
    }

    private static String sentence(HttpServerRequest request, String host) {
        return "'%s' is not a known hostname of this master; the request was rejected to prevent DNS rebinding. Use an IP address, such as http://%s, or start the master with --http-names %s."
                .formatted(host, request.localAddress(), HostNames.bare(host));
    }
}

package io.moorage.agent.daemon;

import io.moorage.agent.daemon.http.AgentHttp;
import io.moorage.codec.DiskFiles;
import io.moorage.endpoints.LocalOwner;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the address at which executors reach the agent. */
final class ExecutorEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(ExecutorEndpoint.class);
    private static final String LOOPBACK = "127.0.0.1";

    private ExecutorEndpoint() {}

    /** Returns the agent's own plain HTTP address. */
    static String shared(AgentSettings settings, int port) throws IOException {
        var bound = InetAddress.getByName(settings.http().host());
        var host = bound.isAnyLocalAddress() ? settings.ip() : bound.getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Serves the API on a loopback port, as executors cannot verify the cluster's CA. The port survives restarts. */
    static String separate(Vertx vertx, Router routes, Path portFile) throws IOException, InterruptedException {
        AgentHttp http;
        try {
            http = listen(
                    vertx,
                    Files.exists(portFile)
                            ? Integer.parseInt(Files.readString(portFile).strip())
                            : 0);
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("Cannot reuse the port in '{}', so running executors cannot reconnect.", portFile, e);
            http = listen(vertx, 0);
        }
        DiskFiles.replace(portFile, http.port() + "\n");
        http.tell(routes);
        return LOOPBACK + ":" + http.port();
    }

    private static AgentHttp listen(Vertx vertx, int port) throws IOException, InterruptedException {
        return AgentHttp.listen(
                vertx, new AgentHttp.Place(LOOPBACK, port, "localhost", false, Optional.empty(), LocalOwner.NOBODY));
    }
}

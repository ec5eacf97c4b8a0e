package io.moorage.discovery.proxy;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards HTTP requests to instances over pooled connections. */
final class HttpForwarder {
    private static final Logger LOG = LoggerFactory.getLogger(HttpForwarder.class);
    static final int HEADER_BYTES_MAX = 64 * 1024;
    private static final int CONNECTIONS_PER_INSTANCE_MAX = 1_024;
    /** Below the idle timeout of common servers, so that they do not close a connection as a request is sent. */
    private static final int KEEP_ALIVE_SECONDS = 1;

    private static final int POOL_CLEANING_MILLIS = 250;

    private final HttpClient client;
    private final Balancer balancer;

    HttpForwarder(Vertx vertx, Balancer balancer) {
        this.balancer = balancer;
        client = vertx.createHttpClient(
                new HttpClientOptions()
                        .setConnectTimeout(Balancer.CONNECT_MILLIS)
                        .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
                        .setMaxHeaderSize(HEADER_BYTES_MAX),
                new PoolOptions()
                        .setHttp1MaxSize(CONNECTIONS_PER_INSTANCE_MAX)
                        .setMaxWaitQueueSize(CONNECTIONS_PER_INSTANCE_MAX)
                        .setCleanerPeriod(POOL_CLEANING_MILLIS));
    }

    void forwardByHost(HttpServerRequest request) {
        var authority = request.authority();
        var name = authority == null ? "" : authority.host().toLowerCase(Locale.ROOT);
        var host = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        forward(request, routes -> Optional.ofNullable(routes.byHost().get(host)));
    }

    void forward(HttpServerRequest request, Function<Routes, Optional<Routes.Route>> lookup) {
        var route = lookup.apply(balancer.routes());
        var encodings = request.headers().getAll(HttpHeaders.TRANSFER_ENCODING);
        if (route.isEmpty()) {
            reject(request, 404, "No service has this host name. Set the app's label HAPROXY_0_VHOST.");
        } else if (route.get().port.backends().isEmpty()) {
            reject(request, 503, "The service has no healthy instance.");
        } else if (request.method().equals(HttpMethod.CONNECT)
                || !encodings.stream().allMatch("chunked"::equalsIgnoreCase)) {
            reject(request, 501, "The proxy does not support this method or transfer encoding.");
        } else {
            var exchange = new HttpRelay(request);
            balancer.forward(
                            lookup,
                            backend -> client.request(new RequestOptions()
                                            .setServer(SocketAddress.inetSocketAddress(backend.port(), backend.host()))
                                            .setMethod(request.method())
                                            .setURI(request.uri()))
                                    .compose(exchange::relay, Balancer.RetryableException::wrap))
                    .onFailure(error -> {
                        LOG.debug("A request to '{}' failed.", route.get().service, error);
                        exchange.discardBody();
                        reject(request, 502, "The service did not respond.");
                    });
        }
    }

    private static void reject(HttpServerRequest request, int status, String message) {
        var response = request.response();
        if (response.headWritten() || response.closed()) {
            request.connection().close(); // A truncated response must not look complete.
        } else {
            response.headers().clear();
            response.setStatusCode(status)
                    .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain")
                    .end(message + "\n");
        }
    }
}

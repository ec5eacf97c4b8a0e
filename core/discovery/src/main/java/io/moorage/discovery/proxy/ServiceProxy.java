package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.EventLoop;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Poller;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running proxy. Each poll confirms the routes of the poll before and lists the withdrawn instances that are still
 * in use; the service framework does not kill an instance until every registered proxy has released it.
 */
public final class ServiceProxy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceProxy.class);
    private static final Duration POLL_PAUSE = Duration.ofMillis(200);
    private static final int REGISTRATION_RETRY_POLLS = 50;
    /** More keys would not fit into a request line; the proxy then holds all withdrawn instances. */
    private static final int BUSY_KEYS_MAX = 300;

    private final String id = UUID.randomUUID().toString();
    private final String registration = Catalog.PATH + "/proxies/" + id;
    private final Balancer balancer = new Balancer();
    private final Poller poller = new Poller("proxy routes");
    private final EventLoop loop;
    private final ProxyConfig config;
    private final MasterApi masters;
    private final Catalog catalog;
    private final Listeners listeners;
    private final int httpPort;
    private Routes routes = Routes.NONE;
    private int unregisteredPolls;
    private boolean closing;

    private ServiceProxy(EventLoop loop, ProxyConfig config, MasterApi masters) throws IOException {
        this.loop = loop;
        this.config = config;
        this.masters = masters;
        catalog = new Catalog(masters);
        masters.send("PUT", registration);
        try {
            listeners = loop.call(() -> Future.succeededFuture(new Listeners(loop.vertx(), config, balancer)));
            fetchRoutes();
            httpPort = loop.call(() -> {
                balancer.update(routes);
                return listeners.start();
            });
            applyRoutes();
        } catch (IOException e) {
            unregister();
            throw e;
        }
    }

    /** Returns once the proxy is registered and serves the current routes. */
    public static ServiceProxy start(ProxyConfig config, MasterApi masters) throws IOException {
        var loop = new EventLoop();
        try {
            var proxy = new ServiceProxy(loop, config, masters);
            proxy.poller.start(POLL_PAUSE, proxy::poll);
            return proxy;
        } catch (IOException e) {
            loop.close();
            throw e;
        }
    }

    public int httpPort() {
        return httpPort;
    }

    synchronized void poll() throws IOException {
        fetchRoutes();
        applyRoutes();
        if (catalog.registered()) {
            unregisteredPolls = 0;
        } else if (unregisteredPolls++ % REGISTRATION_RETRY_POLLS == 0) {
            masters.send("PUT", registration);
        }
    }

    private void fetchRoutes() throws IOException {
        var busy = loop.call(() -> Future.succeededFuture(balancer.draining(config.drainTimeout())));
        if (catalog.poll("&proxy=" + id + "&busy=" + (busy.size() > BUSY_KEYS_MAX ? "all" : String.join(",", busy)))) {
            var known = routes.conflicts();
            routes = Routes.of(catalog.services(), config);
            routes.conflicts().stream()
                    .filter(conflict -> !known.contains(conflict))
                    .forEach(LOG::warn);
        }
    }

    private void applyRoutes() throws IOException {
        loop.call(() -> {
            balancer.update(routes);
            return closing ? Future.<Void>succeededFuture() : listeners.match(routes);
        });
    }

    private void unregister() {
        try {
            masters.send("DELETE", registration);
        } catch (IOException e) {
            LOG.warn("Cannot unregister the proxy; its registration will expire. {}", e.getMessage());
        }
    }

    /** Lets requests in progress finish, up to the drain timeout. */
    @Override
    public void close() throws IOException {
        try (loop;
                poller) {
            loop.call(() -> {
                closing = true;
                return listeners.shutdown();
            });
        } finally {
            unregister();
        }
    }
}

package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Poller;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running proxy. Each poll confirms the routes of the poll before and lists the withdrawn instances that are still
 * in use; the service framework does not kill an instance until every registered proxy has released it.
 */
public final class ServiceProxy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceProxy.class);
    private static final Duration POLL_PAUSE = Duration.ofMillis(200);
    private static final Duration CERTIFICATE_PAUSE = Duration.ofSeconds(1);
    private static final int REGISTRATION_RETRY_POLLS = 50;
    /** More keys would not fit into a request line; the proxy then holds all withdrawn instances. */
    private static final int BUSY_KEYS_MAX = 300;
    /** All threads share the balancer's lock and one heap. */
    private static final int THREADS_MAX = 8;

    private final String id = UUID.randomUUID().toString();
    private final String registration = Catalog.PATH + "/proxies/" + id;
    private final Balancer balancer = new Balancer();
    private final Poller poller = new Poller("proxy routes");
    private final Poller certificatePoller = new Poller("certificates");
    private final EventLoop loop;
    private final ProxyConfig config;
    private final MasterApi masters;
    private final Catalog catalog;
    private final HostCertificates certificates;
    private final Listeners listeners;
    private volatile Routes routes = Routes.NONE;
    private int unregisteredPolls;

    private ServiceProxy(EventLoop loop, ProxyConfig config, Supplier<MasterApi> clients) throws IOException {
        this.loop = loop;
        this.config = config;
        masters = clients.get();
        catalog = new Catalog(masters);
        certificates = new HostCertificates(clients.get());
        listeners = new Listeners(loop, config, balancer, certificates);
        masters.send("PUT", registration);
        try {
            fetchRoutes();
            loadCertificates();
            call(() -> {
                balancer.update(routes);
                return listeners.start();
            });
            applyRoutes();
        } catch (IOException e) {
            unregister();
            throw e;
        }
    }

    /**
     * Returns once the proxy is registered and serves the current routes.
     *
     * @param clients creates one client for routes and one for certificates, so that neither delays the other
     */
    public static ServiceProxy start(ProxyConfig config, Supplier<MasterApi> clients) throws IOException {
        if (System.getProperty("io.netty.leakDetection.level") == null) {
            ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED); // It records stack traces.
        }
        int threads = Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors());
        var loop = new MultiThreadIoEventLoopGroup(
                        threads, new DefaultThreadFactory("proxy"), NioIoHandler.newFactory())
                .next();
        try {
            var proxy = new ServiceProxy(loop, config, clients);
            proxy.poller.start(POLL_PAUSE, proxy::poll);
            proxy.certificatePoller.start(CERTIFICATE_PAUSE, proxy::pollCertificates);
            return proxy;
        } catch (IOException e) {
            stop(loop);
            throw e;
        }
    }

    public int httpPort() {
        return listeners.httpPort();
    }

    /** Returns 0 without an HTTPS port. */
    public int httpsPort() {
        return listeners.httpsPort();
    }

    void pollCertificates() throws IOException {
        if (config.https().isPresent()) {
            certificates.update(routes.tlsHosts());
        }
    }

    /** A certificate that cannot be loaded must not keep the other routes from being served. */
    private void loadCertificates() {
        try {
            pollCertificates();
        } catch (IOException e) {
            LOG.debug("Cannot load the certificates; the next poll reports the cause.", e);
        }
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
        var busy = balancer.draining(config.timeouts().drain());
        if (catalog.poll("&proxy=" + id + "&busy=" + (busy.size() > BUSY_KEYS_MAX ? "all" : String.join(",", busy)))) {
            var known = routes.conflicts();
            routes = Routes.of(catalog.services(), config);
            routes.conflicts().stream()
                    .filter(conflict -> !known.contains(conflict))
                    .forEach(LOG::warn);
        }
    }

    private void applyRoutes() throws IOException {
        call(() -> {
            balancer.update(routes);
            return listeners.match(routes);
        });
    }

    /** Runs an action on the loop and waits for its result. */
    private <T> T call(Supplier<CompletableFuture<T>> action) throws IOException {
        try {
            return CompletableFuture.completedFuture(action)
                    .thenComposeAsync(Supplier::get, loop)
                    .join();
        } catch (CompletionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
    }

    private static void stop(EventLoop loop) {
        loop.parent().shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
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
        try (poller;
                certificatePoller) {
            call(listeners::shutdown);
        } finally {
            stop(loop);
            unregister();
        }
    }
}

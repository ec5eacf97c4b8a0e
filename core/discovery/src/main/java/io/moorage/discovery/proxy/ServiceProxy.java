package io.moorage.discovery.proxy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Poller;
import io.moorage.discovery.catalog.Registration;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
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
    /** All threads share the balancer's lock and one heap. */
    private static final int THREADS_MAX = 8;

    private final Balancer balancer;
    private final Poller poller = new Poller("proxy routes");
    private final Poller certificatePoller = new Poller("certificates");
    private final Poller challengePoller = new Poller("ACME challenges");
    private final EventLoop loop;
    private final ProxyConfig config;
    private final Registration registration;
    private final Catalog catalog;
    private final HostCertificates certificates;
    private final ChallengeFeed challenges;
    private final Listeners listeners;
    private final ObjectNode description;
    private volatile Routes routes = Routes.NONE;

    private ServiceProxy(EventLoop loop, ProxyConfig config, Supplier<MasterApi> clients, RequestLog log)
            throws IOException {
        this.loop = loop;
        this.config = config;
        balancer = new Balancer(log.counts);
        var masters = clients.get();
        registration = new Registration(masters);
        catalog = Catalog.ofProxy(masters, "&addressLists=true&logins=true", config.groups());

        certificates = new HostCertificates(clients.get());
        challenges = new ChallengeFeed(clients.get());
        listeners = new Listeners(loop, config, balancer, certificates, challenges, log);
        registration.register();
        try {
            fetchRoutes();
            pollChallenges();
            loadCertificates();
            call(() -> {
                balancer.update(routes);
                return listeners.start();
            });
            applyRoutes();
        } catch (IOException e) {
            registration.remove();
            throw e;
        }
        description = Registration.description(httpPort(), httpsPort(), config.groups(), config.servicePorts())
                .put("addressLists", true)
                .put("logins", true);
    }

    /**
     * Returns once the proxy is registered and serves the current routes.
     *
     * @param clients creates a client each for routes, load, certificates and challenges, so that none delays another
     */
    public static ServiceProxy start(ProxyConfig config, Supplier<MasterApi> clients, RequestLog log)
            throws IOException {
        if (System.getProperty("io.netty.leakDetection.level") == null) {
            ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED); // It records stack traces.
        }
        int threads = Math.min(THREADS_MAX, Runtime.getRuntime().availableProcessors());
        var loop = new MultiThreadIoEventLoopGroup(
                        threads, new DefaultThreadFactory("proxy"), NioIoHandler.newFactory())
                .next();
        try {
            var proxy = new ServiceProxy(loop, config, clients, log);
            proxy.balancer.start(loop, proxy.registration, clients.get(), proxy.poller);
            proxy.poller.start(POLL_PAUSE, () -> {
                proxy.poll();
                proxy.awaitInstances();
            });
            proxy.certificatePoller.start(CERTIFICATE_PAUSE, proxy::pollCertificates);
            proxy.challengePoller.start(CERTIFICATE_PAUSE, proxy::pollChallenges);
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
            certificates.update(
                    routes.tlsHosts(),
                    challenges.current().automatic() ? routes.byHost().keySet() : Set.of());
        }
    }

    void pollChallenges() {
        challenges.poll(challenges.current().version());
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
        registration.renew(
                catalog,
                description
                        .deepCopy()
                        .put("automaticCertificates", challenges.current().automatic()));
    }

    private void awaitInstances() throws IOException {
        balancer.awaitInstances(catalog);
    }

    private void fetchRoutes() throws IOException {
        var busy = balancer.draining(config.timeouts().drain());
        if (catalog.poll(registration.report(busy, balancer.lingering()))) {
            var known = routes.warnings();
            routes = Routes.of(catalog.services(), config);
            routes.warnings().stream()
                    .filter(warning -> !known.contains(warning))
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

    /** Lets requests in progress finish, up to the drain timeout. */
    @Override
    public void close() throws IOException {
        try (balancer;
                poller;
                certificatePoller;
                challengePoller) {
            call(listeners::shutdown);
        } finally {
            stop(loop);
            registration.remove();
        }
    }
}

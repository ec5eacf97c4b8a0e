package io.moorage.discovery.proxy;

import io.moorage.discovery.catalog.Catalog;
import io.moorage.discovery.catalog.MasterApi;
import io.moorage.discovery.catalog.Poller;
import io.moorage.discovery.catalog.Registration;
import io.moorage.discovery.catalog.Scale;
import io.moorage.discovery.catalog.Service;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The queues of the proxy behind loopback ports, for a load balancer that cannot hold requests itself. That program has
 * checked passwords and addresses, so only its own connections are served. Call it from one thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Closing cannot fail in a way that matters.
public final class QueueRelay implements AutoCloseable {
    /** The load balancer applies its own timeouts. */
    private static final Duration SILENCE = Duration.ofMillis(ProxyConfig.Timeouts.SILENCE_MILLIS);

    private final EventLoop loop = new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("relay", true), NioIoHandler.newFactory())
            .next();
    private final Connector connector = new Connector(loop);
    private final ConnectionPool pool = new ConnectionPool(loop, connector);
    private final RequestLog log = new RequestLog(Optional.empty());
    private final Balancer balancer = new Balancer(log.counts);
    private final Map<Name, Open> open = new HashMap<>();
    private final BlockingQueue<Unverified> unverified = new LinkedBlockingQueue<>();
    private final Poller verifier = new Poller("owners of connections");
    private final ProxyConfig.Timeouts timeouts;
    private final Supplier<Predicate<InetSocketAddress>> clients;

    /** One port of a service, as HTTP or as TCP. */
    public record Name(String service, int index, boolean http) {}

    public record Target(Scale scale, Service.Port port) {}

    private record Open(Listener listener, int port) {}

    private record Unverified(Channel channel, Name name) {}

    /** @param clients returns a test whether the load balancer has a connection from an address; it may block */
    public QueueRelay(Duration drain, Supplier<Predicate<InetSocketAddress>> clients) {
        this.clients = clients;
        timeouts = new ProxyConfig.Timeouts(drain, SILENCE, SILENCE);
    }

    /** Begins to report the load and to serve connections. */
    public void start(Registration registration, MasterApi masters, Poller routesPoller) {
        balancer.start(loop, registration, masters, routesPoller);
        verifier.start(SILENCE, this::verify);
    }

    /** Returns whether a port is open. It must stay so for as long as the load balancer may use it. */
    public boolean serves(Name name) {
        return open.containsKey(name);
    }

    /** Serves exactly these targets. Returns their ports. */
    public Map<Name, Integer> update(Map<Name, Target> targets) throws IOException {
        open.entrySet().removeIf(entry -> {
            boolean obsolete = !targets.containsKey(entry.getKey());
            if (obsolete) {
                loop.execute(() -> entry.getValue().listener().shutdown(timeouts.drain()));
            }
            return obsolete;
        });
        var routes = new Routes(Map.of(), new HashMap<>(), Map.of(), new HashSet<>(), Set.of());
        var ports = new HashMap<Name, Integer>();
        for (var entry : targets.entrySet()) {
            var name = entry.getKey();
            var served = entry.getValue().port().atRelay();
            int port = (open.containsKey(name) ? open.get(name) : listen(name)).port();
            routes.byPort()
                    .put(
                            port,
                            new Routes.Route(
                                    name.service(), served, entry.getValue().scale()));
            served.backends().forEach(backend -> routes.keys().add(backend.key()));
            ports.put(name, port);
        }
        balancer.update(routes);
        return ports;
    }

    private Open listen(Name name) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try {
            var listener = CompletableFuture.supplyAsync(
                            () -> new Listener(loop, address, channel -> {
                                channel.config().setAutoRead(false);
                                unverified.add(new Unverified(channel, name));
                                verifier.wake();
                            }),
                            loop)
                    .join();
            var opened = new Open(listener, listener.bound().join());
            open.put(name, opened);
            return opened;
        } catch (CompletionException e) {
            throw new IOException(
                    "Cannot open a loopback port for '%s': %s".formatted(name.service(), e.getMessage()), e);
        }
    }

    /** Checks all new connections together, because that reads the host's table of sockets. */
    private void verify() {
        var batch = new ArrayList<Unverified>();
        unverified.drainTo(batch);
        var known = clients.get();
        for (var one : batch) {
            if (known.test((InetSocketAddress) one.channel().remoteAddress())) {
                loop.execute(() -> serve(one.channel(), one.name()));
            } else {
                one.channel().close();
            }
        }
    }

    private void serve(Channel channel, Name name) {
        if (!channel.isActive()) {
            return;
        }
        int port = ((InetSocketAddress) channel.localAddress()).getPort();
        Function<Routes, Optional<Routes.Route>> lookup =
                routes -> Optional.ofNullable(routes.byPort().get(port));
        if (name.http()) {
            var client = new ForwardedHeaders.Client("", true, false, port, headers -> Optional.empty());
            var setup = new ClientSide.Setup(client, new Router.ByPort(balancer, lookup), pool, timeouts, log);
            new ClientConnection(channel, setup).install();
            channel.config().setAutoRead(true);
        } else {
            Tunnel.connect(channel, connector, balancer.connection(lookup), timeouts);
        }
    }

    /** Returns the keys of withdrawn instances that are still in use, until the drain timeout. */
    public List<String> draining() {
        return balancer.draining(timeouts.drain());
    }

    /** Returns them without that limit. */
    public List<String> lingering() {
        return balancer.lingering();
    }

    /** While requests wait, blocks briefly until the catalog changes, and has it polled again at once. */
    public void awaitInstances(Catalog catalog) throws IOException {
        balancer.awaitInstances(catalog);
    }

    @Override
    public void close() {
        try (balancer;
                verifier;
                log) {
            loop.parent().shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }
}

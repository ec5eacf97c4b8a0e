package io.moorage.discovery.proxy;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The proxy's listening sockets. Confined to one event loop, except for its creation and the port numbers. A client's
 * connection and those to its instances share one loop.
 */
final class Listeners {
    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    private final EventLoop loop;
    private final ProxyConfig config;
    private final InetSocketAddress httpAddress;
    private final Balancer balancer;
    private final HostCertificates certificates;
    private final ChallengeFeed challenges;
    private final RequestLog log;
    private final Map<EventLoop, Outbound> outbound = new HashMap<>();
    private final List<Listener> byHost = new ArrayList<>();
    private final Map<Integer, ServicePort> byPort = new HashMap<>();
    private final List<CompletableFuture<?>> draining = new ArrayList<>();
    private final Set<Integer> warned = new HashSet<>();
    private final UdpPorts udp;
    private volatile int httpPort;
    private volatile int httpsPort;
    private boolean closing;

    /** The mode changes in place, because a closed socket holds its port until the loop's next selection. */
    private record ServicePort(AtomicBoolean http, Listener listener) {}

    private record Outbound(Connector connector, ConnectionPool pool) {}

    Listeners(
            EventLoop loop,
            ProxyConfig config,
            Balancer balancer,
            HostCertificates certificates,
            ChallengeFeed challenges,
            RequestLog log) {
        this.log = log;
        this.loop = loop;
        this.config = config;
        this.balancer = balancer;
        this.certificates = certificates;
        this.challenges = challenges;
        httpAddress = new InetSocketAddress(config.host(), config.httpPort());
        udp = new UdpPorts(loop, httpAddress.getAddress());
        for (var executor : loop.parent()) {
            var each = (EventLoop) executor;
            var connector = new Connector(each);
            outbound.put(each, new Outbound(connector, new ConnectionPool(each, connector)));
        }
    }

    int httpPort() {
        return httpPort;
    }

    int httpsPort() {
        return httpsPort;
    }

    /** Opens the ports that route by host name. HTTPS comes first, because redirects name its port. */
    CompletableFuture<Void> start() {
        return config.https()
                .map(address -> openByHost(address, true))
                .orElseGet(() -> CompletableFuture.completedFuture(0))
                .thenCompose(port -> {
                    httpsPort = port;
                    return openByHost(httpAddress, false);
                })
                .thenAccept(port -> httpPort = port);
    }

    /** Opens and closes service ports to match the routes, and retries those that could not be opened. */
    CompletableFuture<Void> match(Routes routes) {
        if (closing) {
            return CompletableFuture.completedFuture(null);
        }
        draining.removeIf(CompletableFuture::isDone);
        byPort.entrySet().removeIf(entry -> {
            var route = routes.byPort().get(entry.getKey());
            var open = entry.getValue();
            boolean obsolete = route == null || open.listener().bound().isCompletedExceptionally();
            if (obsolete) {
                drain(open.listener());
            }
            return obsolete;
        });
        warned.retainAll(routes.byPort().keySet());
        var opening = new ArrayList<CompletableFuture<?>>(udp.match(routes.byUdpPort()));
        routes.byPort().forEach((port, route) -> {
            var open = byPort.get(port);
            if (open != null) {
                open.http().set(route.port.http());
            } else {
                var http = new AtomicBoolean(route.port.http());
                var listener = open(port, http);
                byPort.put(port, new ServicePort(http, listener));
                opening.add(listener.bound().exceptionally(error -> {
                    if (warned.add(port)) {
                        LOG.warn(
                                "Cannot listen on port {} for '{}': {}. Retrying.",
                                port,
                                route.service,
                                error.getMessage());
                    }
                    return port;
                }));
            }
        });
        return all(opening);
    }

    /** Stops accepting connections, and completes when those in use have ended or timed out. */
    CompletableFuture<Void> shutdown() {
        closing = true;
        udp.match(Map.of());
        byHost.forEach(this::drain);
        byPort.values().forEach(open -> drain(open.listener()));
        return all(draining);
    }

    private void drain(Listener listener) {
        draining.add(listener.shutdown(config.timeouts().drain()));
    }

    private CompletableFuture<Integer> openByHost(InetSocketAddress address, boolean tls) {
        var listener = new Listener(loop, address, channel -> {
            var serverName = tls ? Optional.of(new TlsHandshake(certificates)) : Optional.<TlsHandshake>empty();
            serverName.ifPresent(channel.pipeline()::addLast);
            serveHttp(channel, tls, new Router.ByHost(balancer, serverName, httpsPort, certificates, challenges));
        });
        byHost.add(listener);
        return listener.bound();
    }

    private Listener open(int port, AtomicBoolean speaksHttp) {
        Function<Routes, Optional<Routes.Route>> lookup =
                routes -> Optional.ofNullable(routes.byPort().get(port));
        return new Listener(loop, new InetSocketAddress(httpAddress.getAddress(), port), channel -> {
            if (speaksHttp.get()) {
                serveHttp(channel, false, new Router.ByPort(balancer, lookup));
            } else {
                var client = Optional.of(((InetSocketAddress) channel.remoteAddress()).getAddress());
                var lease =
                        balancer.connection(lookup.andThen(found -> found.filter(route -> route.allows(() -> client))));
                Tunnel.connect(channel, outbound(channel).connector(), lease, config.timeouts());
            }
        });
    }

    private void serveHttp(Channel channel, boolean tls, Router router) {
        var address = (InetSocketAddress) channel.remoteAddress();
        var client = new ForwardedHeaders.Client(
                address.getAddress().getHostAddress(),
                config.trusted().contains(address),
                tls,
                ((InetSocketAddress) channel.localAddress()).getPort(),
                forwardedFor -> config.trusted().origin(address.getAddress(), forwardedFor));
        var setup = new ClientSide.Setup(client, router, outbound(channel).pool(), config.timeouts(), log);
        new ClientConnection(channel, setup).install();
    }

    private Outbound outbound(Channel client) {
        return Objects.requireNonNull(outbound.get(client.eventLoop()));
    }

    private static CompletableFuture<Void> all(List<CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }
}

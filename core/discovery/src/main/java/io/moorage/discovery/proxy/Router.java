package io.moorage.discovery.proxy;

import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Finds the service for the requests of one connection. */
interface Router {
    /** Rewrites the request for its service, and returns the lease that chooses instances. Logs the service. */
    Lease route(RequestHead head, ForwardedHeaders.Client client, RequestLog.Entry logged) throws Rejection;

    private static void checkAllowed(Routes.Route route, RequestHead head, ForwardedHeaders.Client client)
            throws Rejection {
        if (!route.allows(() -> client.origin(head.message().headers()))) {
            throw new Rejection(403, "The service does not allow your address.");
        }
    }

    /** The instance gets the header {@code Authorization} too, as behind Traefik. */
    private static Lease lease(
            Balancer balancer,
            Routes.Route route,
            RequestHead head,
            ForwardedHeaders.Client client,
            RequestLog.Entry logged,
            Function<Routes, Optional<Routes.Route>> lookup)
            throws Rejection {
        var headers = head.message().headers();
        var affinity = Affinity.of(route, headers, client);
        Logins.Admitted admitted = () -> balancer.request(
                route, head, logged, affinity, lookup.andThen(found -> found.filter(route::mayPassRequestsTo)));
        return route.login.isEmpty() ? admitted.lease() : balancer.logins().admit(route.login.get(), headers, admitted);
    }

    /** A service port, which sends all requests to one service. */
    record ByPort(Balancer balancer, Function<Routes, Optional<Routes.Route>> lookup) implements Router {
        @Override
        public Lease route(RequestHead head, ForwardedHeaders.Client client, RequestLog.Entry logged) throws Rejection {
            var route =
                    lookup.apply(balancer.routes()).orElseThrow(() -> new Rejection(404, "No service has this port."));
            logged.route = route;
            checkAllowed(route, head, client);
            ForwardedHeaders.rewrite(head, client, head.uri(), "");
            return lease(balancer, route, head, client, logged, lookup);
        }
    }

    /**
     * The HTTP or HTTPS port.
     *
     * @param tls the connection's handshake, on the HTTPS port
     * @param httpsPort the target of redirects; 0 for none
     */
    record ByHost(
            Balancer balancer,
            Optional<TlsHandshake> tls,
            int httpsPort,
            HostCertificates certificates,
            ChallengeFeed challenges)
            implements Router {
        @Override
        public Lease route(RequestHead head, ForwardedHeaders.Client client, RequestLog.Entry logged) throws Rejection {
            var host = head.host();
            if (tls.isPresent() && !tls.get().serves(head)) {
                throw new Rejection(421, "The Host header differs from the server name of the TLS connection.");
            }
            var challenge = challenges.response(host, head.uri());
            if (challenge.isPresent()) {
                throw new Rejection(200, challenge.get());
            }
            var site = balancer.routes().byHost().get(host);
            if (site == null) {
                throw new Rejection(404, "No service has this host name. Add it to a service's 'routes'.");
            }
            boolean hasTls = site.hasTls() || certificates.hasAutomatic(host);
            if (tls.isPresent() && !hasTls) {
                throw new Rejection(421, "This host name no longer has a certificate.");
            }
            var match = site.match(head.uri());
            var rule = match.entry().rule();
            if (rule.redirect()
                    && hasTls
                    && (!head.uri().startsWith(ChallengeFeed.PREFIX)
                            || match.entry().route().login.isPresent())
                    && httpsPort != 0
                    && !client.secure(head.message().headers())) {
                throw new Rejection(308, "Use HTTPS.", Map.of(HttpHeaderNames.LOCATION, httpsUrl(head)));
            }
            var service = match.entry().route().service;
            logged.route = match.entry().route();
            checkAllowed(match.entry().route(), head, client);
            ForwardedHeaders.rewrite(head, client, match.uri(), match.stripped());
            return lease(
                    balancer,
                    match.entry().route(),
                    head,
                    client,
                    logged,
                    routes -> Optional.ofNullable(routes.byHost().get(host))
                            .flatMap(current -> current.entry(rule.path()))
                            .filter(entry -> entry.route().service.equals(service)
                                    || entry.rule().strip().equals(rule.strip()))
                            .map(Site.Entry::route));
        }

        /** A client that named no port used 80, perhaps through a port mapping, and so can use 443. */
        private String httpsUrl(RequestHead head) {
            var port = head.namesPort() && httpsPort != 443 ? ":" + httpsPort : "";
            return "https://" + head.host() + port + (head.uri().equals("*") ? "/" : head.uri());
        }
    }
}

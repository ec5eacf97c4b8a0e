package io.moorage.discovery.traefik;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.discovery.catalog.Service;
import io.moorage.discovery.catalog.Service.HostRoute;
import io.moorage.discovery.proxy.ChallengeFeed;
import io.moorage.discovery.traefik.RouteTable.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Traefik's dynamic configuration. An app's routers, services and middlewares are named {@code APP:PORT...}, and the
 * ingress' own have no colon, so no two owners share a name. Traefik rejects the whole configuration if a
 * section is empty. It reads all of it at each change, so defaults are left out.
 *
 * @param ordering the host names for which Traefik may order a certificate
 * @param httpsPort the target of redirects
 */
record DynamicConfig(
        RouteTable routes,
        List<SecretCertificates.Pem> certificates,
        Set<String> ordering,
        int httpsPort,
        Automatic automatic) {
    /** Traefik's API returns the number of the configuration that it runs in this header. */
    static final String VERSION_HEADER = "X-Moorage-Version";

    private static final String RETRY = "retry";
    private static final String REDIRECT = "redirect";
    private static final String CHALLENGES = "challenges";
    /** Above the default priority, which is the length of a rule. */
    private static final int CHALLENGE_PRIORITY = 1_000_000;

    /**
     * The part for the certificates that the masters order.
     *
     * @param hosts the host names that have such a certificate
     * @param responder the URL of the server that answers the challenges
     * @param traefikTakesOthers whether all other challenges belong to Traefik's own orders
     */
    record Automatic(
            Set<String> hosts,
            List<ChallengeFeed.Challenge> challenges,
            String responder,
            boolean traefikTakesOthers) {}

    /** @param key the value of the header {@code Authorization} that opens Traefik's API */
    ObjectNode write(long version, String key) {
        var json = JsonNodeFactory.instance.objectNode();
        var http = json.putObject("http");
        writeShared(http);
        writeChallenges(http);
        writeApi(http, version, key);
        for (var target : routes.targets()) {
            var name = name(target);
            if (target.servesHttp()) {
                writeHttp(http, name, target);
            }
            if (target.servesTcp() && !target.port().backends().isEmpty()) {
                writeTcp(json.withObjectProperty("tcp"), name, target);
            }
        }
        certificates.forEach(pem -> json.withObjectProperty("tls")
                .withArrayProperty("certificates")
                .addObject()
                .put("certFile", pem.chain())
                .put("keyFile", pem.key()));
        return json;
    }

    private void writeShared(ObjectNode http) {
        add(http, "middlewares", RETRY).putObject("retry").put("attempts", 3);
        add(http, "middlewares", REDIRECT)
                .putObject("redirectScheme")
                .put("scheme", "https")
                .put("port", Integer.toString(httpsPort))
                .put("permanent", true);
    }

    /** Also on the HTTPS port, in case a load balancer in front redirects all HTTP. */
    private void writeChallenges(ObjectNode http) {
        if (automatic.traefikTakesOthers()) {
            router(
                            http,
                            "own-challenges",
                            TraefikProcess.HTTP,
                            "PathPrefix(`%s`)".formatted(ChallengeFeed.PREFIX),
                            "acme-http@internal",
                            List.of())
                    .put("priority", CHALLENGE_PRIORITY - 1);
        }
        if (automatic.challenges().isEmpty()) {
            return;
        }
        add(http, "services", CHALLENGES)
                .putObject("loadBalancer")
                .putArray("servers")
                .addObject()
                .put("url", automatic.responder());
        var rule = automatic.challenges().stream()
                .map(one -> "(Host(`%s`) && Path(`%s`))".formatted(one.host(), one.path()))
                .collect(Collectors.joining(" || "));
        router(http, CHALLENGES, TraefikProcess.HTTP, rule, CHALLENGES, List.of())
                .put("priority", CHALLENGE_PRIORITY);
        router(http, CHALLENGES + "-https", TraefikProcess.HTTPS, rule, CHALLENGES, List.of())
                .put("priority", CHALLENGE_PRIORITY)
                .putObject("tls");
    }

    private static void writeApi(ObjectNode http, long version, String key) {
        add(http, "middlewares", "version")
                .putObject("headers")
                .putObject("customResponseHeaders")
                .put(VERSION_HEADER, Long.toString(version));
        var rule = "Header(`Authorization`, `%s`)".formatted(key);
        router(http, "api", TraefikProcess.API, rule, "api@internal", List.of("version"));
    }

    private void writeHttp(ObjectNode http, String name, Target target) {
        var port = target.port();
        var balancer = add(http, "services", name).putObject("loadBalancer");
        if (port.backends().isEmpty()) {
            balancer.put("passHostHeader", true);
        }
        if (port.sticky()) {
            balancer.putObject("sticky")
                    .putObject("cookie")
                    .put("httpOnly", true)
                    .put("sameSite", "lax");
        }
        var canary = port.canary();
        long canaries = canary.keys().size();
        long others = port.backends().size() - canaries;
        for (var backend : port.backends()) {
            var server = balancer.withArrayProperty("servers")
                    .addObject()
                    .put("url", (usesHttp2(port, backend) ? "h2c://" : "http://") + address(backend));
            if (canaries > 0) {
                server.put(
                        "weight",
                        canary.includes(backend) ? canary.percent() * others : (100 - canary.percent()) * canaries);
            }
        }
        var guards = new ArrayList<>(writeAllowList(http, name, port));
        if (!port.login().isEmpty()) {
            var login = port.login().split(":", 2);
            add(http, "middlewares", name + ":login")
                    .putObject("basicAuth")
                    .put("realm", login[0])
                    .putArray("users")
                    .add(login[1]);
            guards.add(name + ":login");
        }
        for (int i = 0; i < target.routes().size(); i++) {
            writeRoute(http, name + ":" + i, name, target.routes().get(i), guards);
        }
        if (target.servicePort() != 0 && port.http()) {
            guards.add(RETRY);
            router(http, name, TraefikProcess.entryPoint(target.servicePort()), "PathPrefix(`/`)", name, guards);
        }
    }

    /** A relay has no release, and neither has an instance in the catalog of {@code PreviousRelease}. */
    static boolean usesHttp2(Service.Port port, Service.Backend backend) {
        return backend.release().isEmpty() ? port.http2() : backend.http2();
    }

    /** Traefik's prefixes end anywhere, and ours only at the end of a segment. It prefers the longest rule. */
    private void writeRoute(ObjectNode http, String name, String service, HostRoute route, List<String> guards) {
        var middlewares = new ArrayList<>(guards);
        if (!route.strip().isEmpty()) {
            boolean whole = (route.path() + "/").startsWith(route.strip() + "/");
            add(http, "middlewares", name + ":strip")
                    .putObject("stripPrefix")
                    .putArray("prefixes")
                    .add(whole ? route.strip() : route.strip() + "/");
            middlewares.add(name + ":strip");
        }
        middlewares.add(RETRY);
        var rule = "Host(`" + route.host() + "`)"
                + (route.path().isEmpty() ? "" : " && (Path(`%1$s`) || PathPrefix(`%1$s/`))".formatted(route.path()));
        boolean secure =
                routes.tls().containsKey(route.host()) || automatic.hosts().contains(route.host());
        router(
                http,
                name,
                TraefikProcess.HTTP,
                rule,
                service,
                secure && route.redirect() ? List.of(REDIRECT) : middlewares);
        // A challenge is not redirected, unless a password would then be asked for without encryption.
        if (secure && route.redirect() && route.path().isEmpty() && !guards.contains(service + ":login")) {
            var challenges = rule + " && PathPrefix(`%s`)".formatted(ChallengeFeed.PREFIX);
            router(http, name + ":acme", TraefikProcess.HTTP, challenges, service, middlewares);
        }
        if (secure) {
            var tls = router(http, name + ":https", TraefikProcess.HTTPS, rule, service, middlewares)
                    .putObject("tls");
            if (ordering.contains(route.host())) {
                tls.put("certResolver", "acme");
            }
        }
    }

    private static void writeTcp(ObjectNode tcp, String name, Target target) {
        var port = target.port();
        var servers = add(tcp, "services", name).putObject("loadBalancer").putArray("servers");
        port.backends().forEach(backend -> servers.addObject().put("address", address(backend)));
        var entryPoint = TraefikProcess.entryPoint(target.servicePort());
        router(tcp, name, entryPoint, "HostSNI(`*`)", name, writeAllowList(tcp, name, port));
    }

    private static List<String> writeAllowList(ObjectNode section, String name, Service.Port port) {
        if (port.allowed().isEmpty()) {
            return List.of();
        }
        var list = add(section, "middlewares", name + ":allow").putObject("ipAllowList");
        port.allowed().forEach(list.putArray("sourceRange")::add);
        return List.of(name + ":allow");
    }

    private static ObjectNode router(
            ObjectNode section, String name, String entryPoint, String rule, String service, List<String> middlewares) {
        var router = add(section, "routers", name).put("rule", rule).put("service", service);
        if (!entryPoint.equals(TraefikProcess.HTTP)) {
            router.putArray("entryPoints").add(entryPoint);
        }
        middlewares.forEach(one -> router.withArrayProperty("middlewares").add(one));
        return router;
    }

    private static ObjectNode add(ObjectNode section, String kind, String name) {
        return section.withObjectProperty(kind).putObject(name);
    }

    private static String address(Service.Backend backend) {
        return IngressSettings.authority(backend.host(), backend.port());
    }

    /** Different IDs get different names, without the {@code @} with which Traefik refers to other providers. */
    private static String name(Target target) {
        return target.app().chars().skip(1).mapToObj(DynamicConfig::escape).collect(Collectors.joining()) + ":"
                + target.port().index();
    }

    private static String escape(int letter) {
        if (letter == '/') {
            return "_";
        }
        boolean plain = (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9') || letter == '-';
        return plain ? Character.toString(letter) : "~%04x".formatted(letter);
    }
}

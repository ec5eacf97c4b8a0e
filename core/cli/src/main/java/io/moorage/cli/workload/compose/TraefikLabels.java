package io.moorage.cli.workload.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the host rules in a service's labels for Traefik into routes. */
final class TraefikLabels {
    private static final Pattern RULE = Pattern.compile("traefik\\.http\\.routers\\.([^.]+)\\.rule");
    private static final Pattern MATCHER = Pattern.compile("\\s*(Host|PathPrefix)\\(([^()]*)\\)\\s*");

    /** The kinds of middleware whose loss exposes nothing. */
    private static final String HARMLESS = "(stripprefix|redirectscheme|compress|buffering|retry)(\\..*)?";

    private final Service service;
    private final Map<String, String> own;
    private final Map<String, String> ofProject = new TreeMap<>();

    TraefikLabels(Service service, List<Service> all) {
        this.service = service;
        own = labels(service);
        if (!own.isEmpty()) {
            all.forEach(other -> ofProject.putAll(labels(other)));
        }
    }

    static void warnIfPresent(Service service) {
        if (!labels(service).isEmpty() && !service.job()) {
            warn(service, "the service has no network of its own");
        }
    }

    /** Adds all routes or none, because a route for '/' would also serve a path whose own rule requires a password. */
    void addRoutes(Service owner) {
        if (own.isEmpty() || own.getOrDefault("traefik.enable", "").equalsIgnoreCase("false")) {
            return;
        }
        var routes = new LinkedHashMap<String, Map.Entry<Integer, String>>();
        try {
            own.forEach((key, rule) -> {
                var router = RULE.matcher(key);
                if (router.matches()) {
                    var prefix = "traefik.http.routers." + router.group(1);
                    var stripped = strippedPrefixes(prefix);
                    for (var match : matches(rule)) {
                        var strip = stripped.stream().filter(match::endsWith).findFirst();
                        routes.put(match, Map.entry(port(prefix), strip.orElse("")));
                    }
                }
            });
        } catch (UnsupportedOperationException untranslatable) {
            warn(service, String.valueOf(untranslatable.getMessage()));
            return;
        }
        if (routes.isEmpty() || own.keySet().stream().anyMatch(key -> key.matches("traefik\\.(tcp|udp)\\..*"))) {
            service.get("labels").warn("for Traefik have no effect, except for HTTP rules with Host");
        }
        routes.forEach(
                (match, target) -> addRoute(Ports.declare(owner, target.getKey(), "tcp"), match, target.getValue()));
    }

    private void addRoute(ObjectNode port, String match, String strip) {
        if (port.path("proxy").has("allow")) {
            port.remove(List.of("publish", "proxy"));
            service.get("ports").warn("does not publish a port on loopback if it has a route; use 'moor port-forward'");
        } else if (port.has("publish")) {
            port.withObjectProperty("proxy").put("mode", "tcp");
        }
        var routes = port.withArrayProperty("routes");
        if (strip.isEmpty()) {
            routes.add(match);
        } else {
            routes.addObject().put("match", match).put("strip", strip);
        }
    }

    private static List<String> matches(String rule) {
        var all = new ArrayList<String>();
        for (var alternative : rule.split("\\|\\|", -1)) {
            var values = new HashMap<String, List<String>>();
            for (var part : alternative
                    .strip()
                    .replaceFirst("^\\((.*\\))\\s*\\)$", "$1")
                    .split("&&", -1)) {
                var matcher = MATCHER.matcher(part);
                if (!matcher.matches() || values.containsKey(matcher.group(1))) {
                    throw new UnsupportedOperationException("a rule has more than Host and PathPrefix");
                }
                values.put(matcher.group(1), words(matcher.group(2).replaceAll("[`\"]", "")));
            }
            var hosts = values.getOrDefault("Host", List.of());
            if (hosts.isEmpty() || !hosts.stream().allMatch(host -> host.matches("[\\w-]+(\\.[\\w-]+)*"))) {
                throw new UnsupportedOperationException("a rule has no valid Host");
            }
            hosts.forEach(host -> values.getOrDefault("PathPrefix", List.of(""))
                    .forEach(path -> all.add(host.toLowerCase(Locale.ROOT) + path.replaceFirst("/$", ""))));
        }
        return all;
    }

    private List<String> strippedPrefixes(String router) {
        var prefixes = new ArrayList<String>();
        for (var name : words(own.getOrDefault(router + ".middlewares", ""))) {
            var prefix = "traefik.http.middlewares.%s."
                    .formatted(name.toLowerCase(Locale.ROOT).replaceFirst("@docker$", ""));
            var settings = ofProject.keySet().stream()
                    .filter(key -> key.startsWith(prefix))
                    .map(key -> key.substring(prefix.length()))
                    .toList();
            if (settings.isEmpty() || !settings.stream().allMatch(key -> key.matches(HARMLESS))) {
                throw new UnsupportedOperationException("the middleware '%s' may restrict access".formatted(name));
            }
            words(ofProject.getOrDefault(prefix + "stripprefix.prefixes", ""))
                    .forEach(path -> prefixes.add(path.replaceFirst("/$", "")));
        }
        return prefixes;
    }

    /** Without a label, Traefik takes the lowest port of the container. */
    private int port(String router) {
        var name = own.getOrDefault(router + ".service", "")
                .toLowerCase(Locale.ROOT)
                .replaceFirst("@docker$", "");
        var pattern = "traefik\\.http\\.services\\.%s\\.loadbalancer\\.server\\.port"
                .formatted(name.isEmpty() ? "[^.]+" : Pattern.quote(name));
        if (name.contains("@")
                || own.entrySet().stream()
                        .anyMatch(label -> label.getKey().endsWith(".server.scheme")
                                && !label.getValue().equals("http"))) {
            throw new UnsupportedOperationException("a rule does not lead to plain HTTP in the container");
        }
        return own.entrySet().stream()
                .filter(label ->
                        label.getKey().matches(pattern) && label.getValue().matches("\\d{1,5}"))
                .map(label -> Integer.valueOf(label.getValue()))
                .findFirst()
                .or(() -> Port.listed(service).stream()
                        .filter(port -> !port.isUdp())
                        .map(Port::number)
                        .min(Comparator.naturalOrder()))
                .or(() -> UnlistedPorts.ofImage(service).findFirst())
                .orElseThrow(() -> new UnsupportedOperationException("the file names no port; add 'expose'"));
    }

    private static void warn(Service service, String cause) {
        service.get("labels")
                .warn(
                        "for Traefik have no effect, because %s; set 'routes' in 'x-moorage' (docs/workloads/networking.md)"
                                .formatted(cause));
    }

    private static List<String> words(String list) {
        return Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Traefik ignores the case of keys. */
    private static Map<String, String> labels(Service service) {
        var labels = new TreeMap<String, String>();
        Stream.of(service.get("deploy").get("labels"), service.get("labels"))
                .forEach(setting -> setting.pairs()
                        .forEach((key, value) -> labels.put(key.toLowerCase(Locale.ROOT), value.orElse(""))));
        labels.keySet().removeIf(key -> !key.startsWith("traefik."));
        return labels;
    }
}

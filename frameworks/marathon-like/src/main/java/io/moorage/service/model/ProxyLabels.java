package io.moorage.service.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The labels that the proxy understands, most of them marathon-lb's. The index is that of a port of the app. */
public record ProxyLabels(AppDefinition app, Map<String, String> labels) {
    private static final String PATH = "PATH";
    private static final String STRIPPED_PATH = "HTTP_BACKEND_PROXYPASS_PATH";

    public ProxyLabels(AppDefinition app) {
        this(app, app.proxyLabels());
    }

    /** Returns the port's settings if they do not come from labels. */
    public Optional<Exposure> exposure(int index) {
        return app.networking().ports().get(index).exposure();
    }

    public List<String> hosts(int index) {
        if (exposure(index).isPresent()) {
            return exposure(index).get().routes().stream()
                    .map(Exposure.Route::host)
                    .distinct()
                    .toList();
        }
        return split(label(index, "VHOST").orElse("").toLowerCase(Locale.ROOT));
    }

    /** Returns the path prefixes without trailing slashes; the empty one stands for all paths. */
    public List<String> paths(int index) {
        return Stream.of(label(index, PATH).orElse("").strip().split("\\s+", -1))
                .map(ProxyLabels::withoutFinalSlash)
                .distinct()
                .toList();
    }

    /** Returns the prefix that the proxy removes from paths, or the empty string. */
    public String strippedPath(int index) {
        return withoutFinalSlash(label(index, STRIPPED_PATH).orElse("").strip());
    }

    /** Returns the path labels of the ports that have a host name. */
    public Map<String, String> pathLabels() {
        var found = new TreeMap<String, String>();
        served().filter(index -> !hosts(index).isEmpty())
                .forEach(index -> Stream.of(PATH, STRIPPED_PATH)
                        .forEach(name -> label(index, name).ifPresent(value -> found.put(index + name, value))));
        return found;
    }

    /** Returns the name of the secret with the certificate for the port's host names, or the empty string. */
    public String tlsSecret(int index) {
        var name = labels.getOrDefault("MOORAGE_" + index + "_TLS_SECRET", "").strip();
        return name.length() > 1 && name.startsWith("/") ? name.substring(1) : name;
    }

    public boolean namesCertificate() {
        return labels.keySet().stream().anyMatch(name -> name.endsWith("_TLS_SECRET"));
    }

    public boolean redirects(int index) {
        return !label(index, "REDIRECT_TO_HTTPS").orElse("").equalsIgnoreCase("false");
    }

    public List<String> groups(int index) {
        return split(label(index, "GROUP").orElse(labels.getOrDefault("HAPROXY_GROUP", "")));
    }

    /** Returns whether the service port balances HTTP requests instead of connections. */
    public boolean http(int index) {
        return label(index, "MODE")
                .map("http"::equalsIgnoreCase)
                .orElse(!hosts(index).isEmpty());
    }

    public boolean enabled(int index) {
        return app.networking().ports().get(index).protocol().contains("tcp")
                && !label(index, "ENABLED").orElse("").equalsIgnoreCase("false");
    }

    /** Returns the port on which the proxy listens, or 0 if the instances need that port on their hosts. */
    public int servicePort(int index) {
        var port = app.networking().ports().get(index);
        if (exposure(index).filter(own -> own.published().isEmpty()).isPresent()) {
            return 0;
        }
        return port.servicePort() == app.networking().demanded(port) ? 0 : port.servicePort();
    }

    /** Returns whether the user has asked for the service port to be public, which Traefik requires. */
    public boolean publishesServicePort(int index) {
        return label(index, "ENABLED").orElse("").equalsIgnoreCase("true")
                || (!app.isNative() && isChosen(servicePort(index)));
    }

    /** A service port in the automatic range may have been assigned, and clients send it back with every update. */
    public static boolean isChosen(int servicePort) {
        return servicePort != 0
                && (servicePort < AppLimits.SERVICE_PORT_FIRST || servicePort > AppLimits.SERVICE_PORT_LAST);
    }

    /** Returns the indexes of the TCP ports that the proxy serves. */
    public IntStream served() {
        return IntStream.range(0, app.networking().ports().size()).filter(this::enabled);
    }

    /** Returns the indexes of the UDP ports that the built-in proxy serves. Only {@code publish} puts one there. */
    public IntStream servedOverUdp() {
        return IntStream.range(0, app.networking().ports().size())
                .filter(index -> app.networking().ports().get(index).protocol().equals("udp")
                        && exposure(index).isPresent()
                        && servicePort(index) != 0);
    }

    private Optional<String> label(int index, String name) {
        return Optional.ofNullable(labels.get("HAPROXY_" + index + "_" + name));
    }

    private static String withoutFinalSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    private static List<String> split(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .distinct()
                .toList();
    }
}

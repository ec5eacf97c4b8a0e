package io.moorage.service.model;

import io.moorage.api.SecretRules;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.service.model.Exposure.Traefik;
import io.moorage.workload.spec.LoadBalancerLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Imports the labels for load balancers, most of them marathon-lb's. Other load balancers read them too, so an invalid one is
 * reported in the model instead of being rejected. An index is that of a port.
 */
public final class ProxyLabelReader {
    /** The form of {@code update.canaryPercent} in the labels. */
    public static final String CANARY_PERCENT = "MOORAGE_CANARY_PERCENT";

    /** The label that makes invalid paths and conflicts errors, and turns on the paths of an app from before release 0.3. */
    private static final String PATH_ROUTING = "MOORAGE_PATH_ROUTING";

    private static final int ROUTES_MAX = 1_000;
    private static final String PATH = "PATH";
    private static final String STRIPPED_PATH = "HTTP_BACKEND_PROXYPASS_PATH";
    private static final String AUTO_HTTPS = "MOORAGE_AUTO_HTTPS";

    /** That of most ports, which share it. */
    private static final Exposure UNLABELED = new Exposure(
            0,
            List.of(),
            Optional.of(0),
            new Exposure.Proxy("", false, true, List.of(), "", false, false, false, List.of(), Traefik.IF_CHOSEN),
            Exposure.Problems.NONE);

    private final Map<String, String> labels = new TreeMap<>();
    private final Networking networking;
    private final LoadBalancerLabels all;
    private final Optional<String> pathProblem;

    public ProxyLabelReader(Map<String, String> labels, Networking networking) {
        this.labels.putAll(labels);
        this.labels.keySet().removeIf(name -> !name.startsWith("HAPROXY_") && !name.startsWith("MOORAGE_"));
        this.networking = networking;
        all = new LoadBalancerLabels(this.labels);
        pathProblem = pathProblem();
    }

    /** Returns the ports of Marathon's syntax with the exposure that the labels give them. */
    Networking networking() {
        return networking.withPorts(indices()
                .mapToObj(index -> networking.ports().get(index).withExposure(exposure(index)))
                .toList());
    }

    /** Returns the settings for all ports of Marathon's syntax. */
    Routing routing() {
        return routing("true".equalsIgnoreCase(labels.get(PATH_ROUTING)), canaryPercent(labels));
    }

    /** Returns the canaries' share, if the labels have a valid one. */
    public static Optional<Integer> canaryPercent(Map<String, String> labels) {
        return Optional.of(labels.getOrDefault(CANARY_PERCENT, "").strip())
                .filter(text -> text.matches("[1-9]\\d?"))
                .map(Integer::valueOf);
    }

    /** Returns the settings for all ports. */
    public Routing routing(boolean exclusive, Optional<Integer> percent) {
        var warnings = new ArrayList<>(all.withoutEffect().stream().toList());
        if (labels.containsKey(CANARY_PERCENT) && canaryPercent(labels).isEmpty()) {
            warnings.add(CANARY_PERCENT + " has no effect. Use a whole number from 1 to 99.");
        }
        return new Routing(
                exclusive,
                !"false".equalsIgnoreCase(labels.get(AUTO_HTTPS)),
                percent,
                pathProblem,
                pathProblem.filter(any -> exclusive).or(this::certificateProblem),
                warnings);
    }

    /** Returns the labels of a port that cannot be applied. */
    public Exposure.Problems problems(int index) {
        var messages = new ArrayList<String>();
        checkChoice(moorage(index, "PROTOCOL"), List.of("http", "h2c", "grpc"), messages);
        checkChoice(haproxy(index, "STICKY"), List.of("false", "true"), messages);
        checkChoice(moorage(index, "ACME"), List.of("false", "true"), messages);
        var restrictions = all.unenforceable(index);
        messages.addAll(restrictions);
        return new Exposure.Problems(!restrictions.isEmpty(), messages);
    }

    private Exposure exposure(int index) {
        var proxy = new Exposure.Proxy(
                certificate(index),
                is(moorage(index, "ACME"), "true"),
                !label(index, "REDIRECT_TO_HTTPS").orElse("").equalsIgnoreCase("false"),
                all.addressListProblem(index).isEmpty() ? all.addressList(index) : List.of(),
                login(index),
                is(haproxy(index, "STICKY"), "true"),
                is(moorage(index, "PROTOCOL"), "h2c") || is(moorage(index, "PROTOCOL"), "grpc"),
                label(index, "MODE")
                        .map("http"::equalsIgnoreCase)
                        .orElse(!hosts(index).isEmpty()),
                split(label(index, "GROUP").orElse(labels.getOrDefault("HAPROXY_GROUP", ""))),
                label(index, "ENABLED").orElse("").equalsIgnoreCase("true") ? Traefik.ALWAYS : Traefik.IF_CHOSEN);
        var exposure = enabled(index)
                ? new Exposure(0, routes(index), Optional.of(0), proxy, problems(index))
                : new Exposure(0, List.of(), Optional.empty(), proxy, problems(index));
        return exposure.equals(UNLABELED) ? UNLABELED : exposure;
    }

    private List<Exposure.Route> routes(int index) {
        var paths = pathProblem.isEmpty() ? paths(index) : List.of("");
        var strip = pathProblem.isEmpty() ? strippedPath(index) : "";
        return hosts(index).stream()
                .flatMap(host -> paths.stream().map(path -> new Exposure.Route(host, path, strip)))
                .toList();
    }

    private Optional<String> pathProblem() {
        var routed = indices()
                .filter(index -> enabled(index) && !hosts(index).isEmpty())
                .boxed()
                .toList();
        if (routed.stream()
                .allMatch(index -> label(index, PATH).isEmpty()
                        && label(index, STRIPPED_PATH).isEmpty())) {
            return Optional.empty();
        }
        long routes = routed.stream()
                .mapToLong(index -> (long) hosts(index).size() * paths(index).size())
                .sum();
        if (routes > ROUTES_MAX) {
            return Optional.of("The app has %d pairs of host name and path (limit %d).".formatted(routes, ROUTES_MAX));
        }
        return routed.stream()
                .flatMap(index -> Stream.concat(paths(index).stream(), Stream.of(strippedPath(index)))
                        .filter(path -> !RoutedWorkload.Route.isValidPath(path))
                        .map(path ->
                                "Invalid path '%.60s' for port %d. Start with '/', and use up to %d letters, digits and '_.~:@+=-/' without empty, '.' or '..' segments."
                                        .formatted(path, index, RoutedWorkload.Route.PATH_LENGTH_MAX)))
                .findFirst();
    }

    private Optional<String> certificateProblem() {
        return indices()
                .filter(index -> enabled(index) && !certificate(index).isEmpty())
                .mapToObj(index -> hosts(index).isEmpty()
                        ? Optional.of("Port %d has a certificate but no host name. Set the label %s."
                                .formatted(index, haproxy(index, "VHOST")))
                        : SecretRules.nameProblem(certificate(index)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private IntStream indices() {
        return IntStream.range(0, networking.ports().size());
    }

    private boolean enabled(int index) {
        return networking.ports().get(index).protocol().contains("tcp")
                && !label(index, "ENABLED").orElse("").equalsIgnoreCase("false");
    }

    private List<String> hosts(int index) {
        return split(label(index, "VHOST").orElse("").toLowerCase(Locale.ROOT));
    }

    /** Returns the path prefixes without trailing slashes; the empty one stands for all paths. */
    private List<String> paths(int index) {
        return Stream.of(value(haproxy(index, PATH)).split("\\s+", -1))
                .map(ProxyLabelReader::withoutFinalSlash)
                .distinct()
                .toList();
    }

    private String strippedPath(int index) {
        return withoutFinalSlash(value(haproxy(index, STRIPPED_PATH)));
    }

    private String certificate(int index) {
        var name = value(moorage(index, "TLS_SECRET"));
        return name.length() > 1 && name.startsWith("/") ? name.substring(1) : name;
    }

    /** Returns the empty string for an invalid login too. */
    private String login(int index) {
        var login = value(haproxy(index, "AUTH"));
        return RoutedWorkload.Settings.isValidLogin(login) ? login : "";
    }

    private void checkChoice(String name, List<String> choices, List<String> messages) {
        if (!value(name).isEmpty() && choices.stream().noneMatch(choice -> is(name, choice))) {
            messages.add("%s must be one of: %s.".formatted(name, String.join(", ", choices)));
        }
    }

    private boolean is(String name, String choice) {
        return value(name).equalsIgnoreCase(choice);
    }

    private String value(String name) {
        return labels.getOrDefault(name, "").strip();
    }

    private Optional<String> label(int index, String name) {
        return Optional.ofNullable(labels.get(haproxy(index, name)));
    }

    static String haproxy(int index, String name) {
        return "HAPROXY_" + index + "_" + name;
    }

    static String moorage(int index, String name) {
        return "MOORAGE_" + index + "_" + name;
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

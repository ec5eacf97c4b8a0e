package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import io.moorage.api.discovery.RoutedWorkload;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the labels of marathon-lb that the proxies do not apply. */
@Internal
public record LoadBalancerLabels(Map<String, String> labels) {
    private static final Pattern LABEL = Pattern.compile("HAPROXY_(?:(\\d{1,9})_)?(.+)");
    private static final Set<String> APPLIED_TO_A_PORT =
            Set.of("VHOST", "GROUP", "MODE", "ENABLED", "PATH", "HTTP_BACKEND_PROXYPASS_PATH", "STICKY");
    private static final Pattern RESTRICTING_NAME = Pattern.compile("AUTH|USERLIST|NETWORK_ALLOWED|ALLOW_DENY");
    /** Other labels replace a part of HAProxy's configuration, in which these directives restrict access. */
    private static final Pattern RESTRICTING_TEXT = Pattern.compile(
            "(?:http|tcp)-request\\s+(?:\\w+\\s+)?(?:deny|auth|reject|tarpit|silent-drop)|verify\\s+required|\\b(?:reqi?deny|block\\s+(?:if|unless))\\b");

    private static final String ADDRESS_LIST = "HAPROXY_%s_BACKEND_NETWORK_ALLOWED_ACL";
    private static final String LOGIN = "HAPROXY_%s_AUTH";
    private static final int NETWORKS_MAX = 100;
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile("(%1$s\\.){3}%1$s(/(3[0-2]|[12]?\\d))?".formatted(OCTET));
    private static final Pattern IPV6 = Pattern.compile(
            ("((%1$s:){7}%1$s|(?!([^/]*?\\p{XDigit}(?![0-9a-fA-F])){8})(%1$s(:%1$s){0,6})?::(%1$s(:%1$s){0,6})?)"
                            + "(/(12[0-8]|1[01]\\d|[1-9]?\\d))?")
                    .formatted("\\p{XDigit}{1,4}"));

    public LoadBalancerLabels {
        labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }

    /** Reads the {@code labels} of an app's or a pod's definition. */
    public static LoadBalancerLabels of(JsonNode definition) {
        var labels = new TreeMap<String, String>();
        definition.path("labels").forEachEntry((name, value) -> labels.put(name, value.asText()));
        return new LoadBalancerLabels(labels);
    }

    /** Returns a message for each label that limits who may use the port, but cannot be enforced. Such a port must get no traffic. */
    public List<String> unenforceable(int port) {
        return labels.keySet().stream()
                .filter(name -> restrictedPort(name).equals(OptionalInt.of(port)))
                .flatMap(name -> restrictionProblem(name, port).stream())
                .toList();
    }

    /** Returns the addresses and networks of the clients that may use the port; empty for all. They are not validated. */
    public List<String> addressList(int port) {
        var text = labels.getOrDefault(ADDRESS_LIST.formatted(port), "");
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+", -1));
    }

    /** Returns an error message if the port's {@link #addressList} is invalid. */
    public Optional<String> addressListProblem(int port) {
        var networks = addressList(port);
        return networks.size() <= NETWORKS_MAX && networks.stream().allMatch(LoadBalancerLabels::isNetwork)
                ? Optional.empty()
                : Optional.of("%s must have up to %d addresses or networks, such as '10.1.0.0/16 10.2.0.7'."
                        .formatted(ADDRESS_LIST.formatted(port), NETWORKS_MAX));
    }

    /** Returns a warning for each restriction that cannot be enforced, and one that names the labels without effect. */
    public List<String> warnings() {
        var closed = labels.keySet().stream()
                .flatMapToInt(name -> restrictedPort(name).stream())
                .distinct()
                .boxed()
                .flatMap(port -> unenforceable(port).stream()
                        .map(problem -> "Port %d gets no traffic. %s".formatted(port, problem)));
        return Stream.concat(closed, withoutEffect().stream()).toList();
    }

    /** Returns a warning that names the labels without effect, if there are any. */
    public Optional<String> withoutEffect() {
        var ignored = labels.keySet().stream()
                .filter(name -> restrictedPort(name).isEmpty() && isIgnored(name))
                .toList();
        return Optional.of("These labels have no effect on Moorage's proxy: %s.".formatted(String.join(", ", ignored)))
                .filter(any -> !ignored.isEmpty());
    }

    private Optional<String> restrictionProblem(String name, int port) {
        if (name.equals(ADDRESS_LIST.formatted(port))) {
            return addressListProblem(port);
        }
        if (name.equals(LOGIN.formatted(port))) {
            return RoutedWorkload.Settings.isValidLogin(
                            labels.getOrDefault(name, "").strip())
                    ? Optional.empty()
                    : Optional.of(
                            name
                                    + " must be REALM:USER:HASH, with a hash from 'htpasswd -nB' (cost up to 10) or 'openssl passwd -apr1'.");
        }
        return Optional.of("Only HAProxy can enforce the label %s. Replace it with %s or %s."
                .formatted(name, LOGIN.formatted(port), ADDRESS_LIST.formatted(port)));
    }

    /** Returns whether the text is an IP address or a network such as {@code 10.1.0.0/16}. */
    public static boolean isNetwork(String text) {
        return text.length() <= 43
                && (IPV4.matcher(text).matches() || IPV6.matcher(text).matches());
    }

    private OptionalInt restrictedPort(String name) {
        var label = LABEL.matcher(name);
        var value = labels.getOrDefault(name, "");
        return label.matches()
                        && label.group(1) != null
                        && !value.isBlank()
                        && (RESTRICTING_NAME.matcher(label.group(2)).find()
                                || RESTRICTING_TEXT.matcher(value).find())
                ? OptionalInt.of(Integer.parseInt(label.group(1)))
                : OptionalInt.empty();
    }

    private boolean isIgnored(String name) {
        var label = LABEL.matcher(name);
        if (!label.matches()) {
            return false;
        }
        if (label.group(1) == null) {
            return !label.group(2).equals("GROUP");
        }
        // The proxy redirects only for a host name whose certificate it has.
        return label.group(2).equals("REDIRECT_TO_HTTPS")
                ? labels.containsKey("HAPROXY_%s_SSL_CERT".formatted(label.group(1)))
                        && !labels.containsKey("MOORAGE_%s_TLS_SECRET".formatted(label.group(1)))
                : !APPLIED_TO_A_PORT.contains(label.group(2));
    }
}

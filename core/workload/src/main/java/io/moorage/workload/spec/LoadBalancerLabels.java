package io.moorage.workload.spec;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.api.Internal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the labels of marathon-lb that Moorage's proxy does not apply. */
@Internal
public record LoadBalancerLabels(Map<String, String> labels) {
    private static final Pattern LABEL = Pattern.compile("HAPROXY_(?:(\\d{1,9})_)?(.+)");
    private static final Set<String> APPLIED_TO_A_PORT =
            Set.of("VHOST", "GROUP", "MODE", "ENABLED", "PATH", "HTTP_BACKEND_PROXYPASS_PATH", "REDIRECT_TO_HTTPS");
    private static final Pattern RESTRICTING_NAME = Pattern.compile("AUTH|USERLIST|NETWORK_ALLOWED|ALLOW_DENY");
    /** Other labels replace a part of HAProxy's configuration, in which these directives restrict access. */
    private static final Pattern RESTRICTING_TEXT = Pattern.compile(
            "(?:http|tcp)-request\\s+(?:\\w+\\s+)?(?:deny|auth|reject|tarpit|silent-drop)|verify\\s+required|\\b(?:reqi?deny|block\\s+(?:if|unless))\\b");

    private static final String ADDRESS_LIST = "HAPROXY_%s_BACKEND_NETWORK_ALLOWED_ACL";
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

    /** Returns whether a label limits who may use the port. A proxy that cannot enforce that must not serve the port. */
    public boolean restrict(int port) {
        return labels.keySet().stream().anyMatch(name -> restrictedPort(name).equals(OptionalInt.of(port)));
    }

    /** Returns whether the port has a restriction other than a valid {@link #addressList}, so that the proxy does not serve it. */
    public boolean unenforceable(int port) {
        return labels.keySet().stream()
                .anyMatch(name -> restrictedPort(name).equals(OptionalInt.of(port)) && !isEnforced(name, port));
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

    /** Returns a warning for each restriction that the proxy cannot enforce, and one that names the labels without effect. */
    public List<String> warnings() {
        var warnings = new ArrayList<String>();
        var ignored = new ArrayList<String>();
        for (var name : labels.keySet()) {
            var restricted = restrictedPort(name);
            if (restricted.isPresent()) {
                int port = restricted.getAsInt();
                if (name.equals(ADDRESS_LIST.formatted(port))) {
                    addressListProblem(port)
                            .map(problem -> "Moorage's proxy does not serve port %d. %s".formatted(port, problem))
                            .ifPresent(warnings::add);
                } else {
                    warnings.add("Moorage's proxy does not serve port %d, because it cannot enforce the label %s."
                            .formatted(port, name));
                }
            } else if (isIgnored(name)) {
                ignored.add(name);
            }
        }
        if (!ignored.isEmpty()) {
            warnings.add("These labels have no effect on Moorage's proxy: %s.".formatted(String.join(", ", ignored)));
        }
        return warnings;
    }

    private boolean isEnforced(String name, int port) {
        return name.equals(ADDRESS_LIST.formatted(port))
                && addressListProblem(port).isEmpty();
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

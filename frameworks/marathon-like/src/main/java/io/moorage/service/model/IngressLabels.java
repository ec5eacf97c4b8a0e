package io.moorage.service.model;

import io.moorage.workload.spec.LoadBalancerLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The labels that only Traefik applies. The index is that of a port of the app. */
public record IngressLabels(Map<String, String> labels) {
    private static final String CANARY_PERCENT = "MOORAGE_CANARY_PERCENT";
    private static final String AUTH = "HAPROXY_%d_AUTH";
    private static final String STICKY = "HAPROXY_%d_STICKY";
    private static final String PROTOCOL = "MOORAGE_%d_PROTOCOL";
    private static final String ACME = "MOORAGE_%d_ACME";

    private static final Pattern OWN = Pattern.compile("MOORAGE_(\\d+_(PROTOCOL|ACME)|CANARY_PERCENT)");
    private static final Pattern APPLIED =
            Pattern.compile("HAPROXY_(0|[1-9]\\d*)_(AUTH|BACKEND_NETWORK_ALLOWED_ACL|STICKY)");

    /** Traefik computes the hash for each request, so a high bcrypt cost would slow down all tenants. */
    private static final Pattern LOGIN = Pattern.compile("[\\w .-]{1,64}:[\\w.@+-]{1,64}:"
            + "(\\$2[aby]\\$(0[4-9]|10)\\$[./A-Za-z0-9]{53}"
            + "|\\$(apr1|1)\\$[./A-Za-z0-9]{1,8}\\$[./A-Za-z0-9]{22}"
            + "|\\{SHA}[+/A-Za-z0-9]{27}=)");

    /**
     * What Traefik does for one port.
     *
     * @param login {@code REALM:USER:HASH}, or empty for no password
     * @param allowed the networks of the clients; empty for all
     * @param problems the labels that do not parse; such a port must get no traffic, and has no other setting
     */
    public record Port(boolean http2, boolean sticky, String login, List<String> allowed, List<String> problems) {}

    /**
     * Reads the labels of one port.
     *
     * @param http whether the port's requests are routed, and not only its connections
     */
    public Port port(int index, boolean http) {
        var problems = new ArrayList<String>();
        var protocol = choice(PROTOCOL, index, List.of("http", "h2c", "grpc"), problems);
        boolean sticky =
                choice(STICKY, index, List.of("false", "true"), problems).equals("true");
        choice(ACME, index, List.of("false", "true"), problems);
        var login = value(AUTH, index);
        if (!login.isEmpty() && !LOGIN.matcher(login).matches()) {
            problems.add(
                    AUTH.formatted(index)
                            + " must be REALM:USER:HASH, with a hash from 'htpasswd -nB' (cost up to 10) or 'openssl passwd -apr1'.");
        } else if (!login.isEmpty() && !http) {
            problems.add("%s needs HTTP. Set HAPROXY_%d_MODE to 'http'.".formatted(AUTH.formatted(index), index));
        }
        var access = new LoadBalancerLabels(labels);
        access.addressListProblem(index).ifPresent(problems::add);
        if (others().restrict(index)) {
            problems.add(
                    "Another label restricts access in a way that only HAProxy can enforce. Replace it with %s or %s."
                            .formatted(
                                    AUTH.formatted(index), "HAPROXY_%d_BACKEND_NETWORK_ALLOWED_ACL".formatted(index)));
        }
        return problems.isEmpty()
                ? new Port(!protocol.equals("http"), sticky, login, access.addressList(index), List.of())
                : new Port(false, false, "", List.of(), List.copyOf(problems));
    }

    /** Returns whether the text is a valid {@code REALM:USER:HASH}. */
    public static boolean isLogin(String text) {
        return LOGIN.matcher(text).matches();
    }

    public boolean acme(int index) {
        return value(ACME, index).equalsIgnoreCase("true");
    }

    /** Returns the canaries' share of the requests, if the label is present and valid. */
    public OptionalInt canaryPercent() {
        var text = labels.getOrDefault(CANARY_PERCENT, "").strip();
        return text.matches("[1-9]\\d?") ? OptionalInt.of(Integer.parseInt(text)) : OptionalInt.empty();
    }

    /** Returns the problems that belong to no port. */
    public List<String> problems() {
        return labels.containsKey(CANARY_PERCENT) && canaryPercent().isEmpty()
                ? List.of(CANARY_PERCENT + " has no effect. Use a whole number from 1 to 99.")
                : List.of();
    }

    /** Returns the names of the labels that are meant for Traefik and no other load balancer. */
    public List<String> needingTraefik() {
        return labels.keySet().stream().filter(OWN.asMatchPredicate()).toList();
    }

    /** Returns the labels of marathon-lb without those that Traefik applies. */
    public LoadBalancerLabels others() {
        var rest = new TreeMap<>(labels);
        rest.keySet().removeIf(APPLIED.asMatchPredicate());
        return new LoadBalancerLabels(rest);
    }

    /** The first of the choices is the default. */
    private String choice(String name, int index, List<String> choices, List<String> problems) {
        var value = value(name, index).toLowerCase(Locale.ROOT);
        if (!value.isEmpty() && !choices.contains(value)) {
            problems.add("%s must be one of: %s.".formatted(name.formatted(index), String.join(", ", choices)));
        }
        return value.isEmpty() ? choices.getFirst() : value;
    }

    private String value(String name, int index) {
        return labels.getOrDefault(name.replace("%d", Integer.toString(index)), "")
                .strip();
    }
}

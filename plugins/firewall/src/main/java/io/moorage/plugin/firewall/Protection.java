package io.moorage.plugin.firewall;

import io.moorage.api.Value.Range;
import io.moorage.api.Value.Ranges;
import io.moorage.api.isolation.PortFilter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A task's request to keep its ports from other users. Its text becomes part of a script that root runs, so only numbers
 * pass the parser.
 *
 * @param extraPorts ports outside the offer that the task may open
 * @param allowed IPv4 networks whose untagged connections are accepted
 * @param openPorts present if all the user's fixed ports are protected, except these
 */
record Protection(Ranges extraPorts, List<String> allowed, Optional<Ranges> openPorts) {
    static final String REQUEST = PortFilter.REQUEST_VARIABLE;
    static final String EXTRA_PORTS = "MOORAGE_PROTECT_EXTRA_PORTS";
    static final String OPEN_PORTS = "MOORAGE_PROTECT_OPEN_PORTS";
    static final String ALLOW = "MOORAGE_PROTECT_ALLOW";
    static final int ENTRIES_MAX = 32;

    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern NETWORK =
            Pattern.compile("%1$s(?:\\.%1$s){3}(?:/(?:3[0-2]|[12]?[0-9]))?".formatted(OCTET));
    private static final Pattern PORTS = Pattern.compile("([1-9][0-9]{0,4})(?:-([1-9][0-9]{0,4}))?");
    private static final String PORTS_FORM = "ports such as 23000-23999";

    /** Returns the request in a task's variables, or throws {@link IllegalArgumentException} if it is invalid. */
    static Optional<Protection> read(Map<String, String> variables, boolean fixedPorts) {
        return switch (variables.getOrDefault(REQUEST, "false")) {
            case "false" -> Optional.empty();
            case "true" ->
                Optional.of(new Protection(
                        ports(variables, EXTRA_PORTS),
                        entries(variables, ALLOW, NETWORK, "IPv4 networks such as 10.1.0.0/16")
                                .map(MatchResult::group)
                                .toList(),
                        fixedPorts ? Optional.of(ports(variables, OPEN_PORTS)) : Optional.empty()));
            default -> throw new IllegalArgumentException(REQUEST + " must be true or false");
        };
    }

    private static Ranges ports(Map<String, String> variables, String name) {
        return new Ranges(entries(variables, name, PORTS, PORTS_FORM)
                .map(ports -> range(name, ports))
                .toList());
    }

    private static Range range(String name, MatchResult ports) {
        int first = Integer.parseInt(ports.group(1));
        int last = ports.group(2) == null ? first : Integer.parseInt(ports.group(2));
        if (first > last || last > 65_535) {
            throw invalid(name, PORTS_FORM);
        }
        return new Range(first, last);
    }

    private static Stream<MatchResult> entries(Map<String, String> variables, String name, Pattern form, String kind) {
        var text = variables.getOrDefault(name, "");
        var entries = text.isBlank() ? List.<String>of() : List.of(text.split(",", -1));
        return entries.stream().map(entry -> {
            var matcher = form.matcher(entry.strip());
            if (entries.size() > ENTRIES_MAX || !matcher.matches()) {
                throw invalid(name, kind);
            }
            return matcher;
        });
    }

    private static IllegalArgumentException invalid(String name, String kind) {
        return new IllegalArgumentException(
                "%s must list up to %d %s, separated by commas".formatted(name, ENTRIES_MAX, kind));
    }
}

package io.moorage.cli.workload.compose;

import io.moorage.api.discovery.ServiceAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One port of a container.
 *
 * @param published the port outside, 0 for any, or empty if the port is not published
 * @param address the address that a published port is limited to, or empty text
 */
record Port(Setting from, int number, String protocol, Optional<Integer> published, String address) {
    private static final Pattern SHORT = Pattern.compile("(?:(?:(.+):)?([\\d-]*):)?([\\d-]+)(?:/(\\w+))?");

    static Port internal(Setting from, int number, String protocol) {
        return new Port(from, number, protocol, Optional.empty(), "");
    }

    /** Returns the entries of {@code ports} and then those of {@code expose}, with their ranges expanded. */
    static List<Port> listed(Service service) {
        var all = new ArrayList<Port>();
        service.get("ports")
                .list()
                .forEach(entry -> all.addAll(entry.json().isObject() ? longSyntax(entry) : shortSyntax(entry)));
        for (var entry : service.get("expose").list()) {
            var protocol = protocol(entry, entry.text());
            range(entry, entry.text().split("/", 2)[0]).forEach(number -> all.add(internal(entry, number, protocol)));
        }
        return all;
    }

    static boolean isValid(int number) {
        return number > 0 && number <= 65_535;
    }

    static RuntimeException tooMany(Service service) {
        return service.get(service.get("ports").present() ? "ports" : "expose")
                .invalid("gives the service more than %d ports; use 'network_mode: host' for that many"
                        .formatted(ServiceAddresses.PORTS_MAX));
    }

    boolean isUdp() {
        return protocol.equals("udp");
    }

    private static List<Port> longSyntax(Setting entry) {
        entry.get("name").skip();
        entry.get("mode")
                .matching("ingress|host", "'ingress' or 'host'")
                .filter("host"::equals)
                .ifPresent(mode -> entry.get("mode").warn("is ignored; 'moor proxy' serves the port"));
        return expand(
                entry,
                entry.get("host_ip").optional().orElse(""),
                entry.get("published").optional().orElse(""),
                entry.get("target").text() + "/"
                        + entry.get("protocol").optional().orElse("tcp"));
    }

    private static List<Port> shortSyntax(Setting entry) {
        var parts = SHORT.matcher(entry.text());
        if (!parts.matches()) {
            throw entry.invalid(
                    "must have the form [[ADDRESS:]PUBLISHED:]PORT[/PROTOCOL], but is '%s'".formatted(entry.text()));
        }
        return expand(
                entry,
                Objects.requireNonNullElse(parts.group(1), ""),
                Objects.requireNonNullElse(parts.group(2), ""),
                entry.text().substring(parts.start(3)));
    }

    private static List<Port> expand(Setting entry, String address, String published, String target) {
        var protocol = protocol(entry, target);
        var targets = range(entry, target.split("/", 2)[0]);
        var outer = published.matches("0?") ? List.<Integer>of() : range(entry, published);
        if (targets.size() > 1 && !outer.isEmpty() && outer.size() != targets.size()) {
            throw entry.invalid("has ranges of different lengths");
        }
        return IntStream.range(0, targets.size())
                .mapToObj(i -> new Port(
                        entry,
                        targets.get(i),
                        protocol,
                        Optional.of(outer.isEmpty() ? 0 : outer.get(i)),
                        address.matches("0\\.0\\.0\\.0|\\[?::]?") ? "" : address))
                .toList();
    }

    private static String protocol(Setting entry, String target) {
        if (!target.matches("[^/]*(/tcp|/udp)?")) {
            throw entry.invalid("must use tcp or udp");
        }
        return target.endsWith("/udp") ? "udp" : "tcp";
    }

    private static List<Integer> range(Setting entry, String text) {
        if (text.matches("\\d{1,5}(-\\d{1,5})?")) {
            var ends = Stream.of(text.split("-", -1)).map(Integer::valueOf).toList();
            int count = ends.getLast() - ends.getFirst() + 1;
            if (isValid(ends.getFirst())
                    && isValid(ends.getLast())
                    && count > 0
                    && count <= ServiceAddresses.PORTS_MAX) {
                return IntStream.rangeClosed(ends.getFirst(), ends.getLast())
                        .boxed()
                        .toList();
            }
        }
        throw entry.invalid("has '%s', but needs a port from 1 to 65535 or a range of at most %d"
                .formatted(text, ServiceAddresses.PORTS_MAX));
    }
}

package io.moorage.service.model;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The labels of marathon-lb that the proxy understands. The index is that of a port of the app. */
public record ProxyLabels(AppDefinition app) {

    public List<String> hosts(int index) {
        return split(label(index, "VHOST").orElse("").toLowerCase(Locale.ROOT));
    }

    public List<String> groups(int index) {
        return split(label(index, "GROUP").orElse(app.labels().getOrDefault("HAPROXY_GROUP", "")));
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
        return port.servicePort() == app.networking().demanded(port) ? 0 : port.servicePort();
    }

    /** Returns the indexes of the ports that the proxy serves. */
    public IntStream served() {
        return IntStream.range(0, app.networking().ports().size()).filter(this::enabled);
    }

    private Optional<String> label(int index, String name) {
        return Optional.ofNullable(app.labels().get("HAPROXY_" + index + "_" + name));
    }

    private static List<String> split(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .distinct()
                .toList();
    }
}

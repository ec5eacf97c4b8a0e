package io.moorage.service.discovery;

import io.moorage.api.NamedNetwork;
import io.moorage.service.engine.ServiceState;
import io.moorage.service.engine.stored.App;
import io.moorage.service.model.Networking;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The writer of Marathon's plain-text task list, from which scripts configure HAProxy. A line has an app, one of its
 * service ports and the address of each running instance. Every field ends with a tab.
 */
public final class EndpointLines {
    private final StringBuilder text = new StringBuilder();
    private final Set<String> networks;

    private EndpointLines(Set<String> networks) {
        this.networks = networks;
    }

    /**
     * Returns the lines of the apps.
     *
     * @param networks the named networks whose unpublished ports are listed; {@code *} selects all
     */
    public static String write(ServiceState state, Collection<App> apps, Set<String> networks) {
        var lines = new EndpointLines(networks);
        for (var app : apps) {
            lines.add(app, InstanceAddress.of(state, app, instance -> instance.running() && !instance.stopping()));
        }
        return lines.text.toString();
    }

    private void add(App app, List<InstanceAddress> instances) {
        var ports = app.definition().networking().ports();
        if (ports.isEmpty()) {
            line(app, " ", instances.stream().map(one -> one.instance().place().host()));
        }
        for (int i = 0; i < ports.size(); i++) {
            int index = i;
            var port = ports.get(index);
            line(
                    app,
                    Integer.toString(port.servicePort()),
                    instances.stream()
                            .flatMap(one -> one.serving(port, index).flatMap(found -> address(one, found)).stream()));
        }
    }

    private Optional<String> address(InstanceAddress instance, InstanceAddress.Endpoint endpoint) {
        if (endpoint.port().hostPort() != Networking.UNPUBLISHED) {
            return Optional.of(instance.instance().place().host() + ":" + endpoint.number());
        }
        boolean selected = networks.contains("*")
                || instance.launched().spec().network().named().stream()
                        .map(NamedNetwork::name)
                        .anyMatch(networks::contains);
        return selected ? Optional.of(endpoint.host() + ":" + endpoint.number()) : Optional.empty();
    }

    private void line(App app, String servicePort, Stream<String> addresses) {
        Stream.concat(Stream.of(app.id().taskPrefix(), servicePort), addresses)
                .forEach(field -> text.append(field).append('\t'));
        text.append('\n');
    }
}

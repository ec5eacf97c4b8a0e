package io.moorage.service.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.moorage.api.Blob;
import io.moorage.api.DockerOptions;
import io.moorage.api.NamedNetwork;
import io.moorage.api.scheduler.Request;
import io.moorage.api.settings.Setting;
import io.moorage.workload.http.Call;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.json.Parsed;
import java.util.List;
import java.util.Optional;

/**
 * Marathon's {@code --default_network_name}. The name is written into submitted definitions, so the launch policy covers
 * it, and a later change of the setting moves no stored service.
 */
public record DefaultNetwork(String name) {
    public static final Setting<Optional<DefaultNetwork>> SETTING = Setting.of(
                    "default_network_name", "the container network of services that name none", DefaultNetwork::new)
            .optional();

    public DefaultNetwork {
        if (DockerOptions.NETWORK_MODES.contains(NamedNetwork.of(name).name())) {
            throw new IllegalArgumentException("'%s' is a network mode, not a network".formatted(name));
        }
    }

    /** Returns the request with this name in each unnamed container network of its apps, pods and groups. */
    public Request applyTo(Request request) {
        if (request.body().length() == 0
                || !(Call.of(request).bodyAllowingDuplicateKeys() instanceof Parsed.Document document)) {
            return request;
        }
        complete(document.node());
        return new Request(
                request.method(),
                request.path(),
                request.query(),
                request.headers(),
                Blob.utf8(JsonText.print(document.node())),
                request.caller());
    }

    private void complete(JsonNode json) {
        if (!(json instanceof ObjectNode definition)) {
            json.forEach(this::complete);
            return;
        }
        List.of("apps", "pods", "groups").forEach(members -> complete(json.path(members)));
        if (!json.path("ipAddress").isEmpty()) {
            putIfAbsent(json.get("ipAddress"), "networkName");
            return;
        }
        if (json.path("networks").isEmpty()
                && json.at("/container/docker/network").asText().equalsIgnoreCase("USER")) {
            definition.putArray("networks").addObject();
        }
        for (var network : json.path("networks")) {
            if (network.path("mode").asText("container").equalsIgnoreCase("container")) {
                putIfAbsent(network, "name");
            }
        }
    }

    private void putIfAbsent(JsonNode json, String field) {
        if (json instanceof ObjectNode object && !object.hasNonNull(field)) {
            object.put(field, name);
        }
    }
}

package io.moorage.cli.migration.cutover;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.migration.plan.ServiceSpec;
import io.moorage.cli.migration.source.Api;
import java.util.Optional;

/**
 * Reads and scales the services of one cluster through Marathon's API.
 *
 * @param force whether a change overrides a deployment in progress
 */
public record Marathon(Api api, boolean force) {
    ServiceSpec definition(ServiceSpec service) {
        return new ServiceSpec(
                service.isPod() ? api.read(path(service), json -> json.has("containers")) : app(service));
    }

    Instances instances(ServiceSpec service) {
        return service.isPod()
                ? Instances.ofPod(api.read(path(service) + "::status", json -> json.has("spec")))
                : Instances.ofApp(app(service));
    }

    private JsonNode app(ServiceSpec service) {
        return api.read(
                        path(service) + "?embed=app.tasks",
                        json -> json.at("/app/instances").isInt()
                                && json.at("/app/tasks").isArray())
                .path("app");
    }

    /** Describes the deployment that locks the service, if there is one. */
    Optional<String> deployment(ServiceSpec service) {
        return api.read("/v2/deployments", json -> Api.lists(json, "id"))
                .valueStream()
                .filter(deployment -> Json.texts(deployment.path(service.isPod() ? "affectedPods" : "affectedApps"))
                        .contains(service.id()))
                .findFirst()
                .map(deployment -> "deployment '%s' is in progress in %s"
                        .formatted(deployment.path("id").asText(), api.address()));
    }

    /** Pods have no partial update. */
    void scale(ServiceSpec service, int count) {
        put(
                service,
                service.isPod()
                        ? definition(service).withInstances(count)
                        : Json.object().put("instances", count));
    }

    void put(ServiceSpec service, JsonNode body) {
        api.send("PUT", path(service) + "?force=" + force, Optional.of(body))
                .orFail(
                        "Cannot scale '%s' in %s.".formatted(service.id(), api.address()),
                        "Fix the cause and repeat the command.");
    }

    private static String path(ServiceSpec service) {
        return MasterClient.path(service.isPod() ? "/v2/pods" : "/v2/apps", service.id());
    }
}

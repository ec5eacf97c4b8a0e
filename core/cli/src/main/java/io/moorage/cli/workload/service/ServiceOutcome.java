package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.FailedException;
import io.moorage.cli.client.Json;
import io.moorage.cli.workload.kind.KindClient;
import io.moorage.cli.workload.kind.KindRun;
import io.moorage.cli.workload.kind.NativeRun;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.workload.format.Units;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows the deployment of a service that is defined in the format {@code moorage: 1}. With {@code containers}, it is a pod. */
final class ServiceOutcome implements NativeRun.Outcome {
    private final Services services;
    private final RunRequest request;
    private final boolean pod;
    private String version = "";

    ServiceOutcome(Services services, RunRequest request) {
        this.services = services;
        this.request = request;
        pod = !request.definition().json().path("containers").isEmpty();
    }

    @Override
    public void accepted(String id) {
        version = pod
                ? services.podVersion(id)
                : services.app(id).map(App::version).orElse("");
    }

    @Override
    public JsonNode await(NativeRun.Submitted submitted) throws InterruptedException {
        var id = submitted.id();
        submitted.neverFits().ifPresent(why -> {
            throw FailedException.refused(
                    "'%s' cannot be placed on any agent.".formatted(id),
                    why,
                    "Request fewer resources and retry, or add a larger agent. To remove the service, run 'moor rm %s'."
                            .formatted(id));
        });
        services.warnOfDnsConflicts(id, request.verb());
        // A check shows sooner than the watch whether an instance works.
        boolean checked = Stream.concat(
                        Stream.of(submitted.complete()),
                        submitted.complete().path("containers").valueStream())
                .anyMatch(task ->
                        task.path("health").isObject() || task.path("ready").isObject());
        var watch = request.requestedWatch().orElse(checked || !submitted.changed() ? Duration.ZERO : request.watch());
        var options = Units.duration(submitted.complete().at("/update/timeout").asText())
                .filter(deadline -> submitted.changed() && !submitted.created())
                .map(request.options()::outlasting)
                .orElse(request.options());
        if (pod) {
            var hooks = new PodHooks(services, request.verb(), watch, Optional.of(version));
            var result =
                    KindRun.await(request.withOptions(options), KindClient.named(services.master(), "pod"), id, hooks);
            printPorts(submitted);
            return result;
        }
        if (request.options().detach()) {
            request.printDetached(id);
            return services.app(id).map(App::json).orElseGet(Json::object);
        }
        try (var follower = new AppFollower(services, id, options.timeout(), request.verb()::say)) {
            if (submitted.changed()) {
                follower.includeExitsSince(version);
                follower.expectRollbackAfter(
                        submitted.complete().at("/update/failures").asInt());
            }
            var app = follower.awaitVersion(version, watch);
            printPorts(submitted);
            app.printOutcome(request.verb(), () -> services.printRoutes(id, request.verb()));
            return app.json();
        }
    }

    private void printPorts(NativeRun.Submitted submitted) {
        if (submitted.complete().findValues("publish").stream()
                .anyMatch(value -> value.isTextual() || value.asBoolean())) {
            services.printPorts(submitted.id(), request.verb());
        }
    }
}

package io.moorage.cli.workload.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.command.Verb;
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.KindRun;
import io.moorage.cli.workload.kind.RunHooks;
import io.moorage.cli.workload.kind.RunRequest;
import java.util.Optional;

/** Runs a definition with {@code kind: service}. It is ordered and followed as an app, and reported as a workload. */
final class ServiceKindRun implements AppSubmission {
    private final Services services;
    private final RunRequest request;
    private final KindRun kindRun;
    private final String id;
    private final Optional<JsonNode> stored;
    private Optional<App> submitted = Optional.empty();

    ServiceKindRun(Services services, RunRequest request) {
        this.services = services;
        this.request = request;
        kindRun = new KindRun(services.master(), request, new Hooks(services, request.verb()));
        id = request.definition().id();
        stored = kindRun.stored();
    }

    @Override
    public RunRequest request() {
        return request;
    }

    @Override
    public JsonNode app() {
        var kept = stored.filter(any -> !request.replace()).orElse(Json.object());
        return request.definition().inStoredSpelling(kept);
    }

    @Override
    public void validate() {
        kindRun.validate();
    }

    @Override
    public JsonNode preview() {
        warnIfTooLarge(Cluster.read(services.master()));
        return kindRun.preview();
    }

    @Override
    public void submit() {
        kindRun.submit();
        warnIfTooLarge(Cluster.read(services.master()));
        submitted = services.app(id);
    }

    @Override
    public int submittedJointly(Cluster cluster) {
        submitted = services.app(id);
        kindRun.printSubmitted(stored.isEmpty());
        warnIfTooLarge(cluster);
        return submitted.map(App::step).orElse(0);
    }

    /** This is no error, because scripts may rely on the command to wait for an agent that is about to join. */
    private void warnIfTooLarge(Cluster cluster) {
        cluster.neverFits(app())
                .ifPresent(
                        reason -> request.verb().warn("'%s' cannot be placed on any agent. %s".formatted(id, reason)));
    }

    @Override
    public void awaitStep() throws InterruptedException {
        if (!request.options().detach()) {
            try (var follower = new AppFollower(services, id, request.options().timeout(), request.verb()::say)) {
                follower.awaitVersion(submitted.map(App::version).orElse(""), request.watch())
                        .onHold()
                        .ifPresent(request.verb()::say);
            }
        }
    }

    @Override
    public JsonNode result() throws InterruptedException {
        return kindRun.await();
    }

    private record Hooks(Services services, Verb verb) implements RunHooks {
        @Override
        public void warn(String id) {
            services.warnOfDnsConflicts(id, verb);
        }

        @Override
        public boolean onHold(String id) {
            return services.app(id).flatMap(App::onHold).isPresent();
        }

        @Override
        public void finish(String id) {
            services.printRoutes(id, verb);
        }
    }
}

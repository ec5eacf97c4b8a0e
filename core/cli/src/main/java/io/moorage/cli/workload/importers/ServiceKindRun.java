package io.moorage.cli.workload.importers;

import com.fasterxml.jackson.databind.JsonNode;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.workload.kind.Cluster;
import io.moorage.cli.workload.kind.KindRun;
import io.moorage.cli.workload.kind.RunRequest;
import java.util.Optional;

/** Runs a definition with {@code kind: service}. It is ordered and followed as an app, and reported as a workload. */
final class ServiceKindRun implements AppSubmission {
    private final MasterClient master;
    private final RunRequest request;
    private final KindRun kindRun;
    private final String id;
    private final Optional<JsonNode> stored;

    ServiceKindRun(MasterClient master, RunRequest request) {
        this.master = master;
        this.request = request;
        kindRun = new KindRun(master, request);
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
        warnIfTooLarge(new Cluster(master));
        return kindRun.preview();
    }

    @Override
    public void submit() {
        kindRun.submit();
        warnIfTooLarge(new Cluster(master));
    }

    @Override
    public int submittedJointly(Cluster cluster) {
        kindRun.submittedOtherwise(stored.isEmpty());
        warnIfTooLarge(cluster);
        return MarathonApp.find(master, id).map(MarathonApp::step).orElse(0);
    }

    /** This is no error, because scripts may rely on the command to wait for an agent that is about to join. */
    private void warnIfTooLarge(Cluster cluster) {
        cluster.neverFits(app())
                .ifPresent(
                        reason -> request.verb().warn("'%s' cannot be placed on any agent. %s".formatted(id, reason)));
    }

    @Override
    public JsonNode await() throws InterruptedException {
        return kindRun.await();
    }

    /** A report says that the service is ready only once its whole deployment has ended. */
    @Override
    public JsonNode result(JsonNode awaited) throws InterruptedException {
        return request.verb().json() ? kindRun.awaitDeployment() : awaited;
    }
}

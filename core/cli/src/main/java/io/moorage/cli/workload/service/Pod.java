package io.moorage.cli.workload.service;

import io.moorage.cli.client.Answer;
import io.moorage.cli.client.Json;
import io.moorage.cli.client.MasterClient;
import io.moorage.cli.command.Verb;
import io.moorage.cli.migration.plan.Origin;
import io.moorage.cli.tasks.client.Sandbox;
import io.moorage.cli.text.Words;
import io.moorage.cli.workload.kind.ChangeOptions;
import io.moorage.cli.workload.kind.KindRun;
import io.moorage.cli.workload.kind.ReportFollower;
import io.moorage.cli.workload.kind.RunRequest;
import io.moorage.cli.workload.kind.Submission;
import io.moorage.cli.workload.kind.Workload;
import io.moorage.cli.workload.kind.WorkloadReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** A pod: a workload in the shared format, with the commands of an app. */
public final class Pod extends WorkloadReport implements Deployable {
    private Pod(WorkloadReport report) {
        super(report.client(), report.json());
    }

    /** Returns a pod for the report of one, or else the report itself. */
    public static Workload orReport(WorkloadReport report) {
        return report.kind().equals("pod") ? new Pod(report) : report;
    }

    @Override
    public Services services() {
        return new Services(client().master());
    }

    /** Adds the warnings, the watch and the public URLs of services to the submission of a pod. */
    public static Submission submission(MasterClient master, RunRequest request) {
        return new KindRun(
                master, request, new PodHooks(new Services(master), request.verb(), request.watch(), Optional.empty()));
    }

    @Override
    public void describe(Verb verb) {
        super.describe(verb);
        BiConsumer<String, String> field = (name, value) -> verb.say("%s: %s".formatted(name, value));
        Origin.of(client().master().get(MasterClient.path("/v2/pods", id())).json())
                .ifPresent(origin -> verb.say("Imported from " + origin.source()));
        ImageNotes.of(client().master(), id()).describe(field);
        services().discovery(id()).ifPresent(found -> {
            PublishedAddresses.print(found, false, field);
            ProxyRoutes.print(client().master(), found, field);
        });
        services().warnOfDnsConflicts(id(), verb);
    }

    @Override
    public void remove(Verb verb, boolean purge, boolean detach) throws InterruptedException {
        var notes = ImageNotes.of(client().master(), id());
        super.remove(verb, purge, detach);
        notes.afterRemoval().forEach(line -> verb.say(line));
    }

    /** Leaves out the containers that wait for an init container, because they have no output files yet. */
    @Override
    public List<Sandbox> sandboxes() {
        var all = super.sandboxes();
        var started = new ArrayList<>(all);
        started.removeAll(sandboxes("TASK_STAGING"));
        started.removeAll(sandboxes("TASK_STARTING"));
        return started.isEmpty() ? all : started;
    }

    /** Prefers running containers to the init containers that have finished. */
    @Override
    public List<Sandbox> sandboxesToBrowse() {
        return running().isEmpty() ? sandboxes() : running();
    }

    @Override
    public Answer restart(boolean force) {
        return client().master().post(path("restart") + "?force=" + force, Optional.empty());
    }

    @Override
    public void change(Verb verb, ChangeOptions options, Supplier<String> request) throws InterruptedException {
        verb.say(request.get());
        if (!options.detach()) {
            ReportFollower.awaitReady(verb, client(), id(), options.timeout(), () -> onHold().isPresent());
            onHold().ifPresent(verb::say);
        }
        verb.answer(client().get(id()).json());
    }

    @Override
    public boolean kill(Verb verb) {
        var status = client().master().get(path("status"));
        check("kill", status);
        var killed = Json.object().arrayNode();
        for (var instance : status.json().path("instances")) {
            var answer = client().master()
                    .delete(path("instances")
                            + MasterClient.path(instance.path("id").asText()));
            // An instance may have exited since the status was read.
            if (!answer.notFound()) {
                check("kill", answer);
                killed.add(answer.json());
            }
        }
        verb.answer(Json.object().set("instances", killed));
        verb.say("Stopping %s of %s; the pod replaces killed instances. To remove it: moor rm %s"
                .formatted(Words.count(killed.size(), "instance"), id(), id()));
        return true;
    }

    private Optional<String> onHold() {
        return services().deployment(id()).flatMap(open -> open.onHold(id()));
    }

    private String path(String subresource) {
        return MasterClient.path("/v2/pods", id()) + "::" + subresource;
    }
}

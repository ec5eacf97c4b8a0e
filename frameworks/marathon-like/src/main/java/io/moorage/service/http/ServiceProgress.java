package io.moorage.service.http;

import io.moorage.api.ExitStatus;
import io.moorage.framework.model.Timestamps;
import io.moorage.service.engine.AppCounts;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.Sleep;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.model.Autoscale;
import io.moorage.workload.Turn;
import io.moorage.workload.kind.ReportText;
import io.moorage.workload.kind.Rollout;
import io.moorage.workload.kind.Workload;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** Reports the state and the rollout of one app or pod. */
final class ServiceProgress {
    private static final Map<String, String> HOLDS = Map.of("paused", "resume", "awaiting-promotion", "promote");

    private final ServiceEngine engine;
    private final App app;
    private final int desired;
    private final AppCounts counts;

    ServiceProgress(ServiceEngine engine, App app) {
        this.engine = engine;
        this.app = app;
        desired = engine.desired(app);
        counts = engine.state().counts().of(app.id());
    }

    /** Adds the phase and, for an app, the summary. */
    void addTo(Workload report) {
        if (app.definition().isPod()) {
            suspension().filter(any -> settled()).ifPresent(any -> report.phase("suspended"));
            return;
        }
        int unready = counts.noLongerReady();
        report.phase(phase())
                .summary("%d of %d running%s%s"
                        .formatted(
                                counts.running(),
                                desired,
                                checked() ? ", %d healthy".formatted(counts.healthy()) : "",
                                unready > 0 ? ", %d not ready".formatted(unready) : ""));
    }

    void addColumns(Workload report) {
        var sizes = app.definition().spec().sizes();
        report.column("SERVICE", app.id().value())
                .column("STATE", phase())
                .column("RUNNING", counts.running() + "/" + desired)
                .column("HEALTH", checked() ? counts.healthy() + "/" + desired : "-")
                .column("CPUS", ReportText.number(sizes.cpus()))
                .column("MEMORY", ReportText.mebibytes(sizes.mem()))
                .column("CHANGED", Timestamps.print(app.version()));
    }

    /** An app is unhealthy while it waits for an unreachable instance. */
    private String phase() {
        return state().equals("waiting") && counts.unreachable() > 0 ? "unhealthy" : state();
    }

    String state() {
        if (asleep()) {
            return "asleep";
        }
        if (desired == 0 && counts.running() + counts.staged() == 0) {
            return finished() ? "finished" : "suspended";
        }
        if (counts.unhealthy() > 0) {
            return counts.troubled() > 0 ? "unhealthy" : "starting";
        }
        if (counts.staged() > 0) {
            return "starting";
        }
        if (counts.running() < desired) {
            return "waiting";
        }
        return deployment().isEmpty() ? "running" : "deploying";
    }

    Rollout rollout(Turn turn) {
        var now = turn.now();
        var rollout = new Rollout(
                Timestamps.print(app.version()),
                Timestamps.print(app.configVersion()),
                stage(),
                notice().orElseGet(this::result));
        // A pod that restarts quickly can look ready whenever it is read.
        if (counts.working() < desired && app.definition().isPod()) {
            rollout.uptime(Duration.ZERO);
        } else {
            engine.state().instances(app.id()).stream()
                    .flatMap(instance -> instance.serving().workingSince().stream())
                    .max(Comparator.naturalOrder())
                    .ifPresent(since -> rollout.uptime(Duration.between(since, now)));
        }
        if (asleep()) {
            rollout.asleep();
        }
        if (engine.comparesErrors(app.id())) {
            rollout.watching("Comparing the errors of both versions before the old instances stop.");
        }
        var history = engine.state().history(app.id());
        history.lastHealthy()
                .ifPresent(healthy -> rollout.workedBefore(
                        healthy.isBefore(app.configVersion())
                                ? new ServiceVersions(engine)
                                        .rollbackTarget(turn, app.id().value())
                                : Optional.empty()));
        ProgressJson.recentFailure(engine, app)
                .ifPresent(outcome -> rollout.failed(
                        Timestamps.print(outcome.version()), outcome.failure().orElseThrow()));
        history.exits().forEach(exit -> rollout.exit(exit(exit), exit.sentence()));
        return rollout.reasons(engine.explain(app, now).sentences(), engine.failingChecks(app));
    }

    /** Returns why the service does not serve its current version until the user acts. */
    Optional<String> notice() {
        return hold().or(this::suspension);
    }

    /** Returns the state and the progress of the service's part of its deployment. */
    Optional<String> deploymentSummary() {
        return deployment()
                .map(open -> step(engine, open, open.step(app.id())))
                .map(step -> step.state().replace('-', ' ') + ", " + step.progress());
    }

    boolean asleep() {
        return new Sleep(engine.state()).of(app).isPresent();
    }

    static Rollout.Step step(ServiceEngine engine, Deployment deployment, Deployment.Step step) {
        var progress = engine.progress(step.appId());
        var available = "%d of %d %s available"
                .formatted(progress.available(), progress.goal(), step.canary() ? "canaries" : "instances");
        return new Rollout.Step(
                step.appId().value(),
                deployment.id(),
                ProgressJson.state(engine, deployment),
                (step.stage() + 1) + "/" + deployment.stages().size(),
                step.stage() > deployment.stage() ? "waiting for earlier steps" : available,
                deployment.version(),
                progress.deadline(),
                deployment.failure());
    }

    private Rollout.Stage stage() {
        if (deployment().flatMap(Deployment::failure).isPresent()) {
            return Rollout.Stage.FAILED;
        }
        if (hold().isPresent()) {
            return Rollout.Stage.ON_HOLD;
        }
        if (settled()) {
            return Rollout.Stage.SETTLED;
        }
        boolean done = deployment()
                .filter(open -> open.step(app.id()).stage() <= open.stage()
                        && !open.step(app.id()).canary())
                .isPresent();
        return done && engine.progress(app.id()).reached() && counts.total() == desired
                ? Rollout.Stage.OWN_STEP_DONE
                : Rollout.Stage.IN_PROGRESS;
    }

    private boolean settled() {
        boolean work = app.definition().isPod()
                ? counts.working() == desired
                : (counts.staged() == 0 && counts.running() == desired && (!checked() || counts.healthy() == desired));
        return work && deployment().isEmpty();
    }

    private Optional<String> hold() {
        return deployment()
                .map(open -> HOLDS.get(ProgressJson.state(engine, open)))
                .map(command -> "%1$s is %2$s. Continue with 'moor %3$s %1$s', or undo with 'moor rollback %1$s'."
                        .formatted(app.id(), deploymentSummary().orElseThrow(), command));
    }

    private Optional<String> suspension() {
        var definition = app.definition();
        if (definition.instances() != 0 || definition.everyAgent()) {
            return Optional.empty();
        }
        var autoscale = definition.autoscale();
        return Optional.of("%1$s is suspended: it is scaled to 0%2$s. Start it with 'moor scale %1$s %3$d'."
                .formatted(
                        app.id(),
                        autoscale.isPresent() ? ", which also pauses autoscaling" : "",
                        Math.max(1, autoscale.map(Autoscale::minInstances).orElse(1))));
    }

    private String result() {
        if (app.definition().isPod()) {
            return "";
        }
        if (asleep()) {
            return "%s is asleep; a request wakes it.".formatted(app.id());
        }
        if (desired == 0 && finished()) {
            return "%1$s has finished with exit code 0; 'moor restart %1$s' runs it again.".formatted(app.id());
        }
        return "%s is running: %d of %s%s."
                .formatted(
                        app.id(),
                        counts.running(),
                        ReportText.count(desired, "instance"),
                        checked() ? ", healthy" : "");
    }

    private Rollout.Exit exit(Exit exit) {
        var result = exit.exit()
                .map(status -> switch (status) {
                    case ExitStatus.Exited exited -> "exit code " + exited.code();
                    case ExitStatus.Signalled signalled -> "signal " + signalled.signal();
                    case ExitStatus.OutOfMemory oom -> "out of memory";
                    case ExitStatus.Unknown unknown -> exit.state().name();
                })
                .orElse(exit.state().name());
        return new Rollout.Exit(
                exit.taskId(),
                Timestamps.print(exit.version()),
                exit.agentId(),
                exit.host(),
                exit.at(),
                exit.failedHealthCheck() ? "failed health check" : exit.disrupted() ? "stopped" : result,
                exit.message(),
                !exit.disrupted() && !(finished() && result.equals("exit code 0")),
                exit.failedHealthCheck());
    }

    /** Returns whether instances have exited with code 0 and are not replaced. */
    private boolean finished() {
        return !app.definition().everyAgent()
                && !asleep()
                && desired < app.definition().instances();
    }

    private boolean checked() {
        return !app.definition().healthChecks().isEmpty();
    }

    private Optional<Deployment> deployment() {
        return engine.state().deploymentOf(app.id());
    }
}

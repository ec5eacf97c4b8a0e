package io.moorage.service.http;

import io.moorage.api.TaskId;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.model.AppId;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Action.Result;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.RejectedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The actions of services and pods. */
record ServiceActions(ServiceEngine engine) {
    List<Action> all() {
        return List.of(
                Action.restart((change, arguments) -> restart(change))
                        .describedAs("Replace all instances, following the rules for updates."),
                Action.kill((change, arguments) -> kill(change))
                        .describedAs("Stop all instances at once. They are replaced."),
                Action.pause((change, arguments) -> {
                            ServiceKind.require(engine.deployments().pause(change.turn(), deploymentId(change)));
                            return done("Paused", change);
                        })
                        .describedAs("Stop the deployment from replacing instances.")
                        .unavailableWhen((turn, id) -> unless(id, open -> !open.paused(), "it is already paused")),
                Action.resume((change, arguments) -> {
                            ServiceKind.require(engine.deployments().resume(change.turn(), deploymentId(change)));
                            return done("Resumed", change);
                        })
                        .describedAs("Continue a paused or failed deployment.")
                        .unavailableWhen((turn, id) ->
                                unless(id, Deployment::halted, "its deployment is neither paused nor failed")),
                Action.of(
                        "retry",
                        "Launch at once, without waiting for the delay after a failure.",
                        (change, arguments) -> {
                            engine.commands().resetDelay(new AppId(change.id()));
                            return Result.done("Ended the launch delay of %s.".formatted(change.id()));
                        }),
                Action.of("promote", "Accept the canaries and replace the other instances.", (change, arguments) -> {
                            ServiceKind.require(
                                    engine.deployments().promote(change.turn(), deploymentId(change), change.force()));
                            return done("Promoted", change);
                        })
                        .unavailableWhen((turn, id) -> unless(
                                id,
                                open -> open.current().stream().anyMatch(Deployment.Step::canary),
                                "its deployment has no canaries")));
    }

    void replace(Change change, AppId id, TaskId task) {
        var instance = engine.state().instances(id).stream()
                .filter(one -> one.taskIds().contains(task))
                .findFirst()
                .orElseThrow(
                        () -> new RejectedException(404, "'%s' has no active task '%s'.".formatted(id, task.value())));
        engine.commands().kill(change.turn(), List.of(instance));
    }

    private Result restart(Change change) {
        ServiceKind.require(engine.commands().restart(change.turn(), new AppId(change.id()), change.force()));
        return Result.done("Restarting %s.".formatted(change.id()));
    }

    private Result kill(Change change) {
        engine.commands().kill(change.turn(), engine.state().instances(new AppId(change.id())));
        return Result.done(
                "Stopping the instances of %1$s; they are replaced. To remove it: moor rm %1$s".formatted(change.id()));
    }

    private Optional<String> unless(String id, Predicate<Deployment> suits, String reason) {
        return engine.state()
                .deploymentOf(new AppId(id))
                .map(open -> Optional.of(reason).filter(any -> !suits.test(open)))
                .orElse(Optional.of("it has no deployment in progress"));
    }

    private String deploymentId(Change change) {
        return engine.state().deploymentOf(new AppId(change.id())).orElseThrow().id();
    }

    private static Result done(String verb, Change change) {
        return Result.done("%s the deployment of %s.".formatted(verb, change.id()));
    }
}

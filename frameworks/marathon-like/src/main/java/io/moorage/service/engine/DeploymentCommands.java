package io.moorage.service.engine;

import io.moorage.framework.model.Refusal.Kind;
import io.moorage.framework.model.Result;
import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Deployment.Action;
import io.moorage.service.engine.stored.Deployment.Step;
import io.moorage.workload.Turn;
import java.util.Optional;
import java.util.function.Function;

/** The commands that control open deployments and roll apps back. */
public final class DeploymentCommands {
    private final ServiceState state;
    private final DeploymentRunner runner;
    private final VersionHistory history;

    DeploymentCommands(ServiceState state, DeploymentRunner runner) {
        this.state = state;
        this.runner = runner;
        history = new VersionHistory(state);
    }

    /** Deletes the record of a deployment. Its apps continue towards their newest definitions. */
    public Result<Deployment> cancel(Turn turn, String id) {
        return with(turn, id, deployment -> {
            state.cancel(deployment);
            return new Result.Ok<>(deployment);
        });
    }

    public Result<Deployment> pause(Turn turn, String id) {
        return with(turn, id, deployment -> store(deployment.with(true, deployment.failure())));
    }

    /** Continues a paused or failed deployment with a new progress deadline. */
    public Result<Deployment> resume(Turn turn, String id) {
        return with(turn, id, deployment -> new Result.Ok<>(runner.resume(deployment)));
    }

    public Result<Deployment> promote(Turn turn, String id, boolean force) {
        return with(turn, id, deployment -> {
            var canaries = deployment.current().stream().filter(Step::canary).toList();
            if (canaries.isEmpty()) {
                return Result.refused(Kind.CONFLICT, "Deployment '%s' has no canaries to promote.", id);
            }
            for (var step : canaries) {
                var progress = runner.progress(step.appId());
                if (!force && !progress.reached()) {
                    return Result.refused(
                            Kind.CONFLICT,
                            "Only %d of %d canaries of '%s' are available.",
                            progress.available(),
                            progress.goal(),
                            step.appId());
                }
            }
            return new Result.Ok<>(runner.resume(deployment.promoted(canaries)));
        });
    }

    /** Returns the apps and groups of a deployment to their state before it. */
    public Result<Change> revert(Turn turn, String id) {
        return with(turn, id, deployment -> {
            var changes = new JointChange(state, turn).asRollback();
            runner.restoreGroups(deployment, changes);
            for (var step : deployment.steps()) {
                var before = runner.before(deployment, step).filter(new TenantView(state, turn)::owns);
                if (step.action() == Action.StartApplication) {
                    changes.remove(step.appId());
                } else if (before.isEmpty()) {
                    return Result.refused(
                            Kind.INVALID,
                            "The previous version of '%s' is no longer available. Submit its definition again.",
                            step.appId());
                } else {
                    changes.wantAgain(
                            before.get(), runner.keepingScale(before.get().definition()));
                }
            }
            return runner.replace(deployment, changes);
        });
    }

    /** Returns the version that {@link #rollBack} chooses by default. */
    public Optional<App> rollbackTarget(Turn turn, App app) {
        return history.rollbackTarget(app).filter(new TenantView(state, turn)::owns);
    }

    /** Restores the configuration of an earlier version, overriding any open deployment. The instance count stays. */
    public Result<Change> rollBack(Turn turn, App app, App target) {
        var owner = app.definition().owner();
        if (owner.isPresent()
                && target.definition().withSourceOf(app.definition()).owner().isEmpty()) {
            return Result.refused(
                    Kind.CONFLICT,
                    "Cannot roll back '%s': that version is in the older syntax, which cannot belong to %s '%s'. Choose a later version.",
                    app.id(),
                    owner.get().kind(),
                    owner.get().id());
        }
        var changes = new JointChange(state, turn).asRollback();
        changes.wantAgain(
                target, target.definition().withInstances(app.definition().instances()));
        for (var open : state.deploymentsOf(app.id())) {
            // Later steps were waiting for the version that is being undone.
            int stage = Math.max(open.stage(), open.step(app.id()).stage());
            for (var step : open.steps()) {
                if (step.stage() > stage && step.action() == Action.StartApplication) {
                    changes.remove(step.appId());
                } else if (step.stage() > stage) {
                    history.before(step)
                            .map(App::definition)
                            .map(runner::keepingScale)
                            .ifPresent(changes::want);
                }
            }
        }
        return changes.apply(true);
    }

    private Result<Deployment> store(Deployment deployment) {
        state.put(deployment);
        return new Result.Ok<>(deployment);
    }

    private <T> Result<T> with(Turn turn, String id, Function<Deployment, Result<T>> command) {
        return new TenantView(state, turn)
                .deployment(id)
                .map(command)
                .orElseGet(() -> Result.refused(Kind.NOT_FOUND, "DeploymentPlan %.60s does not exist", id));
    }
}

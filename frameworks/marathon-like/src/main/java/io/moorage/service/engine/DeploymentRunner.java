package io.moorage.service.engine;

import io.moorage.framework.model.Result;
import io.moorage.service.engine.Commands.Change;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.AppHistory;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Deployment.Action;
import io.moorage.service.engine.stored.Deployment.Step;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.StateCodec;
import io.moorage.service.model.AppDefinition;
import io.moorage.service.model.AppId;
import io.moorage.service.model.GroupPath;
import io.moorage.service.model.Rollout;
import io.moorage.workload.Turn;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.notify.Observation;
import io.moorage.workload.notify.Observation.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Moves deployments through their stages and fails those that stall, crash or make traffic worse. Progress is not stored, so a deadline
 * starts again after a failover and an outage of the masters causes no rollback.
 */
final class DeploymentRunner {
    private static final Duration DEPENDENCY_POLL = Duration.ofSeconds(1);

    private final ServiceState state;
    private final VersionHistory history;
    private final Map<AppId, Tracked> tracked = new HashMap<>();
    private final Map<AppId, TrafficGuard> guards = new HashMap<>();
    private final Alarms<AppId> deadlines = new Alarms<>();

    /**
     * The progress of an app, and the decoded version that serves while its step is on hold.
     *
     * @param earlierExits the exits from before the deployment started or was resumed
     */
    private record Tracked(String deploymentId, Optional<App> serving, Progress progress, List<Exit> earlierExits) {}

    DeploymentRunner(ServiceState state) {
        this.state = state;
        history = new VersionHistory(state);
    }

    Progress progress(AppId id) {
        return Optional.ofNullable(tracked.get(id)).map(Tracked::progress).orElse(Progress.NONE);
    }

    /** Returns the version that keeps serving while the app's deployment is on hold. */
    Optional<App> serving(AppId id) {
        return Optional.ofNullable(tracked.get(id)).flatMap(Tracked::serving);
    }

    /** Returns the comparison of errors that is part of the app's update. */
    Optional<TrafficGuard> guard(AppId id) {
        return Optional.ofNullable(guards.get(id));
    }

    /** Returns an app of the same stage that must be running before this one may start. */
    Optional<AppId> awaited(AppId id) {
        return state.app(id)
                .flatMap(new StartedDependencies(state, other -> progress(other).complete())::awaited);
    }

    /** Plans an app as far as its deployment allows, and records its progress. */
    Plan plan(AppId id, Optional<AppPlanner> planner, boolean recovered, Instant now) {
        var deployment = state.deploymentOf(id).orElse(null);
        var asleep = state.app(id)
                .flatMap(new Sleep(state)::of)
                .map(sleep -> Plan.asleep(state.instances(id), sleep.proven()));
        var preparing = state.preparations().claim(id, now);
        if (planner.isEmpty()) {
            state.preparations().remove(id);
        }
        if (deployment == null) {
            tracked.remove(id);
            guards.remove(id);
            deadlines.set(id, Optional.empty());
            return asleep.or(() -> planner.map(AppPlanner::rolling)).orElseGet(() -> Plan.removal(state.instances(id)));
        }
        var step = state.stepOf(id).orElseThrow();
        var known = Optional.ofNullable(tracked.get(id))
                .filter(earlier -> earlier.deploymentId.equals(deployment.id()))
                .orElseGet(() -> new Tracked(
                        deployment.id(),
                        findServing(step),
                        Progress.NONE,
                        state.history(id).exits()));
        var serving = known.serving.map(new FinishedInstances(state)::remaining);
        boolean held = awaited(id).isPresent();
        reviewGuard(deployment, step, known.serving, now);
        guard(id).ifPresent(any -> planner.ifPresent(app -> app.reviewedAt(now.plus(TrafficGuard.REVIEW))));
        if (keepsOld(id)) {
            planner.ifPresent(AppPlanner::keepingOld);
        }
        var plan = asleep.or(() -> planner.map(app -> held
                        ? app.reviewedAt(now.plus(DEPENDENCY_POLL)).waiting(serving)
                        : plan(app, deployment, step, serving)))
                .map(own -> step.canary()
                                && state.app(id)
                                        .filter(new Sleep(state)::hasProvenCanaries)
                                        .isPresent()
                        ? own.atGoal()
                        : own)
                .orElseGet(() -> Plan.removal(state.instances(id)));
        boolean waits = held || keepsOld(id) || step.stage() != deployment.stage() || deployment.halted();
        int seconds = recovered && !waits && hasDeadline(step) ? rollout(id).progressDeadlineSeconds() : 0;
        var progress = known.progress.extended(preparing).after(plan, seconds, now);
        tracked.put(
                id,
                new Tracked(
                        deployment.id(),
                        known.serving,
                        progress,
                        deployment.halted() ? state.history(id).exits() : known.earlierExits));
        boolean crashes = recovered
                && !deployment.halted()
                && !deployment.rollback()
                && step.action() == Action.RestartApplication
                && state.app(id).filter(this::hasTooManyFailures).isPresent();
        deadlines.set(
                id,
                crashes || guard(id).flatMap(TrafficGuard::failure).isPresent()
                        ? Optional.of(now)
                        : progress.deadline().map(at -> state.preparations().postponed(id, at, now)));
        return plan;
    }

    private void reviewGuard(Deployment deployment, Step step, Optional<App> previous, Instant now) {
        var id = step.appId();
        var guard = state.app(id)
                .filter(app -> TrafficGuard.applies(app, deployment, step))
                .flatMap(app -> guard(id)
                        .filter(running -> running.isFor(app))
                        .or(() -> previous.flatMap(earlier -> TrafficGuard.start(state, app, earlier, now))));
        guard.ifPresentOrElse(running -> guards.put(id, running), () -> guards.remove(id));
        guard.ifPresent(running -> running.review(deployment, step, now));
    }

    boolean keepsOld(AppId id) {
        return guard(id).filter(TrafficGuard::keepsOld).isPresent();
    }

    /** An operator must learn that its service does not grow, or it would wait for ever. */
    private boolean hasDeadline(Step step) {
        return !onlyScales(step)
                || state.app(step.appId())
                        .flatMap(app -> app.definition().owner())
                        .isPresent();
    }

    /** Such a step waits for quota or room. It is never undone, which would only stop the instances that fitted. */
    private boolean onlyScales(Step step) {
        return step.action() == Action.ScaleApplication
                && state.app(step.appId()).stream()
                        .allMatch(app -> state.instances(app.id()).stream()
                                .allMatch(instance -> instance.stopping() || app.matches(instance)));
    }

    private Plan plan(AppPlanner app, Deployment deployment, Step step, Optional<App> serving) {
        if (step.action() != Action.RestartApplication
                && state.app(step.appId())
                        .filter(one -> !one.definition().behavior().alwaysAwaitsHealth())
                        .isPresent()) {
            app.completeWhenWorking();
        }
        if (step.stage() > deployment.stage()) {
            return app.waiting(serving);
        }
        if (step.stage() == deployment.stage() && deployment.halted() && step.action() == Action.RestartApplication) {
            return app.halted(serving, step.canary());
        }
        return step.canary() ? app.canary(serving) : app.rolling();
    }

    private boolean hasTooManyFailures(App app) {
        var known = tracked.get(app.id());
        return app.rollout().failuresMax() > 0
                && known != null
                && state.history(app.id()).exits().stream()
                                .filter(exit -> exit.isFailure()
                                        && !exit.version().isBefore(app.configVersion())
                                        && !known.earlierExits.contains(exit))
                                .count()
                        >= app.rollout().failuresMax();
    }

    /** Returns the version before the step, or the last healthy one if that still has instances. */
    private Optional<App> findServing(Step step) {
        if (step.action() == Action.StartApplication) {
            return Optional.empty();
        }
        var before = history.before(step);
        return history.lastHealthy(step.appId())
                .filter(healthy -> !before.map(App::configVersion).equals(Optional.of(healthy.configVersion()))
                        && state.instances(step.appId()).stream().anyMatch(healthy::matches))
                .or(() -> before);
    }

    /** Advances the deployments of the apps that were just planned. Only an app at its goal can advance one. */
    void advance(List<AppId> planned) {
        var arrived = new ArrayList<>(planned);
        arrived.removeIf(id -> !progress(id).reached() && !progress(id).complete());
        state.locking(arrived).forEach(this::advance);
    }

    /** Promotes canaries, starts the next stage or completes the deployment, if that is due. */
    private void advance(Deployment deployment) {
        if (deployment.paused()) {
            return;
        }
        var current = deployment.current();
        var proven = current.stream()
                .filter(step -> step.canary()
                        && rollout(step.appId()).autoPromote()
                        && !keepsOld(step.appId())
                        && progress(step.appId()).reached())
                .toList();
        if (!proven.isEmpty() && !deployment.halted()) {
            state.put(deployment.promoted(proven));
        } else if (current.stream().allMatch(step -> progress(step.appId()).complete())) {
            finishStage(deployment.halted() ? resume(deployment) : deployment);
        }
    }

    private void finishStage(Deployment deployment) {
        state.listeners().forEach(listener -> listener.stepFinished(deployment, true));
        var next = deployment.inNextStage();
        if (next.current().isEmpty()) {
            state.listeners().forEach(listener -> listener.deploymentFinished(deployment, true));
            state.remove(deployment);
        } else {
            state.put(next);
            resetDelays(next);
            state.listeners().forEach(listener -> listener.stepStarted(next));
        }
    }

    Deployment resume(Deployment deployment) {
        var resumed = deployment.with(false, Optional.empty());
        if (deployment.failure().isPresent()) {
            state.start(resumed);
        } else {
            state.put(resumed);
        }
        resetDelays(resumed);
        return resumed;
    }

    private void resetDelays(Deployment deployment) {
        deployment.current().stream()
                .map(Step::appId)
                .filter(id -> state.history(id).delay().isPresent())
                .forEach(id -> state.put(id, state.history(id).with(Optional.empty())));
    }

    Optional<Instant> nextDeadline() {
        return deadlines.first();
    }

    /** Fails at most one overdue deployment, because its rollback may fill the batch. */
    void expire(Turn turn, Function<App, String> cause) {
        deadlines.due(turn.now()).flatMap(state::app).ifPresent(app -> {
            var deployment = state.deploymentOf(app.id()).orElseThrow();
            var errors = guard(app.id()).flatMap(TrafficGuard::failure);
            var failure = errors.or(() -> Optional.of(
                    hasTooManyFailures(app)
                            ? "The new version of '%s' failed %d times. %.1000s"
                                    .formatted(app.id(), app.rollout().failuresMax(), cause.apply(app))
                            : "'%s' made no progress for %d s. %.1000s"
                                    .formatted(app.id(), app.rollout().progressDeadlineSeconds(), cause.apply(app))));
            var failed = deployment.with(false, failure);
            var failedTask = state.history(app.id()).exits().stream()
                    .filter(exit -> errors.isEmpty() && !exit.version().isBefore(app.configVersion()))
                    .map(Exit::taskId)
                    .findFirst();
            state.notifier()
                    .finished(turn, app.id().value(), new Observation(Condition.FAILED, failure.get(), failedTask));
            state.notifyFailed(deployment);
            state.put(failed);
            state.put(app.id(), state.history(app.id()).with(new AppHistory.Outcome(app.version(), failure, false)));
            if (app.rollout().autoRollback()
                    && !deployment.rollback()
                    && !onlyScales(deployment.step(app.id()))
                    && history.lastHealthy(app.id()).isPresent()) {
                rollBack(turn, failed);
            }
        });
    }

    /** New apps that have started are kept, because they may hold data. */
    private void rollBack(Turn turn, Deployment failed) {
        var changes = new JointChange(state, turn).asRollback();
        restoreGroups(failed, changes);
        var targets = new LinkedHashMap<App, App>();
        for (var step : failed.steps()) {
            if (step.action() != Action.StartApplication) {
                before(failed, step)
                        .ifPresent(before -> restored(failed, step, before).ifPresent(target -> {
                            state.app(step.appId()).ifPresent(current -> targets.put(current, target));
                            changes.wantAgain(
                                    target,
                                    keepingScale(target.definition()
                                            .withInstances(before.definition().instances())));
                        }));
            } else if (step.stage() > failed.stage()) {
                changes.remove(step.appId());
            }
        }
        if (replace(failed, changes) instanceof Result.Refused<Change>(var refusal)) {
            state.put(
                    failed.with(false, failed.failure().map(text -> text + " Cannot roll back: " + refusal.message())));
        } else {
            targets.forEach(history::rolledBack);
        }
    }

    /** An app that has begun its update stays as it is if no earlier version has worked. */
    private Optional<App> restored(Deployment failed, Step step, App before) {
        return step.action() != Action.RestartApplication
                ? Optional.of(before)
                : history.lastHealthy(step.appId())
                        .or(() -> Optional.of(before).filter(any -> step.stage() > failed.stage()));
    }

    /** Gives a definition that is being restored the count that the autoscaler chose in the meantime. */
    AppDefinition keepingScale(AppDefinition restored) {
        return state.app(restored.id())
                .filter(app -> app.scaledOnHold() && restored.autoscale().isPresent())
                .map(app -> restored.withInstances(app.definition().instances()))
                .orElse(restored);
    }

    Optional<App> before(Deployment deployment, Step step) {
        return history.before(step)
                .or(() -> state.changes().at(deployment.version()).stream()
                        .filter(entry -> entry.path().equals(step.appId().value()))
                        .findFirst()
                        .flatMap(entry -> state.changes().before(entry, StateCodec::readApp)));
    }

    void restoreGroups(Deployment deployment, JointChange changes) {
        for (var entry : state.changes().at(deployment.version())) {
            if (entry.ofGroup()) {
                var path = GroupPath.ROOT.resolve(entry.path()).orElseThrow();
                state.changes()
                        .before(entry, StateCodec::readGroup)
                        .ifPresentOrElse(
                                group -> changes.wantGroup(path, group.dependencies(), group.enforceRole()),
                                () -> changes.removeGroup(path));
            }
        }
    }

    /** Applies the changes and cancels the deployment, even if they turn out to be empty. */
    Result<Change> replace(Deployment deployment, JointChange changes) {
        var result = changes.apply(true);
        if (result instanceof Result.Ok<Change>) {
            state.deployment(deployment.id()).ifPresent(state::cancel);
        }
        return result;
    }

    private Rollout rollout(AppId id) {
        return state.app(id).map(App::rollout).orElse(Rollout.NONE);
    }
}

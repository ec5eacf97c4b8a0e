package io.moorage.service.engine;

import io.moorage.api.ContainerStatus;
import io.moorage.api.StatusSource;
import io.moorage.api.TaskState;
import io.moorage.api.TaskStatus;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.engine.stored.LaunchDelay;
import io.moorage.workload.Turn;
import io.moorage.workload.spec.NetworkSpec;
import io.moorage.workload.task.InstanceListener;
import io.moorage.workload.task.TaskEnd;
import java.util.List;
import java.util.Optional;

/** What facts about instances mean for their apps. */
final class InstanceFacts implements InstanceListener<Instance> {
    private final ServiceState state;
    private final AppDemand demands;

    InstanceFacts(ServiceState state, AppDemand demands) {
        this.demands = demands;
        this.state = state;
    }

    @Override
    public void reached(Turn turn, Instance instance, TaskStatus status) {
        if (instance.state(status.taskId()).terminal()) {
            return;
        }
        notePreparation(turn, instance, status);
        var reached = instance.isPod()
                ? instance.withContainer(status)
                : instance.reached(condition(status.state()), status.timestamp(), status.healthy());
        reached = reached.withServing(reached.serving().checked(status.check()));
        if (!new ImagePins(state).accept(instance, status)
                || status.container()
                        .filter(container -> !container.staleFiles().isEmpty())
                        .isPresent()) {
            reached = reached.withDetails(reached.details().asStale());
        }
        var start = status.container().flatMap(ContainerStatus::start);
        if (start.isPresent()) {
            reached = reached.withDetails(
                    reached.details().withKeptDirectories(start.get().keptDirectories()));
        }
        if (reached.works() && !instance.works()) {
            reached = new WarmUp(state).passed(reached, turn.now());
        }
        // A new verdict without results, as from reconciliation, outdates the stored results.
        if (!instance.isPod()
                && (!status.healthResults().isEmpty() || !reached.healthy().equals(instance.healthy()))) {
            reached = reached.withDetails(reached.details().withHealth(status.healthResults()));
        }
        // A pod keeps the results of its latest failing container, for the explanation.
        if (instance.isPod()
                && (status.healthy().equals(Optional.of(false))
                        || reached.healthy().orElse(false))) {
            reached = reached.withDetails(
                    reached.details().withHealth(reached.healthy().orElse(false) ? List.of() : status.healthResults()));
        }
        if (reached.healthy().orElse(true) && reached.details().failed()) {
            reached = reached.withDetails(reached.details().withFailedAt(Optional.empty()));
        } else if (!status.healthy().orElse(true)
                && new HealthFailures(state).exceeded(instance, status)
                && !new LaunchedPod(state, instance).restartsAlone(status.taskId())) {
            reached = reached.withDetails(reached.details().withFailedAt(Optional.of(turn.now())));
        }
        int tolerated = new HealthFailures(state).tolerated(instance, reached, status);
        if (tolerated != reached.details().toleratedFailures()) {
            reached = reached.withDetails(reached.details().withToleratedFailures(tolerated));
        }
        if (status.check().isPresent()
                && state.app(instance.appId())
                        .flatMap(app -> app.definition().options().check())
                        .isPresent()) {
            reached = reached.withDetails(
                    reached.details().withCheck(status.check().get()));
        }
        boolean ownAddress = state.app(instance.appId())
                .filter(app -> app.definition().networking().mode() == NetworkSpec.Mode.NAMED)
                .isPresent();
        state.put(status.container()
                .map(ContainerStatus::ip)
                .filter(ip -> ownAddress && !ip.isEmpty())
                .filter(ip -> !instance.isPod() || !new LaunchedPod(state, instance).isInit(status.taskId()))
                .map(reached::withIp)
                .orElse(reached));
    }

    private void notePreparation(Turn turn, Instance instance, TaskStatus status) {
        if (state.preparations().reported(instance.appId(), status, turn.now())) {
            state.touch(instance.appId());
        }
    }

    private static Instance.Condition condition(TaskState reached) {
        return reached == TaskState.TASK_RUNNING
                ? Instance.Condition.RUNNING
                : reached == TaskState.TASK_STARTING ? Instance.Condition.STARTING : Instance.Condition.STAGING;
    }

    @Override
    public void unreachable(Turn turn, Instance instance) {
        state.put(instance.asUnreachable(turn.now()));
    }

    @Override
    public boolean stopping(Instance instance) {
        return instance.serving().killed();
    }

    @Override
    public void settled(Instance instance) {
        state.touch(instance.appId());
    }

    @Override
    public void ended(Turn turn, Instance instance, TaskStatus status) {
        if (instance.state(status.taskId()).terminal()) {
            return;
        }
        if (instance.details().live().count() <= 1) {
            gone(turn, instance, status);
        } else if (status.state() == TaskState.TASK_FINISHED
                && new LaunchedPod(state, instance).continuesWithout(status.taskId())) {
            reached(turn, instance, status);
        } else if (new LaunchedPod(state, instance).followsMain(status)
                || new LaunchedPod(state, instance).followsInit(status)) {
            state.put(instance.withContainer(status));
        } else {
            // The instance keeps its place until its other containers have terminated.
            state.put(instance.withContainer(status)
                    .withServing(instance.serving().stopped(Optional.empty())));
            recordExit(turn, instance, status);
            if (!stopping(instance)) {
                turn.kill(instance);
            }
        }
    }

    @Override
    public void gone(Turn turn, Instance instance, TaskStatus status) {
        state.remove(instance);
        notePreparation(turn, instance, status);
        demands.terminated(turn, instance, status);
        recordExit(turn, instance, status);
    }

    @Override
    public void displaced(Turn turn, Instance instance, TaskStatus status) {
        gone(turn, instance, status);
    }

    private void recordExit(Turn turn, Instance instance, TaskStatus status) {
        var app = state.app(instance.appId());
        if (instance.stopping() || app.isEmpty()) {
            return;
        }
        var end = TaskEnd.of(status);
        if (end.cause() == TaskEnd.Cause.DRAIN && app.get().definition().everyAgent()) {
            return; // Every drain stops such an instance, and a few drains must not look like a crash loop.
        }
        if (status.source() == StatusSource.MASTER && end.cause() == TaskEnd.Cause.STALE_OFFER) {
            return; // The offer was taken back before the launch, which is simply repeated.
        }
        // Such an end neither delays the replacement nor counts against an update.
        boolean blameless = end.blameless();
        var finished = new FinishedInstances(state).after(instance, status);
        var history = finished.orElseGet(() -> state.history(instance.appId()))
                .with(new Exit(
                        status.taskId(),
                        instance.version(),
                        instance.agentId(),
                        instance.place().host(),
                        blameless ? TaskState.TASK_KILLED : status.state(),
                        status.exit(),
                        killedAsUnhealthy(app.get(), instance, status)
                                ? Exit.healthCheckMessage(
                                        Diagnosis.healthFailure(instance).orElse(""))
                                : status.message(),
                        status.timestamp(),
                        end.disrupted()));
        // A deployment that is on hold launches the previous version, which must back off too.
        if (delays(end)
                && !blameless
                && finished.isEmpty()
                && (app.get().matches(instance)
                        || instance.stagedAt().isAfter(app.get().version()))) {
            history = history.with(Optional.of(LaunchDelay.afterFailure(
                    history.delay(), app.get().definition().backoff(), app.get().configVersion(), turn.now())));
        }
        state.put(instance.appId(), history);
        new VersionHistory(state).exited(instance, history.exits().getFirst());
    }

    /** The agent gives no reason for such a kill, as in Mesos. Drains and preemptions have one. */
    private static boolean killedAsUnhealthy(App app, Instance instance, TaskStatus status) {
        var checks = app.definition().healthChecks();
        boolean neverKills = app.matches(instance)
                && !checks.isEmpty()
                && checks.stream().allMatch(check -> check.maxConsecutiveFailures() == 0);
        return TaskEnd.of(status).result() == TaskEnd.Result.KILLED
                && status.reason().isEmpty()
                && !neverKills
                && !(status.healthy().orElse(true) && instance.healthy().orElse(true));
    }

    /** Whether the app is to blame, or may be. An offer that had just been rescinded is nobody's failure. */
    private static boolean delays(TaskEnd end) {
        return switch (end.result()) {
            case SUCCEEDED, FAILED, INVALID, GONE, MISSING -> end.cause() != TaskEnd.Cause.PREEMPTION;
            case DROPPED -> !end.blameless();
            case KILLED, UNKNOWN -> false;
        };
    }
}

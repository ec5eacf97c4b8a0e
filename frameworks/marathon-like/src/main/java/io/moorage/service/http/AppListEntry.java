package io.moorage.service.http;

import io.moorage.api.TaskState;
import io.moorage.service.engine.AppCounts;
import io.moorage.service.engine.FinishedInstances;
import io.moorage.service.engine.ServiceEngine;
import io.moorage.service.engine.Sleep;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Deployment;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.engine.stored.LaunchDelay;
import io.moorage.service.format.ServiceWriter;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.ListEntry.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the list row of an app or pod. */
record AppListEntry(ServiceEngine engine, App app, Instant now) {
    private static final int CRASH_LOOP_EXITS = 3;
    private static final Duration EXIT_WINDOW = Duration.ofMinutes(5);
    private static final Duration RECOVERED_AFTER = Duration.ofMinutes(1);

    /** Only repeated failures lead to such a delay, and it may spread them over more than the window. */
    private static final Duration LONG_DELAY = Duration.ofSeconds(30);

    private static final Set<TaskState> AGENT_LOSSES = Set.of(
            TaskState.TASK_UNREACHABLE,
            TaskState.TASK_LOST,
            TaskState.TASK_GONE,
            TaskState.TASK_GONE_BY_OPERATOR,
            TaskState.TASK_UNKNOWN);

    ListEntry build() {
        int ready = counts().working();
        int unhealthy = counts().troubled();
        var entry = new ListEntry(app.id().value(), app.definition().roles().role(), ready, desired())
                .task(app.definition().spec())
                .column("running", counts().running())
                .column("unhealthy", unhealthy)
                .column("deployment", deployment().map(Deployment::id).orElse(""));
        addEvents(entry);
        addObstacles(entry);
        if (ready < desired()
                || unhealthy > 0
                || !engine.state().history(app.id()).exits().isEmpty()) {
            entry.since(troubledSince(unhealthy));
        }
        var problem = withProblem(entry, ready, unhealthy);
        return problem.isPresent() ? problem.get() : withProgress(entry, ready);
    }

    /** Returns whether all instances work, and not just for a moment of a crash loop. */
    boolean hasRecovered() {
        int ready = (int) engine.state().instances(app.id()).stream()
                .filter(Instance::works)
                .count();
        return ready >= desired() && crash(ready).isEmpty();
    }

    /** Returns when the app last worked as it should, or else when it got a configuration that never has. */
    private Instant troubledSince(int unhealthy) {
        var history = engine.state().history(app.id());
        if (history.lastHealthy()
                .filter(version -> !version.isBefore(app.configVersion()))
                .isEmpty()) {
            return app.configVersion();
        }
        var firstExit = now;
        for (var exit : history.exits()) {
            if (exit.at().plus(EXIT_WINDOW).isAfter(firstExit) && exit.at().isAfter(app.configVersion())) {
                firstExit = exit.at();
            }
        }
        var failing = unhealthy > 0 || counts().unreachable() > 0 ? instances() : Stream.<Instance>empty();
        return Stream.concat(
                        failing.flatMap(AppListEntry::lastWorked),
                        Stream.of(firstExit).filter(now::isAfter))
                .min(Comparator.naturalOrder())
                .orElseGet(() -> history.exits().stream()
                        .findFirst()
                        .map(Exit::at)
                        .filter(app.version()::isBefore)
                        .orElse(app.version()));
    }

    /** Is empty for an instance without a fault. */
    private static Stream<Instant> lastWorked(Instance instance) {
        if (!instance.failsChecks()) {
            return instance.unreachableSince().stream();
        }
        return instance.details().healthResults().stream()
                .filter(result -> !result.alive())
                .flatMap(result -> result.lastSuccess().stream())
                .findFirst()
                .or(instance::startedAt)
                .stream();
    }

    private void addEvents(ListEntry entry) {
        boolean first = engine.state().versions(app.id()).indexOf(app.configVersion()) == 0;
        var rollback = AutomaticRollback.current(engine, app);
        if (rollback.isEmpty()) {
            entry.event(app.configVersion(), false, first ? "was created" : "was updated or restarted");
        } else {
            entry.event(rollback.get().at(), true, "was rolled back automatically");
            // An owner, such as an application, reports the failure as its own.
            if (app.definition().owner().isEmpty()) {
                entry.failedChange(rollback.get().at(), rollback.get().sentence());
            }
        }
        if (app.lastScalingAt().isAfter(app.configVersion())) {
            entry.event(app.lastScalingAt(), false, "was scaled to " + desired());
        }
    }

    private Optional<ListEntry> withProblem(ListEntry entry, int ready, int unhealthy) {
        return crash(ready)
                .map(exit -> entry.status(Status.CRASHING, exit.sentence()).failedTask(exit.taskId()))
                .or(() -> deployment().flatMap(Deployment::failure).map(cause -> entry.status(Status.STUCK, cause)))
                .or(() -> unplaced()
                        ? Optional.of(entry.unschedulable(engine.waitingWork(app, List.of())))
                        : Optional.empty())
                .or(() -> engine.resizeWait(app.id())
                        .filter(wait -> ListEntry.overdue(wait.since(), now))
                        .map(wait -> entry.unschedulable(engine.waitingWork(app, wait))))
                .or(() -> unhealthy > 0 || engine.exitedSidecars(app).isPresent()
                        ? Optional.of(entry.status(Status.UNHEALTHY, failures()))
                        : Optional.empty());
    }

    private ListEntry withProgress(ListEntry entry, int ready) {
        var deployment = deployment();
        if (deployment.isPresent()) {
            if (deployment.get().paused()) {
                return entry.status(Status.PAUSED, "The deployment is paused.");
            }
            return deployment.get().step(app.id()).canary()
                            && engine.progress(app.id()).reached()
                    ? entry.column("phase", "awaiting promotion")
                            .status(Status.PAUSED, "The canaries are ready for promotion.")
                    : entry.status(Status.DEPLOYING, failures());
        }
        if (asleep()) {
            return entry.column("phase", "asleep").status(Status.READY, "");
        }
        if (ready >= desired()) {
            var idle = new FinishedInstances(engine.state()).count(app) > 0 ? Status.SUCCEEDED : Status.SUSPENDED;
            return entry.status(desired() == 0 ? idle : Status.READY, "");
        }
        if (counts().unreachable() > 0) {
            return entry.status(Status.UNHEALTHY, failures());
        }
        return delayedUntil()
                .map(at -> entry.status(Status.WAITING, (failures() + " The next launch is delayed.").strip()))
                .orElseGet(() -> entry.status(Status.STARTING, failures()));
    }

    /** Returns the latest exit of a crash loop, which continues through the moments in which an instance runs. */
    private Optional<Exit> crash(int ready) {
        var exits = engine.state().history(app.id()).exits().stream()
                .filter(exit -> !exit.version().isBefore(app.configVersion()) && !AGENT_LOSSES.contains(exit.state()))
                .filter(exit -> !exit.disrupted())
                .filter(exit ->
                        exit.state() != TaskState.TASK_FINISHED || !FinishedInstances.staysFinished(app.definition()))
                .toList();
        boolean sleptAfterFailure = new Sleep(engine.state())
                .of(app)
                .filter(sleep -> !sleep.proven())
                .isPresent();
        if (exits.size() < CRASH_LOOP_EXITS || (desired() == 0 && !sleptAfterFailure)) {
            return Optional.empty();
        }
        var latest = exits.getFirst();
        boolean frequent =
                exits.get(CRASH_LOOP_EXITS - 1).at().plus(EXIT_WINDOW).isAfter(now);
        boolean recovered =
                ready >= desired() && latest.at().plus(RECOVERED_AFTER).isBefore(now);
        boolean delayed =
                delayedUntil().filter(latest.at().plus(LONG_DELAY)::isBefore).isPresent();
        // Earlier exits do not explain an app that has nowhere to run.
        boolean blocked = counts().unreachable() == counts().total() && (unplaced() || counts().total() > 0);
        return (frequent || delayed) && !recovered && !blocked ? Optional.of(latest) : Optional.empty();
    }

    /** Reports the facts with which the master finds a blocking quota or agent. */
    private void addObstacles(ListEntry entry) {
        if (counts().unreachable() > 0 || !engine.allSettled()) {
            instances()
                    .filter(instance -> instance.unreachable() || !engine.settled(instance))
                    .forEach(instance -> entry.unreachable(
                            instance.agentId(), instance.details().bindingId().isPresent()));
        }
        if (engine.ledger(app.id()).isPresent() && delayedUntil().isEmpty()) {
            entry.waiting(engine.waitingWork(app, List.of()), unplaced());
            if (app.definition().lifecycle().upgrade().minimumHealthCapacity() > 0
                    && !app.definition().everyAgent()
                    && counts().outdated(app) > 0
                    && instances().anyMatch(instance -> !instance.stopping() && !app.matches(instance))) {
                entry.alternativeFix("lower '%s' so that an old instance stops first"
                        .formatted(ServiceWriter.keptCapacityField(app.definition())));
            }
        } else {
            engine.resizeWait(app.id())
                    .ifPresent(
                            wait -> entry.waiting(engine.waitingWork(app, wait), ListEntry.overdue(wait.since(), now))
                                    .alternativeFix("cancel the resize with 'moor rollback'"));
        }
    }

    private boolean unplaced() {
        return engine.ledger(app.id())
                .filter(ledger ->
                        ListEntry.overdue(ledger, now) && delayedUntil().isEmpty())
                .isPresent();
    }

    /** Returns the failing checks, and the exit that led to the present instances or delay. */
    private String failures() {
        var exit = engine.currentExit(app, delayedUntil().isPresent()).map(Exit::sentence);
        var checks = engine.failingChecks(app).stream();
        return Stream.concat(exit.stream(), checks).collect(Collectors.joining(" "));
    }

    private Optional<Instant> delayedUntil() {
        return engine.delay(app, now).map(LaunchDelay::notBefore).filter(at -> !ListEntry.overdue(at, now));
    }

    private Optional<Deployment> deployment() {
        return engine.state().deploymentOf(app.id());
    }

    private boolean asleep() {
        return new Sleep(engine.state()).of(app).isPresent();
    }

    private AppCounts counts() {
        return engine.state().counts().of(app.id());
    }

    private Stream<Instance> instances() {
        return engine.state().instances(app.id()).stream();
    }

    private int desired() {
        return engine.desired(app);
    }
}

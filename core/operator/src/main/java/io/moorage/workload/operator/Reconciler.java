package io.moorage.workload.operator;

import io.moorage.api.TaskId;
import io.moorage.api.tenancy.Requester;
import io.moorage.workload.child.ChildInstance;
import io.moorage.workload.child.ChildMessage;
import io.moorage.workload.json.JsonText;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.RejectedException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Calls the operator for one workload when its input changes, and carries out the output. */
final class Reconciler {
    private static final System.Logger LOG = System.getLogger(Reconciler.class.getName());
    private static final Duration RETRY_FAILED = Duration.ofSeconds(10);
    private static final Duration CALL_AGAIN_MIN = Duration.ofMillis(10);

    /** A status that changes in every call, such as one with the time, is then stored only once a second. */
    private static final int STATUS_CHANGES_AT_ONCE = 10;

    /** The time between calls for each child, so that a burst of changes in a large workload is seen in one call. */
    private static final Duration PAUSE_PER_CHILD = Duration.ofNanos(100_000);

    /** Added for each child that waits for its submission or its dry run, because calls would otherwise hold up that queue. */
    private static final Duration PAUSE_PER_SUBMISSION = Duration.ofMillis(2);

    private static final int SHORT_QUEUE = 10;

    private final String id;
    private final OperatorState state;
    private final ChildUpdates updates;
    private final RequestRunner requests;
    private final RequestRunner sweepRequests;
    private final Sweeps sweeps;

    /** The tasks whose permission to stop is not in their reports yet. */
    private final Set<TaskId> allowed = new HashSet<>();

    private Optional<OperatorOutput> output = Optional.empty();
    private Optional<String> error = Optional.empty();
    private Optional<String> seenRefusal = Optional.empty();
    private Instant callAt = Instant.MIN;
    private Instant pausedUntil = Instant.MIN;
    private int statusChanges;

    Reconciler(String id, OperatorState state) {
        this.id = id;
        this.state = state;
        Runnable touch = () -> state.touch(id);
        updates = new ChildUpdates(id, state.children(), state.calls(), touch);
        requests = new RequestRunner(id, state.children(), state.calls(), false, touch);
        sweepRequests = new RequestRunner(id, state.children(), state.calls(), true, touch);
        sweeps = new Sweeps(id, state.children(), sweepRequests);
    }

    /** Calls the operator at the end of this turn. */
    void inputChanged() {
        callAt = Instant.MIN;
        state.touch(id);
    }

    void definitionChanged() {
        updates.reset();
        pausedUntil = Instant.MIN;
        output = Optional.empty();
        error = Optional.empty();
        inputChanged();
    }

    /** Returns the operator's latest output for the current definition. */
    Optional<OperatorOutput> output() {
        return output;
    }

    /** Returns why the workload is not what its definition says. */
    Optional<String> failure() {
        return error.or(updates::refusal)
                .map(cause ->
                        "Cannot update %s '%s': %.2000s".formatted(state.kind().name(), id, cause));
    }

    boolean isChecking() {
        return updates.isChecking();
    }

    List<String> sweepTargets() {
        return sweeps.targets();
    }

    /** Returns a child whose kind has not reported since this scheduler started. The operator is not called until all have. */
    Optional<ChildRecord> unknownChild() {
        return state.children().of(id).stream()
                .filter(child -> !state.children().isKnown(child))
                .findFirst();
    }

    /** Takes the next steps, and returns when to call it again. */
    Instant advance(Instant now, BiConsumer<String, Action.Result> actionReports) {

        if (record().removing()) {
            updates.declare(List.of());
            return updates.advance(record(), now);
        }
        if (unknownChild().isPresent()) {
            return Instant.MAX;
        }
        if (requests.receive(now)) {
            callAt = Instant.MIN;
        }
        if (!now.isBefore(callAt) && !now.isBefore(pausedUntil)) {
            call(now, actionReports);
            pausedUntil = now.plus(pause());
        }
        if (record().removing()) {
            return advance(now, actionReports);
        }
        var updateAt = updates.advance(record(), now);
        if (!updates.refusal().equals(seenRefusal)) {
            seenRefusal = updates.refusal();
            inputChanged();
        }
        for (var step : sweeps.advance(record().sweeps(), now)) {
            boolean running = step.result().state() == Action.State.RUNNING;
            state.put(
                    id,
                    record().withSweep(step.action(), Optional.of(step.sweep()).filter(any -> running)));
            actionReports.accept(step.action(), step.result());
        }
        return Collections.min(List.of(
                callAt.isAfter(pausedUntil) ? callAt : pausedUntil,
                updateAt,
                requests.advance(record(), now),
                sweepRequests.advance(record(), now)));
    }

    private Duration pause() {
        var children = state.children().of(id);
        long queued = children.stream()
                .filter(child -> child.phase() == ChildRecord.Phase.SUBMITTING)
                .count();
        return PAUSE_PER_CHILD
                .multipliedBy(children.size())
                .plus(PAUSE_PER_SUBMISSION.multipliedBy(Math.max(0, queued + requests.openChecks() - SHORT_QUEUE)))
                .truncatedTo(ChronoUnit.MILLIS);
    }

    /**
     * Calls the operator with a record that is not stored, and returns what it would do. That is empty until all children are known.
     *
     * @param rejection turns the cause of a failure or a refusal into the exception to throw
     */
    Optional<Preview> preview(OwnerRecord next, Instant now, Function<String, RejectedException> rejection) {
        if (unknownChild().isPresent()) {
            return Optional.empty();
        }
        OperatorOutput planned;
        try {
            planned = state.kind().function().apply(input(next, Optional.empty(), now, true));
        } catch (RejectedException rejected) {
            throw rejected;
        } catch (RuntimeException e) {
            if (!(e instanceof OperatorFailedException)) {
                LOG.log(System.Logger.Level.ERROR, "The operator failed for '%s'.".formatted(id), e);
            }
            throw rejection.apply(describe(e));
        }
        var checks = planned.requests().stream()
                .filter(OperatorOutput.Request::isCheck)
                .map(check -> state.children().claiming(ChildRecord.checked(id, check)))
                .toList();
        var cause = problem(planned)
                .or(() -> updates.refusal(next, planned.children()))
                .or(() -> updates.refusal(
                        next, checks.stream().map(ChildRecord::declaration).toList()));
        if (cause.isPresent()) {
            throw rejection.apply(cause.get());
        }
        return Optional.of(new Preview(updates.changed(planned.children()), checks, planned.verdict()));
    }

    /** The children that a submission would change at once, and those whose dry runs the operator requests. */
    record Preview(List<ChildRecord> changed, List<ChildRecord> checks, Optional<OperatorOutput.Verdict> verdict) {}

    private Optional<String> problem(OperatorOutput next) {
        return OutputRules.problem(next)
                .or(() -> next.records().flatMap(all -> OutputRules.problem(all, state.records(id))));
    }

    private static String describe(RuntimeException thrown) {
        return "its operator failed with %s."
                .formatted(thrown instanceof OperatorFailedException ? thrown.getMessage() : thrown);
    }

    private void call(Instant now, BiConsumer<String, Action.Result> actionReports) {
        try {
            accept(state.kind().function().apply(input(record(), updates.refusal(), now, false)), now, actionReports);
        } catch (RuntimeException e) {
            var cause = Optional.of(describe(e));
            if (!cause.equals(error)) {
                LOG.log(System.Logger.Level.ERROR, "The operator failed for '%s'.".formatted(id), e);
            }
            error = cause;
            callAt = now.plus(RETRY_FAILED);
        }
    }

    private OperatorInput input(OwnerRecord record, Optional<String> refusal, Instant now, boolean trial) {
        var children = state.children().of(id);
        allowed.retainAll(children.stream()
                .flatMap(child -> state.children().instances(child).stream())
                .filter(ChildInstance::awaitsPermission)
                .map(ChildInstance::task)
                .collect(Collectors.toSet()));
        return new OperatorInput(
                id,
                record.role(),
                now,
                record.definition().deepCopy(),
                state.status(id).map(StatusRecord::status),
                children.stream()
                        .map(child -> state.children().view(child, allowed))
                        .toList(),
                requests.results(),
                record.actions(),
                refusal,
                record.submission(),
                trial,
                state.records(id));
    }

    private void accept(OperatorOutput next, Instant now, BiConsumer<String, Action.Result> actionReports) {
        error = problem(next);
        if (error.isPresent()) {
            callAt = now.plus(RETRY_FAILED);
            return;
        }
        boolean changed = state.putStatus(id, new StatusRecord(next.status(), next.addresses()));
        next.records().ifPresent(all -> state.putRecords(id, all));
        if (next.remove().orElse(false)) {
            state.put(id, record().removedBy(record().submitter()));
        }
        output = Optional.of(next);
        updates.declare(next.children());
        requests.request(next.requests());
        for (var action : next.actions().entrySet()) {
            if (record().actions().containsKey(action.getKey())) {
                actionReports.accept(action.getKey(), action.getValue());
                if (action.getValue().state() != Action.State.RUNNING) {
                    state.put(id, record().withAction(action.getKey(), Optional.empty()));
                    changed = true;
                }
            }
        }
        allowStops(Set.copyOf(next.allowedStops()));
        statusChanges = changed ? statusChanges + 1 : 0;
        var soon = now.plus(statusChanges > STATUS_CHANGES_AT_ONCE ? Duration.ofSeconds(1) : CALL_AGAIN_MIN);
        callAt =
                changed ? soon : Collections.max(List.of(soon, next.askAgainAt().orElse(Instant.MAX)));
    }

    private void allowStops(Set<TaskId> tasks) {
        for (var child :
                tasks.isEmpty() ? List.<ChildRecord>of() : state.children().of(id)) {
            for (var instance : state.children().instances(child)) {
                if (instance.awaitsPermission() && tasks.contains(instance.task()) && allowed.add(instance.task())) {
                    sendPermission(child, instance.task());
                }
            }
        }
    }

    /** If the call is lost, the stop is still reported as waiting, and the operator decides again. */
    private void sendPermission(ChildRecord child, TaskId task) {
        state.calls()
                .send(
                        child,
                        Requester.UNRESTRICTED,
                        ChildMessage.Type.ALLOW_STOP,
                        Map.of("task", List.of(task.value())),
                        JsonText.object(),
                        reply -> {
                            if (!reply.ok()) {
                                allowed.remove(task);
                                state.children().find(child.name()).ifPresent(state.children()::refresh);
                            }
                        });
    }

    private OwnerRecord record() {
        return state.find(id).orElseThrow();
    }
}

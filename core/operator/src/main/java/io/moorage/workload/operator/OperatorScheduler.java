package io.moorage.workload.operator;

import io.moorage.api.Filters;
import io.moorage.api.Offer;
import io.moorage.api.TaskId;
import io.moorage.api.discovery.RoutedWorkload;
import io.moorage.api.discovery.ServiceAddresses;
import io.moorage.api.scheduler.IoEvent;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerDescription;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.api.scheduler.Start;
import io.moorage.api.volume.VolumeUse;
import io.moorage.workload.Turn;
import io.moorage.workload.WakeTimer;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.kind.Action;
import io.moorage.workload.kind.Change;
import io.moorage.workload.kind.KindFormat;
import io.moorage.workload.kind.KindScheduler;
import io.moorage.workload.kind.ListEntry;
import io.moorage.workload.kind.RejectedException;
import io.moorage.workload.kind.Versions;
import io.moorage.workload.kind.Workload;
import io.moorage.workload.kind.WorkloadKind;
import io.moorage.workload.launch.Alarms;
import io.moorage.workload.notify.Observation;
import io.moorage.workload.notify.Observation.Condition;
import io.moorage.workload.page.KindPage;
import io.moorage.workload.page.Page;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The scheduler behind every operator. It serves the kind, and launches no tasks itself. */
final class OperatorScheduler extends KindScheduler {
    private static final int ID_LENGTH_MAX = 120;

    private final OperatorState state;
    private final SubmissionChecks checks;
    private final OperatorFormat format;
    private final Alarms<String> alarms = new Alarms<>();
    private final WakeTimer timer = new WakeTimer();
    private boolean subscribed;

    OperatorScheduler(Start start, OperatorKind kind) {
        super(start);
        state = new OperatorState(start, kind, describeOperator(kind.name()).framework());
        checks = new SubmissionChecks(state);
        format = new OperatorFormat(state, checks);
    }

    static SchedulerDescription describeOperator(String kind) {
        return describeKind(kind)
                .withTenancy()
                .withLabel(ServiceAddresses.LABEL, "true")
                .withLabel(RoutedWorkload.LABEL, "true");
    }

    @Override
    protected void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Subscribed) {
            subscribed = true;
            state.names().subscribed();
        } else if (event instanceof SchedulerEvent.RoutesReported reported) {
            state.names().routes().on(reported);
        } else if (event instanceof SchedulerEvent.TimerFired) {
            timer.fired();
        } else if (event instanceof SchedulerEvent.Offers(var offers)) {
            turn.call(new SchedulerCall.Decline(offers.stream().map(Offer::id).toList(), Filters.DEFAULT));
        }
    }

    @Override
    protected boolean takeRequest(Turn turn, SchedulerEvent.Requested requested) {
        checks.handle(turn, requested, this::answer);
        return true;
    }

    @Override
    protected void onIoEvent(Turn turn, IoEvent event) {
        state.calls().on(event);
    }

    /** One output can fill a batch, so each turn advances one workload. The next turn follows at once. */
    @Override
    protected void settle(Turn turn) {
        var now = turn.now();
        timer.wakeAt(turn, checks.settle(turn, this::answer));
        if (subscribed) {
            for (var due = alarms.due(now); due.isPresent(); due = alarms.due(now)) {
                alarms.set(due.get(), Optional.empty());
                state.touch(due.get());
            }
            state.takeTouched().filter(id -> state.find(id).isPresent()).ifPresent(id -> advance(turn, id));
            timer.wakeAt(turn, state.children().settle(now));
            timer.wakeAt(turn, state.anyTouched() ? now : alarms.first().orElse(Instant.MAX));
        }
        state.flush(turn);
    }

    private void advance(Turn turn, String id) {
        var before =
                resultsToNotify(turn, id).stream().map(OperatorHooks.Result::at).toList();
        var at = state.reconciler(id).advance(turn.now(), (action, result) -> reportAction(turn, id, action, result));
        alarms.set(id, Optional.of(at).filter(time -> time.isAfter(turn.now()) && time.isBefore(Instant.MAX)));
        resultsToNotify(turn, id).reversed().stream()
                .filter(result -> !before.contains(result.at()))
                .forEach(result -> workloadNotifier()
                        .orElseThrow()
                        .finished(
                                turn,
                                id,
                                new Observation(
                                        result.failure().isPresent() ? Condition.FAILED : Condition.SUCCEEDED,
                                        result.failure().orElse("It %s.".formatted(result.event())),
                                        result.failedTask())));
        if (state.find(id).orElseThrow().removing() && state.children().of(id).isEmpty()) {
            state.remove(id);
        }
    }

    private List<OperatorHooks.Result> resultsToNotify(Turn turn, String id) {
        return workloadNotifier()
                .flatMap(notifier -> notifier.spec(id))
                .map(any -> results(turn, id))
                .orElse(List.of());
    }

    private List<OperatorHooks.Result> results(Turn turn, String id) {
        return state.kind().hooks().results(state.stored(turn, id));
    }

    @Override
    public Optional<ListEntry> listEntry(Turn turn, String id) {
        return super.listEntry(turn, id).map(entry -> {
            var results = results(turn, id);
            results.forEach(result -> entry.event(result.at(), result.failure().isPresent(), result.event()));
            results.stream()
                    .filter(result -> result.failure().isPresent())
                    .findFirst()
                    .ifPresent(failed ->
                            entry.failedChange(failed.at(), failed.failure().orElseThrow()));
            return entry;
        });
    }

    @Override
    public Optional<Workload> listed(Turn turn, String id) {
        var report = summary(turn, id);
        report.ifPresent(found -> state.kind().hooks().addColumns(state.stored(turn, id), found));
        return report;
    }

    @Override
    public Collection<String> ids() {
        return state.ids();
    }

    @Override
    public Optional<Workload> summary(Turn turn, String id) {
        return state.find(id).map(owner -> withOwn(turn, id, new OwnerReport(state, id, owner).summary()));
    }

    @Override
    public Optional<Workload> find(Turn turn, String id) {
        return state.find(id)
                .map(owner -> withOwn(turn, id, new OwnerReport(state, id, owner).details(format.table())));
    }

    private Workload withOwn(Turn turn, String id, Workload report) {
        state.kind().hooks().addToReport(state.stored(turn, id), report);
        return report;
    }

    @Override
    public void addDetails(Turn turn, String id, Workload report) {
        state.kind().hooks().addDetails(state.stored(turn, id), report);
    }

    @Override
    public Optional<KindPage> kindPage(Turn turn) {
        return state.kind()
                .hooks()
                .kindPage(() -> state.ids().stream()
                        .map(id -> state.stored(turn, id))
                        .filter(workload -> turn.caller().owns(workload.role()))
                        .toList());
    }

    @Override
    public Optional<Page> page(Turn turn, String id) {
        return state.kind().hooks().page(state.stored(turn, id));
    }

    @Override
    public Optional<Versions> versions() {
        return state.kind()
                .hooks()
                .versions()
                .map(own -> new OperatorVersions(state, own, new OperatorActions(state, this)));
    }

    @Override
    public String readId(Cursor definition) {
        return WorkloadKind.readPathId(definition, ID_LENGTH_MAX);
    }

    @Override
    public Optional<KindFormat> format() {
        return Optional.of(format);
    }

    @Override
    public List<Action> actions() {
        return new OperatorActions(state, this).all();
    }

    @Override
    public void scale(Change change, String component, int count) {
        format.scale(change, count);
    }

    @Override
    public void replace(Change change, TaskId task) {
        var child = state.children().withTask(change.id(), task.value());
        throw new RejectedException(
                child.isPresent() ? 422 : 404,
                "Cannot replace task '%s' through '%s': %s"
                        .formatted(
                                task.value(),
                                change.id(),
                                child.map(found -> "it belongs to the child '%s'. Name only the task."
                                                .formatted(found.name()))
                                        .orElse("it is no task of its children.")));
    }

    @Override
    public void remove(Change change) {
        var submitter = OwnerRecord.Submitter.of(change.turn().caller());
        state.put(change.id(), state.find(change.id()).orElseThrow().removedBy(submitter));
        state.reconciler(change.id()).definitionChanged();
    }

    /** The children claim their volumes themselves. */
    @Override
    protected List<VolumeUse> volumeUses(Turn turn, String id) {
        return List.of();
    }
}

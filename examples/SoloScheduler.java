package demo;

import io.moorage.api.*;
import io.moorage.api.scheduler.*;
import io.moorage.workload.*;
import io.moorage.workload.json.Cursor;
import io.moorage.workload.kind.*;
import io.moorage.workload.offer.*;
import io.moorage.workload.spec.*;
import io.moorage.workload.state.*;
import io.moorage.workload.task.*;
import java.util.*;

/** Keeps one task running for each workload. */
final class SoloScheduler extends KindScheduler
        implements EventDispatcher.Planner, InstanceListener<SoloScheduler.Run>, Placement<String, String, TaskSpec> {
    record Solo(String command, double cpus) {}

    record Run(String id, TaskId taskId, AgentId agentId, TaskState state) implements LaunchedTask {}

    private final StateStore store;
    private final StateTable<Solo> solos;
    private final StateTable<Run> runs;
    private final InstanceTracker<String, Run> tracker = new InstanceTracker<>(Run::id);
    private final Reconciliation<Run> reconciliation = new Reconciliation<>(tracker, this);
    private final EventDispatcher<Run> dispatcher = new EventDispatcher<>(
            reconciliation, new StatusUpdates<>(tracker, reconciliation, this, status -> false), this);
    private final OfferLedgers<String> ledgers = new OfferLedgers<>();
    private final WakeTimer timer = new WakeTimer();
    private Entropy entropy = new Entropy(0);

    SoloScheduler(Start start) {
        store = new StateStore(start.state());
        solos = store.table("solos", Solo.class);
        runs = store.table("runs", Run.class);
        runs.all().values().forEach(tracker::put);
    }

    // KindScheduler: the commands, and every turn

    public Collection<String> ids() { return solos.all().keySet(); }

    public Runnable prepare(Change change, Cursor json) {
        var solo = new Solo(json.requiredText("command", 4096), json.number("cpus", 0.1, 0.01, 1024));
        return () -> {
            solos.put(change.id(), solo);
            change.turn().call(new SchedulerCall.Revive(Set.of(Role.DEFAULT)));
        };
    }

    public void remove(Change change) {
        solos.remove(change.id());
        tracker.of(change.id()).forEach(run -> {
            save(run, TaskState.TASK_KILLING);
            change.turn().kill(run);
        });
    }

    public Optional<Workload> find(Turn turn, String id) {
        return solos.get(id).map(solo -> {
            var report = new Workload(id, Role.DEFAULT);
            var live = tracker.of(id);
            live.forEach(run -> report.task("main", run.taskId(), run.agentId(), run.state()));
            if (live.isEmpty()) { // Without this report, moor explain gives no reason.
                report.waiting(new WaitingWork(id, dispatcher.frameworkId(), 1, work(id).claim(), work(id).sizes(),
                        ledgers.of(id), List.of()));
            }
            return report.component("main", live.stream().anyMatch(run -> run.state() == TaskState.TASK_RUNNING) ? 1 : 0, 1);
        });
    }

    protected void on(Turn turn, SchedulerEvent event) { dispatcher.on(turn, event); }

    protected void settle(Turn turn) {
        reconciliation.settle(turn);
        timer.wakeAt(turn, reconciliation.wakeAt(turn.now()));
        store.flush(turn);
    }

    // Planner and Placement: offers

    public void subscribed() {}

    public void awake(Turn turn) { timer.fired(); }

    public void offered(Turn turn, List<Offer> offers) {
        entropy = turn.entropy();
        var missing = ids().stream().filter(id -> tracker.count(id) == 0).toList();
        ledgers.closeOthers(Set.copyOf(missing));
        missing.forEach(id -> ledgers.open(id, turn.now()));
        var matcher = new OfferMatcher<TaskSpec>(List.of(new ScalarDecider<>(TaskSpec::sizes, TaskSpec::claim)));
        new OfferRound<>(matcher, ledgers, this, turn, offers)
                .run(missing.stream().map(id -> new Launchable<>(id, 1)).toList());
    }

    public String kind(String id) { return id; }

    public RoleClaim claim(TaskSpec spec) { return spec.claim(); }

    public TaskSpec work(String id) {
        var solo = solos.get(id).orElseThrow();
        return TaskSpec.ofShell(solo.command(), new Sizes(solo.cpus(), 32, 0), Role.DEFAULT);
    }

    public TaskInfo launch(String id, AgentOffer offer) {
        var run = new Run(id, new TaskId(id + "." + entropy.hex()), offer.agentId(), TaskState.TASK_STAGING);
        save(run, run.state());
        return new TaskBuilder(work(id), Map.of()).build(run.taskId(), id, run.agentId());
    }

    // InstanceListener: status updates

    public void reached(Turn turn, Run run, TaskStatus status) {
        save(run, stopping(run) ? run.state() : status.state());
    }

    public void unreachable(Turn turn, Run run) {} // Wait for the agent.

    public boolean stopping(Run run) { return run.state() == TaskState.TASK_KILLING; }

    public void ended(Turn turn, Run run, TaskStatus status) {
        tracker.remove(run);
        runs.remove(run.taskId().value());
        turn.call(new SchedulerCall.Revive(Set.of(Role.DEFAULT)));
    }

    private void save(Run run, TaskState state) {
        var next = new Run(run.id(), run.taskId(), run.agentId(), state);
        runs.put(run.taskId().value(), next);
        tracker.put(next);
    }
}

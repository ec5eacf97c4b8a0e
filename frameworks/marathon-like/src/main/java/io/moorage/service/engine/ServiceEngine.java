package io.moorage.service.engine;

import io.moorage.api.AgentId;
import io.moorage.api.FrameworkId;
import io.moorage.api.FrameworkInfo;
import io.moorage.api.scheduler.AgentFate;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.service.engine.launch.RegionDecider;
import io.moorage.service.engine.stored.App;
import io.moorage.service.engine.stored.Exit;
import io.moorage.service.engine.stored.Instance;
import io.moorage.service.engine.stored.LaunchDelay;
import io.moorage.service.model.AppId;
import io.moorage.workload.Turn;
import io.moorage.workload.offer.OfferLedger;
import io.moorage.workload.offer.PlacementNeeds;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import io.moorage.workload.task.StatusUpdates;
import io.moorage.workload.volume.VolumeRoutes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The brain: events in, calls into the turn. Not thread-safe; its host calls it from one thread at a time. After each event,
 * and after each command, {@link #settle} ends the turn.
 */
public final class ServiceEngine {
    /** How long the master holds the resources of a terminated instance for its replacement. */
    public static final Duration HOLD = Duration.ofSeconds(30);

    private final ServiceState state;
    private final AppDemand demands;
    private final Reconciliation<Instance> reconciliation;
    private final ServicePlanner planner;
    private final EventDispatcher<Instance> dispatcher;
    private final Commands commands;
    private final GroupCommands groups;
    private final Shutdowns shutdowns;
    private final DeploymentRunner runner;

    /** Creates the engine of a master that may have a fault domain. */
    public ServiceEngine(ServiceState state, FrameworkInfo framework, Optional<String> localRegion) {
        this.state = state;
        demands = new AppDemand(state, new RegionDecider(localRegion));
        var facts = new InstanceFacts(state, demands);
        reconciliation = new Reconciliation<>(state.tracker(), facts);
        shutdowns = new Shutdowns(state, reconciliation);
        runner = new DeploymentRunner(state);
        planner = new ServicePlanner(state, reconciliation, framework, shutdowns, runner, demands);
        var updates = new StatusUpdates<>(state.tracker(), reconciliation, facts, state::unreadable);
        dispatcher = new EventDispatcher<>(reconciliation, updates, planner);
        commands = new Commands(state, shutdowns);
        groups = new GroupCommands(state);
    }

    public void on(Turn turn, SchedulerEvent event) {
        if (event instanceof SchedulerEvent.Recovered) {
            planner.recovered(turn.now());
            new VolumeMigration(state, turn).claimAllKept();
        }
        state.follow(turn.volumes());
        state.volumes().on(turn, event);
        demands.on(turn, event);
        if (event instanceof SchedulerEvent.AgentRecovered agent && agent.fate() == AgentFate.GONE) {
            state.apps().stream()
                    .filter(app ->
                            app.definition().resident() || app.definition().indexed())
                    .forEach(app -> state.touch(app.id()));
        }
        if (event instanceof SchedulerEvent.AgentRecovered agent) {
            planner.lostAgents().recovered(agent);
        }
        if (event instanceof SchedulerEvent.AgentsChanged changed) {
            demands.everyAgent().update(changed);
            planner.lostAgents().update(changed);
        }
        planner.received(event);
        if (event instanceof SchedulerEvent.StopRequested request) {
            planner.owners().volumeMoves(request, turn.now());
        }
        dispatcher.on(turn, event);
    }

    public void settle(Turn turn) {
        planner.settle(turn);
    }

    public ServiceState state() {
        return state;
    }

    /** Returns the state that the caller of the turn's request may see. */
    public TenantView view(Turn turn) {
        return new TenantView(state, turn);
    }

    public VolumeRoutes volumeRoutes() {
        return new VolumeRoutes(state.volumes(), new KeptVolumes(state));
    }

    public OwnerStops ownerStops() {
        return planner.owners();
    }

    public Rebalancer rebalancer() {
        return planner.rebalancer();
    }

    public Commands commands() {
        return commands;
    }

    public DeploymentCommands deployments() {
        return new DeploymentCommands(state, runner);
    }

    /** Returns the number of instances that the app should have. With {@code everyAgent}, it follows the agents. */
    public int desired(App app) {
        return demands.everyAgent().desired(app);
    }

    /** Returns the progress of an app that is being deployed. */
    public Progress progress(AppId id) {
        return runner.progress(id);
    }

    /** Returns whether an update keeps the app's old instances to compare the errors of both versions. */
    public boolean comparesErrors(AppId id) {
        return runner.keepsOld(id);
    }

    /** Returns the earlier version of an app that is being deployed. */
    public Optional<App> serving(AppId id) {
        return runner.serving(id);
    }

    /** Returns a sentence for each kind of check that the app's newest instances do not pass. */
    public List<String> failingChecks(App app) {
        return state.counts().of(app.id()).unproven() == 0 && !app.definition().isPod()
                ? List.of()
                : Diagnosis.failingChecks(app, state.instances(app.id()));
    }

    /** Returns a warning if one of these instances of a pod has lost a sidecar. */
    public Optional<String> exitedSidecars(App app, List<Instance> instances) {
        return Diagnosis.exitedSidecars(app, instances);
    }

    /** Returns a warning if an instance of a pod has lost a sidecar. */
    public Optional<String> exitedSidecars(App app) {
        return app.definition().isPod() ? exitedSidecars(app, state.instances(app.id())) : Optional.empty();
    }

    /** Postpones the kill of an instance that has left discovery while it is in use, up to five minutes. */
    public void holdKills(BiPredicate<Instance, Instant> inUse) {
        shutdowns.holdKills(inUse);
    }

    /** Plans the app again at the end of this turn. */
    public void replan(AppId id) {
        state.touch(id);
    }

    public GroupCommands groups() {
        return groups;
    }

    public Optional<FrameworkId> frameworkId() {
        return dispatcher.frameworkId();
    }

    /** How many instances each waiting app may launch. */
    public Map<AppId, Integer> waiting() {
        return planner.waiting();
    }

    public Optional<OfferLedger> ledger(AppId id) {
        return planner.ledger(id);
    }

    /** Returns since when the app could have launched an instance, but got no suitable offer. */
    public Optional<Instant> unplacedSince(App app, Instant now) {
        return planner.unplacedSince(app, now);
    }

    /** Returns whether an agent is active and meets the app's constraints. */
    public boolean mayRunOn(App app, AgentId agent) {
        return demands.everyAgent().agents().active(agent, app.definition());
    }

    public Optional<LaunchDelay> delay(App app, Instant now) {
        return planner.delay(app, now);
    }

    /** Returns the latest exit if it explains the app's present state. */
    public Optional<Exit> currentExit(App app, boolean delayed) {
        var history = state.history(app.id());
        return history.exits().isEmpty()
                ? Optional.empty()
                : Diagnosis.currentExit(app, state.instances(app.id()), history, delayed);
    }

    /** Returns whether the instance's agent has reported it since this master became the leader. */
    public boolean settled(Instance instance) {
        return reconciliation.settled(instance);
    }

    /** Returns whether every instance is {@link #settled}. */
    public boolean allSettled() {
        return reconciliation.allSettled();
    }

    public WaitingWork waitingWork(App app, Instant now) {
        return waitingWork(app, explain(app, now).sentences());
    }

    /** Reports on an app with the given explanation. The full one is too expensive for thousands of waiting apps. */
    public WaitingWork waitingWork(App app, List<String> sentences) {
        var needs = demands.everyAgent().needs(app.definition());
        return new WaitingWork(
                app.id().value(),
                frameworkId(),
                planner.waiting(app.id()),
                app.definition().roles().claim(),
                app.definition().spec().sizes(),
                planner.ledger(app.id()),
                sentences.isEmpty()
                        ? demands.everyAgent().explain(app.definition()).stream()
                                .toList()
                        : sentences,
                app.definition().spec().secretNames(),
                app.definition().resident()
                        ? new ResidentVolumes(state, app.definition()).needs(needs.constraints())
                        : needs);
    }

    /** Returns the instance that keeps running because there is no room for its larger successor. */
    public Optional<Resizes.Wait> resizeWait(AppId id) {
        return planner.resizes().waiting(id);
    }

    /** Reports that room as waiting work, in which the master finds a blocking quota or agent. */
    public WaitingWork waitingWork(App app, Resizes.Wait wait) {
        return new WaitingWork(
                app.id().value(),
                frameworkId(),
                1,
                app.definition().roles().claim(),
                wait.more(),
                Optional.empty(),
                List.of(wait.sentence()),
                List.of(),
                new PlacementNeeds(List.of(), List.of(wait.instance().agentId()), Optional.empty()));
    }

    public Explanation explain(App app, Instant now) {
        var instances = state.instances(app.id());
        return Explanation.of(
                        app.withInstances(desired(app)),
                        demands.everyAgent().explain(app.definition()),
                        instances,
                        planner.waiting(app.id()),
                        planner.ledger(app.id()),
                        planner.delay(app, now),
                        instances.stream()
                                .filter(i -> !reconciliation.settled(i))
                                .count(),
                        state.history(app.id()),
                        now)
                .plus(new FinishedInstances(state).explain(app))
                .plus(new Sleep(state).of(app).map(asleep -> "Asleep. The next request wakes it."))
                .plus(runner.awaited(app.id()).map("Waiting for its dependency '%s' to start."::formatted))
                .plus(runner.guard(app.id()).flatMap(TrafficGuard::explain))
                .plus(state.preparations().explain(app.id(), now))
                .plus(planner.pause(app, now))
                .plus(new BlockingAgents(state).namedVolumes(app))
                .plus(VolumeMigration.note(state, app))
                .plus(planner.spared(app))
                .plus(planner.owners().explain(app))
                .plus(resizeWait(app.id()).map(Resizes.Wait::sentence));
    }
}

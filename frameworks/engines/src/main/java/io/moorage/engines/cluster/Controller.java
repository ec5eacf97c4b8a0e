package io.moorage.engines.cluster;

import io.moorage.api.FrameworkInfo;
import io.moorage.api.InverseOffer;
import io.moorage.api.Offer;
import io.moorage.api.TaskInfo;
import io.moorage.api.scheduler.SchedulerCall;
import io.moorage.api.scheduler.SchedulerEvent;
import io.moorage.engines.model.Component;
import io.moorage.workload.Turn;
import io.moorage.workload.WakeTimer;
import io.moorage.workload.demand.DemandReporter;
import io.moorage.workload.gang.Assignment;
import io.moorage.workload.gang.Gang;
import io.moorage.workload.gang.GangLauncher;
import io.moorage.workload.gang.GangPlacer;
import io.moorage.workload.launch.OfferDemand;
import io.moorage.workload.offer.OfferRound;
import io.moorage.workload.offer.TaskSize;
import io.moorage.workload.offer.WaitingWork;
import io.moorage.workload.spec.HomeRegion;
import io.moorage.workload.task.EventDispatcher;
import io.moorage.workload.task.Reconciliation;
import io.moorage.workload.task.StatusUpdates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Handles the master's events, and keeps the launch queue equal to what the clusters lack. */
public final class Controller implements EventDispatcher.Planner, GangLauncher {
    /** The size of tasks after which a turn launches no more, which keeps its batch within the limit. */
    private static final int LAUNCH_CHARS_MAX = 1024 * 1024;

    private final Clusters clusters;
    private final Reconciliation<Instance> reconciliation;
    private final EventDispatcher<Instance> dispatcher;
    private final GangPlacer placer;
    private final OfferDemand demand;
    private final HandOvers handOvers;
    private final Departures departures;
    private final ClusterRegions regions;
    private final HostSpread spread;
    private final DemandReporter reporter = new DemandReporter();
    private final WakeTimer timer = new WakeTimer();
    private final Map<String, List<String>> waiting = new HashMap<>();
    private long launchChars;

    public Controller(Clusters clusters, FrameworkInfo framework, HomeRegion home) {
        this.clusters = clusters;
        handOvers = new HandOvers(clusters);
        departures = new Departures(clusters);
        regions = new ClusterRegions(clusters, home);
        spread = new HostSpread(clusters, home);
        var updates = new TaskUpdates(clusters);
        reconciliation = new Reconciliation<>(clusters.tracker(), updates);
        dispatcher = new EventDispatcher<>(
                reconciliation,
                new StatusUpdates<>(clusters.tracker(), reconciliation, updates, status -> false),
                this);
        placer = new GangPlacer(this, clusters.volumes());
        placer.reportTo(reporter);
        placer.keepInOneRegion(home);
        demand = new OfferDemand(framework, clusters.roles(), placer::regularWaits);
    }

    public void on(Turn turn, SchedulerEvent event) {
        clusters.followAgents(event);
        if (event instanceof SchedulerEvent.AgentsChanged) {
            waiting.keySet().forEach(clusters::markChanged);
        }
        reporter.on(turn, event);
        placer.on(turn, event);
        dispatcher.on(turn, event);
        handOvers.on(turn, event);
        clusters.mailboxes().on(event);
    }

    @Override
    public void subscribed() {
        demand.subscribed();
        handOvers.subscribed();
        clusters.markAllChanged();
    }

    @Override
    public void offered(Turn turn, List<Offer> offers) {
        launchChars = 0;
        var unused = placer.offered(turn, offers).stream().map(Offer::id).toList();
        if (!unused.isEmpty()) {
            turn.call(new SchedulerCall.Decline(unused, OfferRound.SOMEBODY_WAITS));
        }
    }

    @Override
    public void asked(Turn turn, List<InverseOffer> offers) {
        departures.asked(turn, offers);
    }

    @Override
    public void awake(Turn turn) {
        timer.fired();
        clusters.markAllChanged();
    }

    @Override
    public boolean hasRoom() {
        return launchChars <= LAUNCH_CHARS_MAX;
    }

    @Override
    public List<TaskInfo> launch(Turn turn, Gang gang, List<Assignment> places) {
        var cluster = clusters.find(Cluster.idIn(gang.id())).orElseThrow();
        var tasks = new ArrayList<TaskInfo>();
        for (var place : places) {
            var member = place.member();
            var task = new TaskFactory(clusters, cluster, clusters.spec(cluster).component(member.component()))
                    .launch(turn, place);
            regions.launched(cluster, place);
            clusters.evictions()
                    .running(
                            cluster.key(member.component(), member.index()),
                            member.spec().claim().revocable());
            launchChars += TaskSize.of(task);
            tasks.add(task);
        }
        return tasks;
    }

    /** Plans the clusters that changed in this turn, and stores the result. */
    public void settle(Turn turn) {
        if (reconciliation.subscribed()) {
            reconciliation.settle(turn);
            var adoptions = clusters.volumes().adoptions();
            if (!adoptions.settle(turn, clusters).isEmpty()) {
                clusters.markAllChanged();
            }
            clusters.changed().forEach(cluster -> plan(turn, cluster));
            placer.settle(turn, demand, Set.of(), Set.of());
            reporter.settle(turn);
            timer.wakeAt(
                    turn,
                    Collections.min(List.of(
                            placer.wakeAt(),
                            adoptions.wakeAt().orElse(Instant.MAX),
                            clusters.mailboxes().settle(turn),
                            reconciliation.wakeAt(turn.now()),
                            demand.nextRevival().orElse(Instant.MAX))));
        }
        clusters.flush(turn);
    }

    private void plan(Turn turn, Cluster cluster) {
        for (var component : clusters.spec(cluster).components().keySet()) {
            clusters.history(cluster.id(), component)
                    .failure()
                    .map(failure -> failure.backoff().notBefore())
                    .filter(turn.now()::isBefore)
                    .ifPresent(retry -> timer.wakeAt(turn, retry));
        }
        var launches =
                regions.confine(cluster, spread.constrain(turn, cluster, new Planner(clusters, cluster, turn).plan()));
        handOvers.report(turn, cluster);
        clusters.mailboxes().update(turn, cluster);
        var ids = launches.stream().map(Gang::id).toList();
        waiting.getOrDefault(cluster.id(), List.of()).stream()
                .filter(id -> !ids.contains(id))
                .forEach(id -> placer.cancel(turn, id));
        for (var gang : launches) {
            placer.submit(turn, gang);
            placer.evicted(turn, gang.id(), clusters.evictions().of(gang.id()));
        }
        if (ids.isEmpty()) {
            waiting.remove(cluster.id());
        } else {
            waiting.put(cluster.id(), ids);
        }
    }

    /** Stops the component's surplus instances without waiting for their stop hooks. */
    public void skipDrain(Turn turn, Cluster cluster, String component) {
        plan(turn, cluster);
        clusters.instances(cluster.id(), component).stream()
                .filter(task -> task.goal() == Instance.Goal.DRAIN)
                .forEach(new Stops(clusters, cluster, turn)::stop);
    }

    /** Replaces all tasks as an update would, and tries again the components that have given up. */
    public void restart(Cluster cluster) {
        clusters.put(cluster);
        clusters.instances(cluster.id()).forEach(task -> clusters.putInstance(task.outdated()));
    }

    /** Stops all tasks of a cluster without waiting for its workers. */
    public void stopAll(Turn turn, Cluster cluster) {
        clusters.instances(cluster.id()).forEach(new Stops(clusters, cluster, turn)::stop);
    }

    /** Stops a task, which the next plan replaces. A worker drains first, unless {@code atOnce} is set. */
    public void replace(Turn turn, Instance task, boolean atOnce) {
        var stops = Stops.of(clusters, task, turn);
        var component = clusters.component(task).filter(Component::hasStopHook);
        if (!atOnce && task.ready() && component.isPresent()) {
            stops.drain(task, component.get().drainTimeout());
        } else if (atOnce || task.goal() == Instance.Goal.RUN) {
            stops.stop(task);
        }
    }

    /** Returns the number of a component's instances that a rolling update has yet to stop. */
    public int outdated(Cluster cluster, Component component) {
        return (int) clusters.instances(cluster.id(), component.name()).stream()
                .filter(task -> task.goal() == Instance.Goal.RUN)
                .filter(new TaskFactory(clusters, cluster, component).earlierSettings())
                .count();
    }

    /** Explains why the component's first waiting instance has no agent. */
    public Optional<WaitingWork> waiting(Cluster cluster, Component component) {
        // The gang of the minimum is explained once, with the first component.
        boolean first = clusters.spec(cluster).components().keySet().stream()
                .findFirst()
                .equals(Optional.of(component.name()));
        return waiting.getOrDefault(cluster.id(), List.of()).stream()
                .filter(id -> id.startsWith(Cluster.keyPrefix(cluster.id()) + component.name() + "-")
                        || (first && id.equals(Launches.minimumId(cluster))))
                .findFirst()
                .flatMap(placer::explain);
    }
}
